import type { ReactNode } from 'react';
import type { BytesDiagram, DiagramNode, EncodedByte } from '../../../workers/core/model/presentation/diagram.ts';
import { isWaiting, positionAt } from '../../../workers/core/model/packet.ts';
import { useText } from '../../base/i18n/text.ts';
import { linkBetween, NodeShape, Wire } from './network.tsx';
import { useNow } from './now.ts';
import { hueOf, Label, Sheet, sizeFor, type DiagramProps, useIsLow, type Size } from './Sheet.tsx';

const lookOf = ({ field, isValue }: EncodedByte): string => `tile ${hueOf(field)} ${isValue ? 'is-solid' : 'is-pale'}`;

/** The heights of a field, and of a node's name above its record. */
const [FIELD, NAME] = [42, 58];

type Props = { readonly diagram: BytesDiagram; readonly size: Size };
type Format = BytesDiagram['formats'][number];

/** A record at both ends, and its bytes: pale for names, solid for values. `id: sent` leaves out unused formats. */
export function Bytes(props: DiagramProps<BytesDiagram>): ReactNode {
  const { diagram, view } = props;
  const isLow = useIsLow(props);
  const hasRecords = !isLow;
  const size = sizeFor(props, hasRecords ? undefined : 260);
  const width = size.isNarrow ? 180 : 280;
  const formats = diagram.formats.filter(({ use }) => view.id !== 'sent' || use !== 'never');
  const top = hasRecords ? NAME + FIELD * diagram.fields.length + 46 : 0;
  const isShort = formats.every(({ length }) => length <= 30);
  const height = (size.height - top - 4) / Math.max(isShort ? 3 : 1, formats.length);
  const [sender, receiver] = diagram.nodes;
  return (
    <Sheet {...size}>
      {hasRecords ? (
        <>
          <Link diagram={diagram} size={size} margin={width + 30} />
          <Record diagram={diagram} owner={sender} x={20} width={width} isKnown />
          <Record
            diagram={diagram}
            owner={receiver}
            x={size.width - width - 20}
            width={width}
            isKnown={diagram.state === 'arrived'}
          />
        </>
      ) : null}
      {formats.map((format, at) => (
        <g key={format.name} transform={`translate(0 ${top + at * height})`}>
          <Row format={format} size={size} height={height} isFramed={format.use === 'now' && formats.length > 1} />
        </g>
      ))}
    </Sheet>
  );
}

type RecordProps = Omit<Props, 'size'> & {
  readonly owner: DiagramNode;
  readonly x: number;
  readonly width: number;
  readonly isKnown: boolean;
};

function Record({ diagram: { fields }, owner, x, width, isKnown }: RecordProps): ReactNode {
  const half = width / 2;
  return (
    <>
      <rect className="card" x={x} y={32} width={width} height={NAME - 18 + FIELD * fields.length} rx={12} />
      <NodeShape {...owner} x={x + half} y={32} width={Math.min(200, width - 24)} height={42} />
      {fields.map(({ name, value }, at) => {
        const y = NAME + 4 + FIELD * (at + 0.5);
        return (
          <g key={name} className={hueOf(at)}>
            <Label className="term start" x={x + 18} y={y} size={26} room={half - 24} text={name} />
            <g className={isKnown ? 'tile is-solid' : 'tile is-free'}>
              <rect x={x + half} y={y - 18} width={half - 16} height={36} rx={8} />
              <Label x={x + width - 8 - half / 2} y={y} size={24} room={half - 26} text={isKnown ? value : '?'} />
            </g>
          </g>
        );
      })}
    </>
  );
}

/** The link between the two records, and the bytes that travel on it. */
function Link({ diagram, size, margin }: Props & { readonly margin: number }): ReactNode {
  const now = useNow();
  const text = useText();
  const [{ node: from }, { node: to }] = diagram.nodes;
  const link = linkBetween(now, from, to);
  const [y, arrow] = [NAME + 42, size.isNarrow ? 0 : 124];
  const [start, end] = [margin + arrow + 14, size.width - margin - arrow - 14];
  const bytes = diagram.formats.find(({ use }) => use === 'now')?.bytes.slice(0, 24) ?? [];
  const flight = now.frame.flights.find(
    (each) => each.flight.from === from && !isWaiting(each.flight, now.time),
  )?.flight;
  const { head, tail } = flight ? positionAt(flight, now.time) : { head: 1, tail: 1 };
  const pitch = Math.min(24, (0.7 * (end - start)) / bytes.length);
  const left = start + ((head + tail) / 2) * (end - start - pitch * bytes.length);
  return (
    <>
      {link ? (
        <Wire
          link={link}
          course={{ from, start: { x: start, y }, end: { x: end, y } }}
          look={`is-pipe is-wide${diagram.state === 'lost' ? ' is-lost' : ''}`}
        />
      ) : null}
      {(diagram.state === 'travels' && flight ? bytes : []).map((byte, at) => (
        <g key={at} className={lookOf(byte)}>
          <rect x={left + at * pitch} y={y - 12} width={pitch - 2} height={24} rx={3} />
        </g>
      ))}
      <Label
        className="quiet"
        x={size.width / 2}
        y={y + 44}
        room={end - start + 2 * arrow + 20}
        text={text('diagrams.only-bytes')}
      />
      {(['encode', 'decode'] as const).map((step, at) => {
        const length = arrow || 80;
        const x = at === 0 ? margin : size.width - margin - length + 14;
        // Without room beside the link, the arrows stand above it.
        const above = arrow ? y : y - 34;
        return (
          <g key={step}>
            <path className="arrow" d={`M${x} ${above}h${length - 14}m-11 -7l11 7l-11 7`} />
            <Label x={x + length / 2 - 8} y={above - 26} room={length - 8} text={text(`diagrams.${step}`)} />
          </g>
        );
      })}
    </>
  );
}

type RowProps = { readonly format: Format; readonly size: Size; readonly height: number; readonly isFramed: boolean };

/** As many bytes as fit into the row's lines. */
function Row({ format: { name, length, bytes, schema, onLink }, size, height, isFramed }: RowProps): ReactNode {
  const text = useText();
  const left = size.isNarrow ? 134 : 186;
  const room = size.width - left - (size.isNarrow ? 16 : 140);
  const perLine = Math.floor(room / (size.isNarrow ? 36 : 38));
  const pitch = Math.min(46, room / Math.min(perLine, Math.max(20, length)));
  const lines = Math.min(Math.ceil(bytes.length / perLine), Math.max(1, Math.floor((height - 12) / 40)));
  const line = Math.min(52, (height - 16) / lines);
  const top = (height - lines * line) / 2;
  const shown = bytes.slice(0, lines * perLine);
  const end = left + pitch * Math.min(perLine, shown.length);
  const below = top + lines * line + 26;
  const beside = size.width - end > 480 && { x: end + 156, y: height / 2, room: size.width - end - 190 };
  const schemaPlace = beside || (below + 12 < height && { x: 20, y: below, room: size.width - 40 });
  const count = text('diagrams.bytes', { count: length });
  return (
    <>
      {isFramed ? (
        <rect
          className="frame"
          x={8}
          y={top - 7}
          width={end + (size.isNarrow ? 0 : 126)}
          height={lines * line + 14}
          rx={12}
        />
      ) : null}
      <Label
        className="term start"
        x={20}
        y={height / 2 - (size.isNarrow ? 12 : 0)}
        size={26}
        room={left - 28}
        text={name}
      />
      {shown.map((byte, at) => {
        const [x, y] = [left + (at % perLine) * pitch, top + Math.floor(at / perLine) * line];
        const isRest = at === shown.length - 1 && shown.length < length;
        return (
          <g key={at} className={isRest ? 'tile' : lookOf(byte)}>
            <rect x={x} y={y + 2} width={pitch - 3} height={line - 4} rx={6} />
            <text className="byte" x={x + pitch / 2 - 1.5} y={y + line / 2}>
              {isRest ? '…' : byte.text}
            </text>
          </g>
        );
      })}
      <Label
        className="term start"
        {...(size.isNarrow ? { x: 20, y: height / 2 + 14, size: 20 } : { x: end + 10, y: height / 2, size: 26 })}
        room={112}
        text={count}
      />
      {lines > 2 && !size.isNarrow ? (
        <Label
          className="quiet start"
          x={20}
          y={height / 2 + 32}
          size={20}
          room={left - 28}
          text={text('diagrams.on-link', { count: onLink })}
        />
      ) : null}
      {schema && schemaPlace ? (
        <Label className="quiet start" {...schemaPlace} text={text('diagrams.schema', { schema })} />
      ) : null}
    </>
  );
}
