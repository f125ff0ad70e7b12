import { use, type ReactNode } from 'react';
import type { QueueItem, QueueRow, QueuesDiagram } from '../../../workers/core/model/presentation/diagram.ts';
import { NamesContext } from '../../base/i18n/names.ts';
import { huesOf } from '../../base/ui/hues.ts';
import { classes } from '../../stage/scene/classes.ts';
import { withLocalNames } from '../../run/frames/local-names.ts';
import { Host, NodeShape } from './network.tsx';
import { useNow } from './now.ts';
import { branchPath, Card, hueOf, Label, Moving, Sheet, useWords, widthWithin, type DiagramProps } from './Sheet.tsx';
import { textWidth, type Size } from '../../stage/layout/geometry.ts';

/** The heights of a row's title, of its band, of the notes below it, and of the arrows from item to item. */
const [TITLE, BAND, NOTES, ARROWS] = [40, 72, 32, 70];
/** The height of the source where it stands above the rows, and of the idle readers below them. */
const [SOURCE, IDLE] = [112, 84];
const READER = 104;
/** The room that is left to the button in a corner. */
const CORNER = 44;

type Layout = ReturnType<typeof layOut>;

/** The height below each band. Many rows with notes there would be too small to read, so theirs stand in the items. */
function placeNotes(rows: readonly QueueRow[], hasSideTitles: boolean) {
  const hasNotes = rows.some(({ items }) => items.some(({ note }) => note !== undefined));
  if (!hasNotes) return { hasNotesInside: false, below: 14 };
  if (hasSideTitles && rows.length > 3) return { hasNotesInside: true, below: 6 };
  return { hasNotesInside: false, below: NOTES + (hasSideTitles ? 12 : 0) };
}

/** @param titleWidth of the widest title. In a wide room the titles stand left of the rows, unless a source does. */
function layOut({ rows, source, idle }: QueuesDiagram, room: Size, titleWidth: number) {
  const items = rows.flatMap((row) => row.items);
  const isWide = room.width > 1.6 * room.height;
  const hasSideTitles = isWide && !source && rows.length > 1;
  const above = (hasSideTitles ? 0 : TITLE) + (items.some(({ watches }) => watches) ? ARROWS : 0);
  const { hasNotesInside, below } = placeNotes(rows, hasSideTitles);
  const pitch = above + BAND + below;
  const stacked = pitch * rows.length + (idle ? IDLE : 0);
  const top = isWide ? 0 : source ? SOURCE : CORNER;
  const height = Math.max(top + stacked, 260);
  const width = widthWithin(room, height, isWide && source ? 1200 : hasSideTitles ? 1000 : isWide ? 820 : 600);
  const left = source ? (isWide ? 470 : 36) : hasSideTitles ? Math.min(380, titleWidth + 28) : 8;
  const right = width - 16 - (rows.some(({ readers }) => readers) ? READER + 52 : 0);
  const yOf = (row: number): number => top + (height - top - stacked) / 2 + pitch * row + above + BAND / 2 + 4;
  const title = hasSideTitles
    ? ({ x: left - 18, y: 0, className: 'term end', room: left - 22 } as const)
    : ({ x: left + 4, y: 20 - BAND / 2 - above, className: 'term start', room: width - left - 12 } as const);
  return { width, height, isWide, hasNotesInside, left, right, title, yOf };
}

function rowHues(rows: readonly QueueRow[]): readonly string[] {
  const named = huesOf(rows.flatMap(({ hue }) => (typeof hue === 'string' ? [hue] : [])).toSorted());
  return rows.map(({ hue }) => (typeof hue === 'string' ? (named.get(hue) ?? hueOf(null)) : hueOf(hue)));
}

function withoutReasons(diagram: QueuesDiagram): QueuesDiagram {
  const rows = diagram.rows.filter(({ isReason }) => !isReason);
  const unwatched = rows.map((row) => ({
    ...row,
    items: row.items.map((item) => (item.watches ? { ...item, watches: [] } : item)),
  }));
  return { ...diagram, rows: unwatched };
}

/** Rows of items, with the source that fills them and the readers that empty them. The mark is a word of the items to frame. */
export function Queues({ diagram, view, ...room }: DiagramProps<QueuesDiagram>): ReactNode {
  const isAsking = useNow().awaited === 'prediction';
  const shown = isAsking ? withoutReasons(diagram) : diagram;
  const words = useWords();
  const layout = layOut(shown, room, Math.max(...shown.rows.map(({ title }) => textWidth(words(title), 24, true))));
  const { rows, source, idle } = shown;
  const hues = rowHues(rows);
  const noteOf = ({ note }: QueueItem): string => (typeof note === 'object' ? words(note) : String(note ?? ''));
  const widths = rows.flatMap(({ items }) =>
    items.flatMap((item) => [textWidth(item.text, 24, true), textWidth(noteOf(item), 20)]),
  );
  // Items with words below them keep their width when the words change.
  const least = rows.some(({ items }) => items.some(({ note }) => typeof note === 'object')) ? 136 : 62;
  const pitch = Math.min(190, Math.max(least, ...widths.map((width) => width + 30)));
  const placed = rows.map((row) => placeItems(row, layout, pitch));
  const items = placed.flatMap((row, at) => row.items.map((item) => ({ ...item, y: layout.yOf(at), hue: hues[at]! })));
  return (
    <Sheet width={layout.width} height={layout.height}>
      {source ? <Source source={source} hues={hues} layout={layout} /> : null}
      {rows.map((row, at) => (
        <g key={at} className={hues[at]} transform={`translate(0 ${layout.yOf(at)})`}>
          <Band row={row} layout={layout} placed={placed[at]!} />
        </g>
      ))}
      {/* In one list and a fixed order, an item keeps its element when it changes rows, and glides there. A duplicate has its own. */}
      {items
        .toSorted((a, b) => (a.id < b.id ? -1 : 1))
        .map((item, at, all) => (
          <Moving
            key={`${item.id} ${at - all.findIndex(({ id }) => id === item.id)}`}
            x={item.x}
            y={item.y}
            className={item.hue}
          >
            <Item
              item={item}
              note={noteOf(item)}
              width={pitch - 8}
              isInside={layout.hasNotesInside}
              isMarked={!isAsking && item.text.split(' ').includes(String(view.mark))}
            />
          </Moving>
        ))}
      {idle ? <Idle idle={idle} layout={layout} /> : null}
    </Sheet>
  );
}

/** The items for which a row has room, and the place of the number of all others. */
function placeItems({ items, count, kept }: QueueRow, { left, right }: Layout, pitch: number) {
  const places = Math.max(2, Math.floor((right - left - 12) / pitch));
  const room = Math.min(items.length, count > Math.min(places, items.length) ? places - 1 : places);
  const drawn = kept === 'oldest' ? items.slice(0, room) : items.slice(items.length - room);
  const omitted = count - drawn.length;
  const xOf = (place: number): number => left + 6 + pitch * (place + 0.5);
  const first = kept === 'newest' && omitted > 0 ? 1 : 0;
  return {
    items: drawn.map((item, at) => ({ ...item, x: xOf(first + at) })),
    omitted,
    omittedAt: xOf(kept === 'newest' ? 0 : drawn.length),
  };
}

type BandProps = { readonly row: QueueRow; readonly layout: Layout; readonly placed: ReturnType<typeof placeItems> };

function Band({
  row: { title, readers = [], notes },
  layout: { left, right, title: place },
  placed,
}: BandProps): ReactNode {
  const watches = placed.items.flatMap((from) =>
    placed.items.filter(({ id }) => from.watches?.includes(id)).map((to) => [from.x - 12, to.x + 12] as const),
  );
  const words = useWords();
  const each = READER / Math.max(1, readers.length);
  return (
    <>
      <Label {...place} size={24} text={words(title)} />
      <Card x={(left + right) / 2} width={right - left} height={BAND} className="queueband" />
      {placed.omitted > 0 ? (
        <Label x={placed.omittedAt} size={22} room={58} className="quiet" text={`+${placed.omitted}`} />
      ) : null}
      {notes ? (
        <Label x={right} y={BAND / 2 + 16} size={20} room={READER} className="quiet start" text={words(notes)} />
      ) : null}
      {watches.map(([from, to]) => (
        <path key={`${from} ${to}`} className="pointing" d={watchPath(from, to)} />
      ))}
      {readers.length > 0 ? <path className="pointing" d={`M${right + 6} 0h40m-11-9 11 9-11 9`} /> : null}
      {readers.map((reader, at) => (
        <NodeShape key={reader} node={reader} x={right + 52 + each * (at + 0.5)} y={0} width={each} height={BAND - 8} />
      ))}
    </>
  );
}

/** An arch above the band, which ends in an arrowhead. */
function watchPath(from: number, to: number): string {
  const y = -BAND / 2 + 4;
  const peak = y - Math.min(ARROWS + 16, 30 + Math.abs(from - to) / 6);
  return `M${from} ${y}C${from} ${peak} ${to} ${peak} ${to} ${y}m-7-12 7 12 10-10`;
}

type ItemProps = {
  readonly item: QueueItem;
  readonly note: string;
  readonly width: number;
  readonly isMarked: boolean;
  readonly isInside: boolean;
};

const INK = { solid: 'onfill', pale: 'hued', open: 'hued', failed: 'is-bad' };

function Item({ item: { text, look, node }, note, width, isMarked, isInside }: ItemProps): ReactNode {
  const noteInk = isInside ? INK[look] : look === 'failed' ? 'is-bad' : 'quiet';
  const shape = (
    <>
      <Card
        width={width}
        height={BAND - (isInside ? 8 : 18)}
        className={classes('queued', look, { marked: isMarked })}
      />
      <Label
        y={isInside && note ? -13 : 0}
        room={width - 8}
        className={`${INK[look]} bold`}
        size={24}
        text={withLocalNames(text, use(NamesContext))}
      />
      <Label
        y={isInside ? 16 : BAND / 2 + 16}
        size={20}
        room={width + (isInside ? -8 : 6)}
        className={noteInk}
        text={note}
      />
    </>
  );
  if (node === undefined) return shape;
  return (
    <Host node={node} corner={{ x: width / 2 - 8, y: 14 - BAND / 2 }}>
      {shape}
    </Host>
  );
}

type SourceProps = {
  readonly source: NonNullable<QueuesDiagram['source']>;
  readonly hues: readonly string[];
  readonly layout: Layout;
};

/** The sender and its arithmetic: left of the rows, or in a narrow room above them. */
function Source({ source, hues, layout: { isWide, left, width, yOf } }: SourceProps): ReactNode {
  const words = useWords();
  const y = isWide ? (yOf(0) + yOf(hues.length - 1)) / 2 : 52;
  const [sender, sums] = isWide ? [66, 280] : [width - 70, 190];
  const pathTo = (row: number): string =>
    isWide ? branchPath({ x: sums + 125, y }, { x: left, y: yOf(row) }) : `M${sums} ${y}H12V${yOf(row)}H${left}`;
  return (
    <>
      {hues.map((_, at) => (
        <path key={at} className="way" d={pathTo(at)} />
      ))}
      <path className="way" d={`M${sender} ${y}H${sums}`} />
      <g className={source.row === null ? hueOf(null) : hues[source.row]}>
        {source.row === null ? null : <path className="way taken" d={pathTo(source.row)} />}
        <Card x={sums} y={y} width={250} height={96} />
        {source.sums.map((sum, at) => (
          <Label
            key={at}
            x={sums}
            y={y + 40 * (at - (source.sums.length - 1) / 2)}
            size={28}
            room={234}
            className="term"
            text={words(sum)}
          />
        ))}
      </g>
      <NodeShape node={source.node} x={sender} y={y} width={120} height={68} />
    </>
  );
}

function Idle({
  idle,
  layout: { width, height },
}: {
  readonly idle: NonNullable<QueuesDiagram['idle']>;
  readonly layout: Layout;
}): ReactNode {
  const pitch = Math.min(READER + 8, width / 2 / idle.nodes.length);
  const [left, y] = [width - CORNER - pitch * idle.nodes.length, height - IDLE / 2];
  return (
    <g className={hueOf(null)}>
      <Label x={left - 10} y={y} room={left - 16} className="bold end" size={24} text={useWords()(idle.why)} />
      {idle.nodes.map((each, at) => (
        <NodeShape
          key={each}
          node={each}
          x={left + pitch * (at + 0.5)}
          y={y}
          width={pitch - 8}
          height={BAND - 8}
          className="idle"
        />
      ))}
    </g>
  );
}
