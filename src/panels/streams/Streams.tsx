import { useRef, type ReactNode } from 'react';
import { formatCount } from '../../base/i18n/format.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { useText } from '../../base/i18n/text.ts';
import { useFrame } from '../../run/state/useFrame.ts';
import type { Session } from '../../run/state/types.ts';
import { useWidth } from '../../base/ui/useWidth.ts';
import {
  cellBytes,
  endsIn,
  lostTail,
  reachOf,
  receivedCells,
  sentCells,
  type StreamCell,
  type Ends,
  type Reach,
} from './strips.ts';
import './streams.css';

/** The widths of a segment's cell, of the endpoints' names, and of the folded bytes (px). */
const CELL = 48;
const [NAMES, FOLD] = [44, 76];
const [TOP, ROW, BETWEEN] = [38, 26, 12];
/** A cell grows with the digits of its number (px). */
const DIGIT = 8;

/** Both ends of a connection, aligned by byte: the bytes sent, received and missing. */
export function Streams({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const frame = useFrame(session);
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box);
  const ends = frame && endsIn(frame);
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must be reachable by keyboard
    <section className="drawerpage scrolls streams" aria-label={text('drawer.streams.region')} tabIndex={0}>
      <div ref={box}>
        {ends ? (
          <Strips session={session} ends={ends} width={width} />
        ) : (
          <p className="muted">{text('streams.none')}</p>
        )}
      </div>
    </section>
  );
}

export function Strips({
  session,
  ends,
  width,
}: {
  readonly session: Session;
  readonly ends: Ends;
  readonly width: number;
}): ReactNode {
  const text = useText();
  const names = sessionNames(session);
  const { from, to, sender, receiver } = ends;
  const left = NAMES + FOLD;
  const pitch = Math.max(CELL, DIGIT * (String(sender.written).length + 1));
  const cells = Math.max(3, Math.floor((width - left - 8) / pitch));
  const size = cellBytes(ends, cells);
  const reach = reachOf(ends, cells, size);
  const x = (byte: number): number => left + ((byte - reach.from) / size) * pitch;
  const [upper, lower] = [TOP, TOP + ROW + BETWEEN];
  const missing = receiver.beyond[0] ? receiver.beyond[0].from - receiver.received : 0;
  const kept = receiver.beyond.reduce((sum, part) => sum + part.to - part.from, 0);
  // A window that reaches beyond the strip stays open at its edge.
  const window = [
    x(Math.max(reach.from, sender.acknowledged)),
    sender.allowed > reach.to ? width + CELL : x(sender.allowed),
  ] as const;
  const said = {
    above: [
      [reach.from, text('streams.acknowledged'), sender.acknowledged - 1],
      // The SYN takes the number 0, but is no byte.
      [sender.acknowledged, text('streams.flying'), sender.next - Math.max(1, sender.acknowledged)],
      [sender.next, text('streams.allowed'), Math.max(0, Math.min(sender.allowed, sender.written) - sender.next)],
      [
        Math.max(sender.next, sender.allowed),
        text('streams.later'),
        Math.max(0, sender.written - Math.max(sender.next, sender.allowed)),
      ],
    ],
    below: [
      [reach.from, text('streams.received'), receiver.received - 1],
      [receiver.received, text('streams.missing'), missing],
      [receiver.received + missing, text('streams.beyond'), kept],
    ],
  } as const;
  const summary = [...said.above, ...said.below]
    .filter(([, , bytes]) => bytes > 0)
    .map(([, name, bytes]) => text('streams.part', { name, count: bytes, bytes: formatCount(bytes) }))
    .join('; ');
  return (
    <svg className="chart strips" width={width} height={lower + ROW + 34} role="img" aria-label={summary}>
      <Labels parts={said.above} x={x} y={upper - 25} reach={reach} end={width} />
      <End name={names.node(from)} y={upper} />
      <Fold bytes={reach.from - 1} y={upper} />
      {window[1] > window[0] ? (
        <rect
          className="window"
          x={window[0] - 2}
          y={upper - 4}
          width={window[1] - window[0] + 3}
          height={ROW + 8}
          rx={6}
        />
      ) : null}
      {sentCells(sender, size, reach).map((cell) => (
        <Segment key={cell.from} cell={cell} x={x} y={upper} />
      ))}
      <End name={names.node(to)} y={lower} />
      <Fold bytes={reach.from - 1} y={lower} />
      {[...receivedCells(receiver, size, reach), ...lostTail(ends, reach)].map((cell) => (
        <Segment key={`${cell.status} ${cell.from}`} cell={cell} x={x} y={lower} />
      ))}
      <Labels parts={said.below} x={x} y={lower + ROW + 16} reach={reach} end={width} />
    </svg>
  );
}

function End({ name, y }: { readonly name: string; readonly y: number }): ReactNode {
  return (
    <text className="end" x={0} y={y + ROW / 2 + 4}>
      {name}
    </text>
  );
}

/** The folded bytes at the start of the stream. */
function Fold({ bytes, y }: { readonly bytes: number; readonly y: number }): ReactNode {
  if (bytes === 0) return null;
  return (
    <g className="segment done">
      <rect x={NAMES} y={y} width={FOLD - 3} height={ROW} rx={4} />
      <text x={NAMES + FOLD / 2} y={y + ROW / 2 + 4}>
        1–{bytes}
      </text>
    </g>
  );
}

type SegmentProps = { readonly cell: StreamCell; readonly x: (byte: number) => number; readonly y: number };

/** One segment, with the number of its first byte, and how often it was sent. */
function Segment({ cell: { from, to, status, times }, x, y }: SegmentProps): ReactNode {
  const [left, width] = [x(from), x(to) - x(from) - 3];
  if (width <= 0) return null;
  return (
    <g className={`segment ${status}`}>
      <rect x={left} y={y} width={width} height={ROW} rx={4} />
      {status !== 'free' && status !== 'missing' && width > (DIGIT - 1) * String(from).length ? (
        <text x={left + width / 2} y={y + ROW / 2 + 4}>
          {from}
        </text>
      ) : null}
      {status === 'missing' ? (
        <path className="cross" d={`M${left + width / 2 - 6} ${y + ROW / 2 - 6}l12 12m0-12l-12 12`} />
      ) : null}
      {times > 1 ? (
        <g className="times">
          <circle cx={left + width} cy={y} r={8} />
          <text x={left + width} y={y + 4}>
            {times}
          </text>
        </g>
      ) : null}
    </g>
  );
}

type Part = readonly [from: number, name: string, bytes: number];
type PlacedLabel = { readonly name: string; readonly description: string; readonly left: number };

/** Places each label at the start of its range, or after the previous label. The last ones may not fit. */
function placed(
  parts: readonly Part[],
  describe: (bytes: number) => string,
  x: (byte: number) => number,
  reach: Reach,
  end: number,
): readonly PlacedLabel[] {
  const found: PlacedLabel[] = [];
  let free = NAMES;
  for (const [from, name, bytes] of parts) {
    if (bytes <= 0 || from >= reach.to) continue;
    const label = {
      name,
      description: describe(bytes),
      left: Math.max(free, from <= reach.from && reach.from > 1 ? NAMES : x(from)),
    };
    free = label.left + 7 * Math.max(name.length, label.description.length) + 14;
    if (free > end) break;
    found.push(label);
  }
  return found;
}

type LabelsProps = {
  readonly parts: readonly Part[];
  readonly x: (byte: number) => number;
  readonly y: number;
  readonly reach: Reach;
  readonly end: number;
};

/** The name and length of each range of bytes. */
function Labels({ parts, x, y, reach, end }: LabelsProps): ReactNode {
  const text = useText();
  return placed(
    parts,
    (bytes) => text('streams.bytes', { count: bytes, bytes: formatCount(bytes) }),
    x,
    reach,
    end,
  ).map(({ name, description, left }) => (
    <text key={name} className="part" x={left} y={y}>
      <tspan className="name">{name}</tspan>
      <tspan x={left} dy={13}>
        {description}
      </tspan>
    </text>
  ));
}
