import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Layer, PacketDetail, PacketRow } from '../../../workers/service/contract.ts';
import { isObject, type Json } from '../../../workers/core/util/json.ts';
import type { PacketId } from '../../../workers/core/model/packet.ts';
import { formatInstant } from '../../base/i18n/format.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText } from '../../base/i18n/text.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import { messageName } from '../../base/protocols/appearance.ts';
import type { Session } from '../../run/state/types.ts';
import { Hex, type ByteRange } from './Hex.tsx';
import { DamageForm } from './DamageForm.tsx';
import { describeMessage } from './info.ts';
import { endsOf } from './protocols.ts';
import { Section } from '../../base/ui/Section.tsx';
import './packets.css';

type Field = Layer['fields'][number];

/** The last event up to the playhead that has altered a packet; −1 where none has. */
function useAltered(session: Session, packet: PacketId): number {
  const now = useFrame(session)?.playhead.event ?? -1;
  const marks = useStore(session.store, ({ index }) => index?.marks);
  return (
    marks?.findLast(
      ({ event, do: action }) =>
        event <= now && (action?.kind === 'change' || action?.kind === 'damage') && action.packet === packet,
    )?.event ?? -1
  );
}

function useDetail(session: Session, packet: PacketId): PacketDetail | null {
  const { simulator, store } = session;
  const altered = useAltered(session, packet);
  const run = useStore(store, (state) => state.info.run);
  const branch = useStore(store, (state) => state.branch);
  const [loaded, setLoaded] = useState<{ readonly packet: PacketId; readonly detail: PacketDetail | null } | null>(
    null,
  );
  useEffect(() => {
    let wanted = true;
    // A crash of the worker is reported elsewhere.
    void simulator
      .packet(run, branch, packet, altered)
      .catch(() => null)
      .then((detail) => wanted && setLoaded({ packet, detail }));
    return () => {
      wanted = false;
    };
  }, [simulator, run, branch, packet, altered]);
  return loaded?.packet === packet ? loaded.detail : null;
}

/** A packet's bytes beside their decoded fields, layer by layer. Hovering over one highlights the other. */
export function BytesSection({
  session,
  packet,
  inReach,
}: {
  readonly session: Session;
  readonly packet: PacketId;
  /** Whether an intervention can still change the packet. */
  readonly inReach: boolean;
}): ReactNode {
  const text = useText();
  const detail = useDetail(session, packet);
  const [lit, setLit] = useState<ByteRange | null>(null);
  const [open, setOpen] = useState<{ readonly packet: PacketId; readonly at: number } | null>(null);
  const [picked, setPicked] = useState<number | null>(null);
  const wire = useRef<HTMLDivElement>(null);
  if (!detail) return null;
  const { bytes, layers, conversation } = detail;
  const shown = open?.packet === packet ? open.at : layers.length - 1;
  // Open the byte's layer, since a field can be highlighted only in an open layer.
  const point = (byte: number): void => {
    const at = layers.findIndex(({ offset, length }) => byte >= offset && byte < offset + length);
    if (at >= 0) setOpen({ packet, at });
    setLit(placeAt(layers, byte));
  };
  // Damaged bytes decode as other fields, so the field that opened the form may be gone.
  const damaged = (): void => {
    wire.current?.focus({ preventScroll: true });
    setPicked(null);
  };
  return (
    <>
      <Section title={text('packets.bytes')} aside={text('packets.nth', { number: detail.number })}>
        <div ref={wire} className="wire" tabIndex={-1}>
          <div className="layers" onPointerLeave={() => setLit(null)}>
            {layers.map((layer, at) => (
              <details
                key={layer.offset}
                open={at === shown}
                onToggle={(event) => event.currentTarget.open && setOpen({ packet, at })}
              >
                <summary onPointerEnter={() => setLit(layer)}>
                  <b>{layer.spelling}</b>
                  <span>{text('packets.size', { count: layer.length })}</span>
                  <small>{endsOf(layer, text)}</small>
                </summary>
                <Fields fields={layer.fields} lit={lit} light={setLit} pick={inReach ? setPicked : undefined} />
              </details>
            ))}
          </div>
          <Hex
            bytes={bytes}
            shaded={layers[shown] ?? null}
            lit={lit}
            light={point}
            pick={inReach ? setPicked : undefined}
          />
        </div>
        {inReach && picked !== null && picked < bytes.length ? (
          <DamageForm
            key={picked}
            session={session}
            packet={packet}
            offset={picked}
            byte={bytes[picked]!}
            done={damaged}
          />
        ) : null}
      </Section>
      <Conversation session={session} layers={layers} rows={conversation} packet={packet} />
    </>
  );
}

/** The smallest field that has this byte. */
function placeAt(layers: readonly Layer[], at: number): ByteRange | null {
  let found: ByteRange | null = null;
  const look = (fields: readonly Field[]): void => {
    for (const field of fields.map(inOneLine)) {
      if (at < field.offset || at >= field.offset + field.length) continue;
      if (!found || field.length <= found.length) found = field;
      look(field.fields ?? []);
    }
  };
  for (const { fields } of layers) look(fields);
  return found;
}

const isSame = (a: ByteRange | null, b: ByteRange): boolean =>
  a !== null && a.offset === b.offset && a.length === b.length;

/** A header of HTTP is a name and a value: it needs one line, not three. */
function inOneLine(field: Field): Field {
  const [name, value, more] = field.fields ?? [];
  if (name?.name !== 'name' || typeof name.value !== 'string' || value?.name !== 'value' || more) return field;
  return { ...value, name: name.value, offset: field.offset, length: field.length };
}

type FieldsProps = {
  readonly fields: readonly Field[];
  readonly lit: ByteRange | null;
  readonly light: (place: ByteRange) => void;
  /** Called when a field is clicked, with the offset of its first byte. */
  readonly pick: ((at: number) => void) | undefined;
};

function Fields({ fields, lit, light, pick }: FieldsProps): ReactNode {
  const text = useText();
  return (
    <ul>
      {fields.map(inOneLine).map((field, at) => (
        <li key={`${field.name} ${at}`}>
          <button
            type="button"
            className={isSame(lit, field) ? 'lit' : ''}
            onPointerEnter={() => light(field)}
            onFocus={() => light(field)}
            onClick={() => pick?.(field.offset)}
          >
            <span className="mono">{field.name}</span>
            <span className="value" title={valueText(field)}>
              {valueText(field)}
            </span>
          </button>
          {field.expected === undefined ? null : (
            <p className="fieldproblem">{text('packets.expected', { value: plainText(field.expected) })}</p>
          )}
          {field.fields ? <Fields fields={field.fields} lit={lit} light={light} pick={pick} /> : null}
        </li>
      ))}
    </ul>
  );
}

/** Binary data arrives as `{ hex }`. */
function plainText(value: Json): string {
  const plain = isObject(value) && typeof value['hex'] === 'string' ? value['hex'] : value;
  return typeof plain === 'string' ? plain : JSON.stringify(plain);
}

function valueText({ value, meaning }: Field): string {
  const plain = value === undefined ? '' : plainText(value);
  return meaning === undefined ? plain : `${plain} (${meaning})`;
}

/** The number of neighbouring messages that are listed. */
const AROUND = 6;

/** The messages between both ends, before and after this packet. */
function Conversation({
  session,
  layers,
  rows,
  packet,
}: {
  readonly session: Session;
  readonly layers: readonly Layer[];
  readonly rows: readonly PacketRow[];
  readonly packet: PacketId;
}): ReactNode {
  const text = useText();
  const names = sessionNames(session);
  const row = rows.find((one) => one.packet === packet);
  if (!row) return null;
  const at = rows.indexOf(row);
  const follow = (): void =>
    session.store.setState({ drawer: 'packets', filter: { text: filterOf(layers, row.protocol), packets: null } });
  return (
    <Section
      title={text('packets.conversation')}
      aside={
        <button type="button" className="inlineb" onClick={follow}>
          {text('packets.follow')}
        </button>
      }
    >
      <ol className="conversation">
        {rows.slice(Math.max(0, at - AROUND), at + AROUND + 1).map((one) => (
          <li key={one.number} aria-current={one.packet === packet}>
            <button type="button" onClick={() => session.select({ kind: 'packet', id: one.packet })}>
              <span className="n">{formatInstant(one.time)}</span>
              <span className="muted">{names.node(one.from)}</span>
              <span>{messageName(one.message ?? {}, one.process)}</span>
              <span className="muted">{describeMessage(one.message, one.process)}</span>
            </button>
          </li>
        ))}
      </ol>
    </Section>
  );
}

/** The filter for the conversation between two addresses. */
function filterOf(layers: readonly Layer[], process: string): string {
  const { name: ip = 'ip', fields = [] } = layers.find(({ name }) => name === 'ip' || name === 'ipv6') ?? {};
  const ends = ['src', 'dst'].flatMap((name) =>
    fields.flatMap((field) =>
      field.name === name && typeof field.value === 'string' ? [`${ip}.addr == ${field.value}`] : [],
    ),
  );
  return [process, ...ends].join(' && ');
}
