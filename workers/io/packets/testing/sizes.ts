import type { TapeEvent } from '../../../core/model/event.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { registry } from '../../../protocols/registry.ts';
import { Framer } from '../framer.ts';

/** Packets whose encoded size differs from their simulated size. The events need their states. */
export function wrongPacketSizes(scenario: Scenario, events: readonly TapeEvent[]): readonly string[] {
  const framer = new Framer(scenario, registry);
  const wrong = new Set<string>();
  for (const event of events) {
    const sizes = new Map(
      event.effects.flatMap((effect) =>
        effect.kind === 'send' || effect.kind === 'flight' ? [[effect.packet, effect.bytes]] : [],
      ),
    );
    for (const { packet, process, message, length } of framer.take(event)) {
      if (message !== null && length !== sizes.get(packet)) {
        wrong.add(`${process} ${JSON.stringify(message).slice(0, 200)}: ${length}, not ${sizes.get(packet)}`);
      }
    }
  }
  return [...wrong];
}
