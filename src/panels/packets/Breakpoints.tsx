import { useEffect, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { EventChunk } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { Icon } from '../../base/ui/icons.tsx';
import { useFrame } from '../../run/state/useFrame.ts';
import type { Session } from '../../run/state/types.ts';

/** The breakpoints that are set at the playhead. When one holds a message, playback pauses and shows the message. */
export function Breakpoints({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const marks = useStore(session.store, ({ index }) => index?.marks);
  const frame = useFrame(session);
  useEffect(() => stopAtBreakpoints(session), [session]);
  const filters = new Set<string>();
  for (const { event, do: action } of marks ?? []) {
    if (event > (frame?.playhead.event ?? -1)) break;
    if (action?.kind === 'set-breakpoint') filters.add(action.filter);
    if (action?.kind === 'clear-breakpoint') filters.delete(action.filter);
  }
  return [...filters].map((filter) => (
    <button
      key={filter}
      type="button"
      className="chip breakpoint"
      title={text('packets.hold.end', { filter })}
      aria-label={text('packets.hold.end', { filter })}
      onClick={() => void session.act({ kind: 'clear-breakpoint', filter })}
    >
      <Icon name="pause" size={13} />
      <span>
        {text('packets.holding')} <span className="mono">{filter}</span>
      </span>
      <Icon name="close" size={13} />
    </button>
  ));
}

/** @returns a function that stops watching */
function stopAtBreakpoints(session: Session): () => void {
  const { player, store } = session;
  let before = player.playhead.event;
  return player.onFrame(({ playhead }) => {
    const chunk = player.chunk();
    const found = store.getState().playing && chunk ? heldBetween(chunk, before, playhead.event) : null;
    before = playhead.event;
    if (!found) return;
    before = found.event;
    player.pause();
    player.seekEvent(found.event);
    session.select({ kind: 'packet', id: found.packet });
  });
}

/** The first message that a breakpoint held after one event, up to another. */
function heldBetween(
  { opening, events }: EventChunk,
  after: number,
  until: number,
): { readonly event: number; readonly packet: string } | null {
  const first = opening.event + 1;
  for (const { event, effects } of events.slice(Math.max(0, after + 1 - first), Math.max(0, until + 1 - first))) {
    for (const effect of effects) {
      if (effect.kind === 'note' && effect.key === 'breakpoint') {
        return { event, packet: String(effect.args['packet']) };
      }
    }
  }
  return null;
}
