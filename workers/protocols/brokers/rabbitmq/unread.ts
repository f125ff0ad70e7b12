import type { Scenario } from '../../../core/model/scenario.ts';
import { isObject } from '../../../core/util/json.ts';
import { configsOf } from '../../shared/scenarios/configs.ts';
import { definitionsOf } from './definitions/definitions.ts';
import { rabbitmqSettings } from './settings.ts';

/** Whether a defined queue is one that no program of the scenario reads, such as a queue for dead letters. */
export function hasNoConsumer(scenario: Scenario, queue: string): boolean {
  const configs = [...configsOf(scenario, 'rabbitmq', rabbitmqSettings).values()];
  const isDefined = configs.some((config) => definitionsOf(config).queues.some(({ name }) => name === queue));
  const isConsumed = configs.some(
    ({ consumers, consume }) =>
      consumers.length > 0 && consume.some((name) => queue === name || queue.startsWith(`${name} (`)),
  );
  const isAskedFor = scenario.workload.some(({ request }) => isObject(request) && request['queue'] === queue);
  return isDefined && !isConsumed && !isAskedFor;
}
