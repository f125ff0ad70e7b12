import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { PacketInFlight } from '../../../workers/service/contract.ts';
import { isAwaitingRelease, propagationDelay } from '../../../workers/core/model/packet.ts';
import { formatBandwidth, formatBytes } from '../../base/i18n/format.ts';
import { Text } from '../../base/i18n/Text.tsx';
import { useFrame } from '../../run/state/useFrame.ts';
import { glyphOf, messageName } from '../../base/protocols/appearance.ts';
import type { Frame, Session } from '../../run/state/types.ts';
import { DelayParts, formatParts } from './DelayParts.tsx';

/** The delay of the selected message, shown over the stage. */
export function StageDelay({ session }: { readonly session: Session }): ReactNode {
  const selection = useStore(session.store, (state) => state.selection);
  // With the packet list open, the user selects packet after packet, and the bar would always cover the nodes.
  const readsPackets = useStore(session.store, (state) => state.drawer === 'packets');
  const frame = useFrame(session);
  if (!frame || selection?.kind !== 'packet') return null;
  const flying = frame.flights.find(({ packet }) => packet === selection.id);
  return flying && !readsPackets && !isAwaitingRelease(flying.flight) ? (
    <MessageDelay frame={frame} flying={flying} />
  ) : null;
}

type MessageProps = { readonly frame: Frame; readonly flying: PacketInFlight };

/** A message's delay on this hop, from entering the queue until its last bit arrives, with the numbers. */
function MessageDelay({ frame, flying: { flight, message, process, bytes } }: MessageProps): ReactNode {
  const { queuedAt, transmitStart, transmitEnd, arrive } = flight;
  const delay = {
    queueing: transmitStart - queuedAt,
    transmission: transmitEnd - transmitStart,
    propagation: propagationDelay(flight),
  };
  const link = frame.links.find(({ spec }) => spec.id === flight.link);
  const bandwidth = link?.state.directions[link.spec.ends[0] === flight.from ? 0 : 1].bandwidth ?? 0;
  const whole = Math.max(1, arrive - queuedAt);
  const now = Math.min(1, Math.max(0, (frame.playhead.time - queuedAt) / whole));
  return (
    <div className={`stagedelay k-${glyphOf(message, process).hue}`}>
      <div className="messagedelay">
        <h3>{messageName(message, process)}</h3>
        <svg width="100%" height="22" aria-hidden="true">
          <DelayParts delay={delay} longest={whole} y={7} height={12} />
          <svg x={`${100 * now}%`} overflow="visible">
            <path className="now" d="M-4 0H4L0 6zM0 6V21" />
          </svg>
        </svg>
      </div>
      <p>
        <Text
          id={bandwidth === 0 ? 'caption.receive.why' : 'caption.receive.why.sized'}
          args={{ ...formatParts(delay), bytes: formatBytes(bytes), bandwidth: formatBandwidth(bandwidth) }}
        />
      </p>
    </div>
  );
}
