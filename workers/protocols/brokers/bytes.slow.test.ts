// TCP carries these messages, so what it has to say of their lengths must be true before it cuts them up.
import { expect, test } from 'vitest';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { JsonObject } from '../../core/util/json.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { defaultsOf } from '../../core/model/setting.ts';
import { SECOND } from '../../core/model/time.ts';
import { encode } from '../../wire/codec.ts';
import { codecs } from '../../wire/codecs.ts';
import { builtinScenarios, registry } from '../registry.ts';
import { lastWill } from './scenarios/mqtt/last-will.ts';

/** Enough for each kind of message to occur. */
const EVENTS = 2000;

const brokers = ['kafka', 'mqtt', 'rabbitmq', 'zeromq'];
const entries = new Map(
  registry.flatMap(({ protocol, bytes }) =>
    brokers.includes(protocol.name) && bytes && 'below' in bytes ? [[protocol.name, { protocol, bytes }] as const] : [],
  ),
);
const scenarios = builtinScenarios.filter(({ processes }) => processes.some(({ protocol }) => entries.has(protocol)));

/** The same programs with version 5, which has properties and reasons. */
function withVersion5(scenario: Scenario): Scenario {
  const config = {
    protocolVersion: '5',
    qos: 2,
    subscriptionQos: 2,
    willDelayInterval: SECOND,
    sessionExpiryInterval: 60 * SECOND,
  };
  return {
    ...scenario,
    id: `${scenario.id}, MQTT 5`,
    processes: scenario.processes.map((process) =>
      process.protocol === 'mqtt' ? { ...process, config: { ...process.config, ...config } } : process,
    ),
  };
}

/** Messages that are written in more or fewer bytes than the run says. */
function wrongSizes(scenario: Scenario): readonly string[] {
  const kernel = new Kernel({ scenario, seed: scenario.seed, registry, interventions: scenario.interventions });
  kernel.detail = { views: false, states: true };
  const configs = new Map(
    scenario.processes.map(({ protocol, config }) => [
      protocol,
      { ...defaultsOf(registry.find((entry) => entry.protocol.name === protocol)!.settings), ...config },
    ]),
  );
  const wrong = new Set<string>();
  for (let event = kernel.step(); event && event.event < EVENTS; event = kernel.step()) {
    const { node, process, state = null } = event;
    const entry = entries.get(process ?? '');
    for (const effect of entry ? event.effects : []) {
      if (effect.kind !== 'send') continue;
      const { packet, to, message } = effect;
      const { protocol, bytes } = entry!;
      const size = protocol.size(message);
      const fields = bytes.fields(message, {
        packet,
        from: node!,
        to,
        bytes: size,
        state,
        config: configs.get(process!)!,
        addressOf: () => '10.0.0.1',
      });
      const format = codecs.get(bytes.formatOf?.(message) ?? bytes.format)!;
      const length = ([fields].flat() as readonly JsonObject[]).reduce(
        (sum, frame) => sum + encode(format, frame, bytes.isAnswer?.(message) ? 'server' : 'client').bytes.length,
        0,
      );
      if (length !== size) wrong.add(`${JSON.stringify(message).slice(0, 200)}: ${length}, not ${size}`);
    }
  }
  return [...wrong];
}

test.each([...scenarios, withVersion5(lastWill)].map((scenario) => [scenario.id, scenario] as const))(
  '%s: a message has as many bytes as the run says',
  (_, scenario) => expect(wrongSizes(scenario)).toEqual([]),
);
