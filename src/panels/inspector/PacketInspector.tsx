import { useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { PacketInFlight } from '../../../workers/service/contract.ts';
import { isAwaitingRelease, positionAt, type PacketId } from '../../../workers/core/model/packet.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import { actionsOnPacket } from '../../run/actions/actions.ts';
import { packetsOf, type PacketFacts } from '../caption/packets.ts';
import { formatBytes, formatDuration, formatInstant } from '../../base/i18n/format.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { hasText, useText, type Translate } from '../../base/i18n/text.ts';
import { Glyph } from '../../base/protocols/Glyph.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.tsx';
import { glyphOf, marksOf, messageName, appearanceOf } from '../../base/protocols/appearance.ts';
import type { Frame, Session } from '../../run/state/types.ts';
import { DelayBar } from './DelayBar.tsx';
import { ActionButton, ActionButtons, InspectorHeader } from '../shared/InspectorHeader.tsx';
import { JsonFields } from './JsonFields.tsx';
import { Sender } from './Sender.tsx';
import { Section } from '../../base/ui/Section.tsx';
import { readField } from './quantities.ts';

const ChangeForm = lazyComponent(() => import('../packets/ChangeForm.tsx'), 'ChangeForm');
const BytesSection = lazyComponent(() => import('../packets/BytesSection.tsx'), 'BytesSection');

type Props = { readonly session: Session; readonly frame: Frame; readonly packet: PacketId };

/** A packet: its content, its path, the three parts of its delay, and the actions on it while it is in flight. */
export function PacketInspector({ session, frame, packet }: Props): ReactNode {
  const text = useText();
  const [changing, setChanging] = useState<PacketId | null>(null);
  const readsPackets = useStore(session.store, ({ drawer }) => drawer === 'packets');
  const { fixed } = session.store.getState().info;
  const flying = frame.flights.find((flight) => flight.packet === packet);
  const facts = factsOf(session, packet, flying);
  if (!facts) {
    return (
      <InspectorHeader session={session} picture={null} title={packet} subtitle={text('inspector.packet.unknown')} />
    );
  }
  const { message, process, from, to } = facts;
  const way = { from, to, bytes: formatBytes(facts.bytes) };
  const bytes = <BytesSection session={session} packet={packet} inReach={flying !== undefined && !fixed} />;
  // Beside the list of packets the bytes come first, unless the fields are being changed.
  const bytesFirst = readsPackets && changing !== packet;
  const aboutFields = `${process}.about-fields`;
  return (
    <>
      <InspectorHeader
        session={session}
        picture={<Glyph glyph={glyphOf(message, process)} marks={marksOf(message, process)} size={30} />}
        title={messageName(message, process)}
        subtitle={text(flying ? 'inspector.packet.way' : 'inspector.packet.gone', way, sessionNames(session))}
      >
        {flying ? (
          <ActionButtons
            session={session}
            actions={actionsOnPacket(flying)}
            only={['drop', 'hold', 'release', 'duplicate']}
          />
        ) : null}
        {flying && !fixed ? (
          <ActionButton icon="pen" name={text('packets.change')} onClick={() => setChanging(packet)} />
        ) : null}
      </InspectorHeader>
      {bytesFirst ? bytes : null}
      {flying && !isAwaitingRelease(flying.flight) ? <WayBar flying={flying} time={frame.playhead.time} /> : null}
      {flying && !isAwaitingRelease(flying.flight) && !fixed ? <DelayBy session={session} packet={packet} /> : null}
      {flying ? <Hop session={session} flying={flying} frame={frame} /> : null}
      <Section title={text('inspector.packet.fields')}>
        {flying && changing === packet ? (
          <ChangeForm session={session} packet={packet} message={message} done={() => setChanging(null)} />
        ) : (
          <JsonFields value={message} without="kind" note={comparison(frame, process, to, text)} />
        )}
        {hasText(aboutFields) && !fixed ? <p className="muted">{text(aboutFields)}</p> : null}
      </Section>
      {bytesFirst ? null : bytes}
      <Sender session={session} frame={frame} packet={packet} />
    </>
  );
}

/** The receiver's own value for a field of the message, if its protocol provides one. */
function comparison(frame: Frame, process: string, to: NodeId, text: Translate): (field: string) => string | null {
  const receiver = frame.nodes.find(({ spec }) => spec.id === to);
  const view = receiver?.up ? receiver.processes.find((each) => each.process === process)?.view : undefined;
  const compares = appearanceOf(process)?.compares ?? {};
  return (field) => {
    const has = view && compares[field]?.(view);
    return has === undefined ? null : text('inspector.packet.has', { label: receiver?.spec.label ?? to, value: has });
  };
}

/** The packet's progress on this hop, and its arrival time. */
function WayBar({ flying, time }: { readonly flying: PacketInFlight; readonly time: Nanoseconds }): ReactNode {
  const text = useText();
  const { flight, message, process } = flying;
  const { head } = positionAt(flight, time);
  return (
    <div className="sec packetway">
      <svg width="100%" height="18" aria-hidden="true">
        <line className="ahead" x1="0" x2="100%" y1="9" y2="9" />
        <g className={`k-${glyphOf(message, process).hue}`}>
          <line className="gone" x1="0" x2={`${head * 100}%`} y1="9" y2="9" />
          <circle cx={`${head * 100}%`} cy="9" r="5" />
        </g>
      </svg>
      <p>
        <span>{text('inspector.packet.sent', { at: formatInstant(flight.queuedAt) })}</span>
        <span>
          {text('inspector.packet.arrives-in', {
            at: formatInstant(flight.arrive),
            time: formatDuration(Math.max(0, flight.arrive - time)),
          })}
        </span>
      </p>
    </div>
  );
}

/** The facts about a packet: from its send event if the chunk has that, otherwise from its current hop. */
function factsOf(session: Session, packet: PacketId, flying: PacketInFlight | undefined): PacketFacts | undefined {
  const chunk = session.player.chunk();
  const sent = chunk ? packetsOf(chunk).get(packet) : undefined;
  // An intervention may have changed the packet since it was sent.
  return flying ? { ...flying, from: sent?.from ?? flying.flight.from } : sent;
}

/** The three parts of the delay on this hop, and when it ends. */
function Hop({ session, flying, frame }: Omit<Props, 'packet'> & { readonly flying: PacketInFlight }): ReactNode {
  const text = useText();
  const names = sessionNames(session);
  const { flight, message, process, bytes } = flying;
  const { time } = frame.playhead;
  const link = frame.links.find(({ spec }) => spec.id === flight.link);
  const bandwidth = link?.state.directions[link.spec.ends[0] === flight.from ? 0 : 1].bandwidth ?? 0;
  const held = flight.held && (flight.held.for ?? time - flight.held.at);
  return (
    <Section
      title={text('inspector.packet.hop', { from: flight.from, to: flight.to }, names)}
      aside={
        isAwaitingRelease(flight) ? undefined : text('inspector.packet.arrives', { at: formatInstant(flight.arrive) })
      }
    >
      <DelayBar flight={flight} bytes={bytes} bandwidth={bandwidth} time={time} hue={glyphOf(message, process).hue} />
      <dl className="pairs">
        {held === undefined ? null : (
          <div>
            <dt>{text('inspector.packet.held')}</dt>
            <dd className="value handtext">{formatDuration(held)}</dd>
          </div>
        )}
        {isAwaitingRelease(flight) ? null : (
          <div className="hl">
            <dt>{text('inspector.packet.delay')}</dt>
            <dd className="value">{formatDuration(flight.arrive - flight.queuedAt)}</dd>
          </div>
        )}
      </dl>
    </Section>
  );
}

/** The field that delays a packet by a typed duration. */
function DelayBy({ session, packet }: { readonly session: Session; readonly packet: PacketId }): ReactNode {
  const text = useText();
  const [typed, setTyped] = useState('10 ms');
  const [wrong, setWrong] = useState(false);
  const act = (): void => {
    const by = readField('latency', typed);
    setWrong(by === null || by <= 0);
    if (by !== null && by > 0) void session.act({ kind: 'delay', packet, by });
  };
  return (
    <div className="sec delay">
      <label>
        {text('inspector.packet.delay-by')}
        <input
          className="field"
          type="text"
          autoComplete="off"
          value={typed}
          aria-invalid={wrong}
          onChange={(event) => setTyped(event.target.value)}
          onKeyDown={(event) => {
            event.stopPropagation();
            if (event.key === 'Enter') act();
          }}
        />
      </label>
      <ActionButton icon="clock" name={text('act.delay')} onClick={act} />
      {wrong ? (
        <p className="fieldproblem" role="alert">
          {text('quantity.latency.expected')}
        </p>
      ) : null}
    </div>
  );
}
