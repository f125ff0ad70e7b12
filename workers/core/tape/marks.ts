import type { Mark } from '../contract/types.ts';
import type { Setup } from '../kernel/world.ts';
import type { TapeEvent } from '../model/event.ts';
import { hasLeadersAbove } from '../model/presentation/layers.ts';

/**
 * Route changes within this fraction of the scenario's duration share one timeline marker, unless another kind of
 * marker comes between them.
 */
const ROUTES_MARK_SHARE = 1 / 100;

/**
 * The timeline marker for an event; null if the event needs none, or would only repeat an earlier marker. Repeats are
 * detected from the earlier markers (`before`) alone, so a forked branch needs no other state from its parent.
 */
export function markEvent(happened: TapeEvent, before: readonly Mark[], { scenario, registry }: Setup): Mark | null {
  const { event, time, node, process, input, effects } = happened;
  if (input.kind === 'intervention') {
    const { intervention, applied } = input;
    return { kind: 'intervention', event, time, id: intervention.id, do: intervention.do, applied };
  }
  const appearanceOf = (name: string) => registry.find(({ protocol }) => protocol.name === name)?.presenter;
  for (const effect of effects) {
    if (effect.kind === 'routes' && effect.changed > 0) {
      const last = before.at(-1);
      const isMarked = last?.kind === 'routes' && time - last.time < ROUTES_MARK_SHARE * scenario.horizon;
      return isMarked ? null : { kind: 'routes', event, time, id: node! };
    }
    if (effect.kind !== 'note') continue;
    const leads =
      appearanceOf(process!)?.notes[effect.key]?.leads && !hasLeadersAbove(scenario, process!, appearanceOf);
    if (leads && before.findLast(({ kind }) => kind === 'new-leader')?.id !== node) {
      return { kind: 'new-leader', event, time, id: node! };
    }
  }
  return null;
}
