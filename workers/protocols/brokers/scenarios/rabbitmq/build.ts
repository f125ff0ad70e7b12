import type { JsonObject } from '../../../../core/util/json.ts';
import { SECOND } from '../../../../core/model/time.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import { rabbitmqSettings } from '../../rabbitmq/settings.ts';
import { brokerScenario } from '../build.ts';

type Draft = Omit<Parameters<typeof brokerScenario>[0], 'system' | 'protocol' | 'settings' | 'config'> & {
  readonly config: JsonObject;
};

/** A scenario of RabbitMQ, whose programs connect again after a second. */
export function rabbitScenario({ config, brokers = ['broker'], ...draft }: Draft): Scenario {
  return brokerScenario({
    ...draft,
    brokers,
    system: 'RabbitMQ',
    protocol: 'rabbitmq',
    settings: rabbitmqSettings,
    config: { brokers, networkRecoveryInterval: SECOND, ...config },
  });
}

/** A durable queue, as a definitions file has it. */
export function queue(name: string, says: JsonObject = {}): JsonObject {
  return { name, durable: true, arguments: says };
}

export function binding(source: string, destination: string, key: string): JsonObject {
  return { source, destination, destination_type: 'queue', routing_key: key, arguments: {} };
}

/** Dead letters go to this queue. */
export function deadLettersTo(name: string): JsonObject {
  return { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': name };
}
