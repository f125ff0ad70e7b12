// TCP carries the messages of brokers, so their lengths must be true before it cuts them up.
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { defaultsOf } from '../../../core/model/setting.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { encode } from '../../../wire/codec.ts';
import { codecs } from '../../../wire/codecs.ts';
import { registry } from '../../registry.ts';

/** Enough for each kind of message to occur. */
export const BROKER_EVENTS = 2000;

const brokers = ['kafka', 'mqtt', 'rabbitmq', 'zeromq'];
const entries = new Map(
  registry.flatMap(({ protocol, bytes }) =>
    brokers.includes(protocol.name) && bytes && 'below' in bytes ? [[protocol.name, { protocol, bytes }] as const] : [],
  ),
);

export const hasBroker = ({ processes }: Scenario): boolean => processes.some(({ protocol }) => entries.has(protocol));

/** Messages that are written in more or fewer bytes than the run says. The events need their states. */
export function wrongMessageSizes(scenario: Scenario, events: readonly TapeEvent[]): readonly string[] {
  const configs = new Map(
    scenario.processes.map(({ protocol, config }) => [
      protocol,
      { ...defaultsOf(registry.find((entry) => entry.protocol.name === protocol)!.settings), ...config },
    ]),
  );
  const wrong = new Set<string>();
  for (const { node, process, effects, state = null } of events) {
    const entry = entries.get(process ?? '');
    for (const effect of entry ? effects : []) {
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
