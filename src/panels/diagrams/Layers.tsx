import { useCallback, type ReactNode } from 'react';
import type { PacketDetail } from '../../../workers/service/contract.ts';
import { maxBy } from '../../../workers/core/util/list.ts';
import { useText } from '../../base/i18n/text.ts';
import type { Session } from '../../run/state/types.ts';
import { useAsync } from '../../run/state/useAsync.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import { textWidth } from '../../stage/layout/geometry.ts';
import { endsOf } from '../packets/protocols.ts';
import { NothingYet } from '../shared/NothingYet.tsx';
import type { StageViewProps } from '../shared/stage-view.ts';
import { Label, Sheet, sizeFor, type Size } from './Sheet.tsx';

const hues = ['k-violet', 'k-teal', 'k-orange'];
/** The height of the program's bytes above the layers. */
const CONTENT = 150;

/** The largest packet that a node has sent lately. */
function useLargestPacket(session: Session, sender: string | undefined): PacketDetail | null | undefined {
  const playhead = useFrame(session)?.playhead.event ?? -1;
  const { run, branch, events = [] } = session.player.chunk() ?? {};
  const own = events.filter(({ event, node }) => event <= playhead && node === (sender ?? node));
  const sent = own.flatMap(({ effects }) =>
    effects.flatMap((each) => (each.kind === 'send' && each.flight ? each : [])),
  );
  const packet = maxBy(sent, ({ bytes }) => bytes)?.packet;
  const ask = useCallback(
    async () =>
      run === undefined || branch === undefined || !packet ? null : session.simulator.packet(run, branch, packet),
    [session, run, branch, packet],
  );
  return useAsync(session, ask);
}

/** A program's bytes, and the header that each layer puts in front of them. The `id` names the sender. */
export function Layers(props: StageViewProps): ReactNode {
  const { session, view } = props;
  const text = useText();
  const detail = useLargestPacket(session, view.id);
  if (!detail) return detail === null ? <NothingYet session={session} view={view} /> : null;
  const size = sizeFor(props);
  const { bytes, layers } = detail;
  const count = layers.findLastIndex((layer) => endsOf(layer, text) !== '') + 1;
  const [headers, content] = [layers.slice(0, count), layers.slice(count)];
  const [left, right] = size.isNarrow ? [8, size.width - 84] : [30, size.width - 130];
  const pitch = (right - left) / (count + 1.2);
  const line = Math.min(90, (size.height - CONTENT - 12) / (count + 1));
  const first = content[0]?.offset ?? 0;
  const end = (layers.at(-1)?.offset ?? 0) + (layers.at(-1)?.length ?? 0);
  const payload = {
    spelling: content.at(-1)?.spelling ?? '',
    offset: first,
    length: end - first,
    name: '',
    fields: [],
  };
  const parts = content.length > 0 ? [...headers, payload] : headers;
  const trailer = bytes.length - end;
  const xOf = (at: number): number => left + at * pitch;
  return (
    <Sheet {...size}>
      {content.length > 0 ? <Content layers={content} bytes={bytes} size={size} below={[xOf(count), right]} /> : null}
      {parts.toReversed().map((added, row) => (
        <g key={row} transform={`translate(0 ${CONTENT + (row + 0.5) * line})`}>
          {parts.map((part, at) => {
            const [width, isNew] = [at === count ? right - xOf(at) : pitch - 4, part === added];
            const name = `${part.spelling} · ${part.length}${at === 0 && trailer > 0 ? ` + ${trailer}` : ''} B`;
            const ends = isNew && textWidth(endsOf(part, text), 20, true) < width ? endsOf(part, text) : '';
            return part.offset < added.offset ? null : (
              <g
                key={at}
                className={`tile ${at === count ? 'k-blue' : hues[at % hues.length]} ${isNew ? 'is-solid' : 'is-pale'}`}
              >
                <rect x={xOf(at)} y={3 - line / 2} width={width} height={line - 6} rx={8} />
                <Label
                  x={xOf(at) + width / 2}
                  y={ends ? -13 : 0}
                  size={24}
                  room={width - 10}
                  text={isNew && !size.isNarrow ? name : part.spelling}
                />
                <Label x={xOf(at) + width / 2} y={15} size={20} room={width - 8} text={ends} />
              </g>
            );
          })}
          {added.offset === 0 && trailer > 0 ? (
            <rect className={`filled ${hues[0]}`} x={right + 4} y={3 - line / 2} width={14} height={line - 6} rx={5} />
          ) : null}
          <Label
            className="term start"
            x={right + 26}
            size={26}
            room={size.width - right - 28}
            text={`${(added.offset === 0 ? bytes.length : end) - added.offset} B`}
          />
        </g>
      ))}
    </Sheet>
  );
}

/** Text where all bytes are printable, and otherwise hexadecimal. */
function spell(bytes: Uint8Array): string {
  const text = String.fromCharCode(...bytes.subarray(0, 200));
  if (/^[\x20-\x7e\r\n]*$/.test(text)) return text.replaceAll('\r\n', '↵');
  return Array.from(bytes.subarray(0, 40), (byte) => byte.toString(16).padStart(2, '0')).join(' ');
}

type ContentProps = {
  readonly layers: PacketDetail['layers'];
  readonly bytes: Uint8Array;
  readonly size: Size;
  readonly below: readonly [number, number];
};

/** The program's messages, magnified. */
function Content({ layers, bytes, size, below: [from, until] }: ContentProps): ReactNode {
  const shown = layers.slice(size.isNarrow ? -2 : -4);
  const width = (size.width - 40) / shown.length;
  const characters = Math.floor((width - 20) / 13.4);
  return (
    <g className="k-blue">
      <path className="funnel" d={`M20 104H${size.width - 24}L${until} ${CONTENT + 3}H${from}z`} />
      {shown.map(({ spelling, offset, length, fields }, at) => {
        const spelled = spell(bytes.subarray(offset, offset + length));
        const meaning = fields.find((field) => field.meaning)?.meaning;
        const name = shown.length > 1 ? `${spelling} ${meaning ?? ''}` : (meaning ?? '');
        return (
          <g key={offset} className="tile is-hollow" transform={`translate(${20 + at * width})`}>
            <rect y={20} width={width - 4} height={84} rx={10} />
            <Label x={width / 2} y={45} room={width - 16} text={name} />
            <text
              className={shown.length === 1 && !size.isNarrow ? 'byte is-large' : 'byte'}
              x={width / 2}
              y={name ? 79 : 62}
            >
              {spelled.length > characters ? `${spelled.slice(0, characters - 1)}…` : spelled}
            </text>
          </g>
        );
      })}
    </g>
  );
}
