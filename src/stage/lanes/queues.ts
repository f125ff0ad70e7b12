import { select } from 'd3-selection';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Queue, QueueCell } from '../../../workers/core/model/presentation/view.ts';
import { currentLanguage, translate } from '../../base/i18n/text.ts';
import type { Frame, NodeAt } from '../../run/state/types.ts';
import { textWidth, type Box } from '../layout/geometry.ts';
import type { NodeMark, Scene } from '../scene/scene.ts';
import { HEAD } from './frames.ts';
import { committedIn, drawLogs } from './logs.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import './sources.css';

/** The queues of all nodes: rows in a frame, or places beside a smaller node. It lies above the nodes. */
export type QueueLayer = {
  /** @param width of the stage (px) */ draw(scene: Scene, frame: Frame, width: number): void;
};

/** Most events give a node new queues that look the same, so their `content` is compared. */
type Drawn = { readonly queues: readonly Queue[]; readonly content: string; readonly box: Box; readonly rest: string };
type Group = ReturnType<typeof select<SVGGElement, unknown>>;

export function mountQueues(svg: SVGSVGElement): QueueLayer {
  const layer = select(svg).append('g').attr('class', 'queues').attr('aria-hidden', 'true');
  const drawn = new WeakMap<SVGGElement, Drawn>();
  return {
    draw(scene, { nodes }, width) {
      const states = new Map(nodes.map((node) => [node.spec.id, node]));
      const committed = committedIn(nodes);
      layer
        .selectAll<SVGGElement, NodeMark>('g.of')
        .data(
          scene.nodes.filter(({ spec }) => queuesOf(states, spec.id).length > 0),
          ({ spec }) => spec.id,
        )
        .join((enter) => enter.append('g').attr('class', 'of'))
        .each(function drawNode(mark) {
          const queues = queuesOf(states, mark.spec.id);
          const offsets = queues.map(({ name, isLog }) => (isLog ? committed.get(name) : undefined));
          const rest = `${width} ${currentLanguage()} ${offsets.join()}`;
          const last = drawn.get(this);
          const content = last?.queues === queues ? last.content : JSON.stringify(queues);
          drawn.set(this, { queues, content, box: mark.box, rest });
          if (last?.box === mark.box && last.content === content && last.rest === rest) return;
          const group = select<SVGGElement, unknown>(this);
          group
            .attr('transform', `translate(${mark.box.x.toFixed(1)} ${mark.box.y.toFixed(1)})`)
            .selectChildren()
            .remove();
          if (mark.outline === 'frame' && queues.some(({ isLog }) => isLog)) drawLogs(group, queues, mark, committed);
          else if (mark.outline === 'frame') {
            drawFrame(group, scene.lanes?.band ? unnamed(queues) : queues, mark, labelsAt(mark, scene.nodes));
          } else drawBeside(group, queues, mark, roomAt(mark, scene.nodes, width));
        });
    },
  };
}

function queuesOf(nodes: ReadonlyMap<NodeId, NodeAt>, id: NodeId): readonly Queue[] {
  const at = nodes.get(id);
  return (at?.up && at.processes.findLast(({ view }) => view.queues !== undefined)?.view.queues) || [];
}

/** Below a line of tickets a frame's only queue is a copy of that line, whose title names it. */
function unnamed(queues: readonly Queue[]): readonly Queue[] {
  return queues.length === 1 ? queues.map((queue) => ({ ...queue, name: '' })) : queues;
}

/** A frame at least this wide has a column for names and one for what is said of a queue (px). */
const ROOMY = 360;
const PAD = 12;
/** Sizes of letters (px). */
const NAME = 12;
const SMALL = 11;
/** A row of cells that is lower has no room for letters with all the space around them (px). */
const LETTERED = 32;
/** A row of cells with words above it needs as much (px). */
const WORDED = 20;
/** Words beside a row get room in such steps (px). */
const STEP = 24;
/** Fewer letters tell no name. */
const NAME_MIN = 4;
/** Names are set in letters of one width (px). */
export const LETTER = 7.3;

/** Between the words of a copy (px). */
const WORD = 8;

/**
 * One of several copies on other nodes: its name, how it stands among them, and how long it is, as far as there is
 * room.
 */
function drawCopy(row: Group, { name, look, says, length }: Queue, halfWidth: number, pitch: number): void {
  const inset = Math.min(PAD, halfWidth * 0.12);
  const [left, right] = [inset - halfWidth, halfWidth - inset];
  const height = Math.max(4, Math.min(38, pitch - Math.min(8, pitch * 0.15)));
  const copy = row.append('g').attr('class', `copy ${look}`);
  copy
    .append('rect')
    .attr('class', `queue ${look}`)
    .attr('x', left)
    .attr('y', -height / 2)
    .attr('width', Math.max(0, right - left))
    .attr('height', height)
    .attr('rx', Math.min(7, height / 3));
  if (height < NAME) return;
  const write = (className: string, x: number, text: string | number) =>
    copy.append('text').attr('class', className).attr('x', x).attr('y', 4).text(text);
  const begin = left + WORD + name.length * LETTER + WORD;
  const end = right - WORD - textWidth(String(length), SMALL);
  // In a narrow frame the length stands below the name.
  const isStacked = end <= begin && height >= LETTERED;
  write('qname', left + WORD, shortened(name, right - left - WORD)).attr('y', isStacked ? -3 : 4);
  if (isStacked) write('qsays', left + WORD, length).attr('y', LINE - 3);
  if (end > begin) write('qsays', right - WORD, length).attr('text-anchor', 'end');
  const words = says ? translate(runtimeKey(says.key), says.args ?? {}) : '';
  if (begin + textWidth(words, SMALL) + WORD < end) write('qsays', begin, words);
}

/** With what routes into them, where there is such and the rows have room for their names above them. */
function drawFrame(group: Group, queues: readonly Queue[], mark: NodeMark, labels: number): void {
  const pitch = (2 * mark.box.halfHeight - HEAD - 8) / queues.length;
  if (pitch >= LETTERED && queues.some(({ sources }) => sources)) {
    drawRouted(group, queues, mark.box.halfWidth, { top: HEAD - mark.box.halfHeight, pitch });
  } else drawRows(group, queues, mark, labels);
}

/** Room for sources with their words, and without; the way of a line from a source to the height of its queue (px). */
const SOURCES = 104;
const SMALL_SOURCES = 24;
const BEND = 40;

/** Where rows begin, and how far they are apart (px). */
type Rows = { readonly top: number; readonly pitch: number };

/**
 * Sources at the left, a line to each of their queues with what it takes, and the queues at the right. A narrow frame
 * has no words on its lines.
 */
function drawRouted(group: Group, queues: readonly Queue[], halfWidth: number, { top, pitch }: Rows): void {
  const isRoomy = 2 * halfWidth >= ROOMY;
  const keys = isRoomy
    ? Math.min(0.5 * halfWidth, Math.max(...queues.map(({ takes = '' }) => takes.length)) * LETTER + WORD)
    : 0;
  const level = PAD - halfWidth + (isRoomy ? SOURCES + BEND / 2 : SMALL_SOURCES);
  const [left, right] = [level + keys, halfWidth - PAD];
  const tall = Math.min(34, pitch - 18);
  const middleOf = (at: number): number => top + (at + 0.5) * pitch + 6;
  const sources = [
    ...new Map(queues.flatMap((queue) => queue.sources ?? []).map((source) => [source.name, source])).values(),
  ].slice(0, queues.length);
  sources.forEach((source, place) => {
    const share = queues.length / sources.length;
    const hasWords = isRoomy && share * pitch >= 2 * LINE + LETTERED / 2;
    const radius = hasWords ? Math.min(20, (share * pitch - 2 * LINE) / 2 - 2) : 7;
    const x = PAD - halfWidth + (isRoomy ? SOURCES / 2 - WORD : 2);
    const y = middleOf((place + 0.5) * share - 0.5) - (isRoomy && share < 2 ? (hasWords ? LINE : LINE / 2) : 0);
    const turn = level - (isRoomy ? BEND : 14) / 2;
    queues.forEach((queue, at) => {
      if (queue.sources?.some(({ name }) => name === source.name)) {
        group
          .append('path')
          .attr('class', 'binding')
          .attr(
            'd',
            `M${x + radius} ${y}H${2 * turn - level}C${turn} ${y} ${turn} ${middleOf(at)} ${level} ${middleOf(at)}H${left}`,
          );
      }
    });
    group
      .append('path')
      .attr('class', 'source')
      .attr('d', `M${x - radius} ${y}l${radius} ${-radius} ${radius} ${radius} ${-radius} ${radius}z`);
    const write = (className: string, line: number, text: string) =>
      group
        .append('text')
        .attr('class', className)
        .attr('text-anchor', 'middle')
        .attr('x', x)
        .attr('y', y + radius + line * (LINE - 1))
        .text(text);
    if (isRoomy) write('qname', 1, shortened(source.name, SOURCES - WORD));
    if (hasWords) write('qsays', 2, translate(runtimeKey(source.says.key), source.says.args ?? {}));
  });
  queues.forEach((queue, at) => {
    const middle = middleOf(at);
    group
      .append('rect')
      .attr('class', 'queue')
      .attr('x', left)
      .attr('y', middle - tall / 2)
      .attr('width', Math.max(0, right - left))
      .attr('height', tall)
      .attr('rx', 5);
    drawCells(group, queue, {
      left: left + 5,
      right: right - 5,
      middle,
      height: Math.max(tall - 10, Math.min(tall - 2, NAME)),
    });
    drawWordsAbove(group, queue, saidOf(queue, right - left), { left, right, y: middle - tall / 2 - 3 });
    if (isRoomy && queue.takes) {
      group
        .append('text')
        .attr('class', 'qname takes')
        .attr('x', level)
        .attr('y', middle - 5)
        .text(shortened(queue.takes, keys));
    }
  });
}

/** The width of the longest label in a frame's column (px): queues beside their labels begin below each other. */
function labelsAt({ box }: NodeMark, nodes: readonly NodeMark[]): number {
  return Math.max(
    ...nodes.filter((other) => other.box.x === box.x).map(({ spec }) => textWidth(spec.label, NAME, true)),
  );
}

/** One queue below the other. */
function drawRows(
  group: Group,
  queues: readonly Queue[],
  { box: { halfWidth, halfHeight }, spec }: NodeMark,
  labels: number,
): void {
  const isRoomy = 2 * halfWidth >= ROOMY;
  const height = 2 * halfHeight;
  // In a low frame they stand beside its label, not below. A narrow one has no room for words then.
  const isLow = isRoomy
    ? height < HEAD + (queues.some(({ look }) => look) ? LINE : LETTERED) * queues.length
    : height < HEAD + LINE;
  const edge = height < LETTERED ? 1 : 4;
  const head = isLow ? edge : HEAD;
  const pad = Math.min(PAD, halfWidth * 0.12);
  const start = pad - halfWidth + (isLow ? labels + (isRoomy ? 2 * PAD : 4) : 0);
  const pitch = (height - head - (isLow ? edge : 8)) / queues.length;
  // Rows this close have no room for words above them either.
  const isWordless = !isRoomy && (isLow || (queues.length > 1 && pitch < WORDED));
  const isClose = (isLow && pitch < LETTERED) || isWordless;
  // A narrow, low frame with one queue has its name beside the label, and the queue below.
  const isTight = !isRoomy && !isLow && queues.length === 1 && pitch < 36;
  const names = isRoomy
    ? Math.min(
        0.3 * 2 * halfWidth,
        Math.max(...queues.map(({ name, takes = '' }) => Math.max(name.length, takes.length))) * LETTER + PAD,
      )
    : 0;
  const said = queues.map((queue) =>
    saidOf(queue, isRoomy ? Infinity : 2 * (halfWidth - pad) - (isTight ? textWidth(spec.label, NAME, true) + pad : 0)),
  );
  // Frames below each other say about as much: their cells stand below each other, too.
  const words = isRoomy
    ? Math.min(
        0.3 * 2 * halfWidth,
        Math.ceil(Math.max(...said.map((text) => textWidth(text, SMALL))) / STEP) * STEP + PAD,
      )
    : 0;
  queues.forEach((queue, at) => {
    const row = group
      .append('g')
      .attr('transform', `translate(0 ${(head - halfHeight + (at + 0.5) * pitch).toFixed(1)})`);
    if (queue.look) {
      drawCopy(row, queue, halfWidth, pitch);
      return;
    }
    const [left, right] = [start + names, halfWidth - pad - words];
    // A long label may leave no room for the queue beside it.
    if (right <= left) return;
    const tall = Math.max(8, Math.min(34, pitch - (isClose ? 3 : isRoomy ? 8 : isTight ? 2 : 18)));
    const middle = isRoomy || isTight || isLow || isWordless ? 0 : 6;
    row
      .append('rect')
      .attr('class', 'queue')
      .attr('x', left)
      .attr('y', middle - tall / 2)
      .attr('width', Math.max(0, right - left))
      .attr('height', tall)
      .attr('rx', 5);
    drawCells(row, queue, {
      left: left + 5,
      right: right - 5,
      middle,
      height: Math.max(6, tall - (isClose ? 4 : 10), Math.min(tall - 1, NAME)),
    });
    if (isWordless) return;
    if (isRoomy) {
      drawWordsBeside(row, queue, said[at]!, {
        left: start,
        right: right + PAD - 2,
        forName: names - WORD,
        hasTwoLines: pitch >= LETTERED,
      });
    } else if (isTight) {
      drawWordsAbove(row, queue, said[at]!, {
        left: PAD - halfWidth + textWidth(spec.label, NAME, true) + pad,
        right,
        y: -pitch / 2 - 9,
      });
    } else drawWordsAbove(row, queue, said[at]!, { left: start, right, y: middle - tall / 2 - 3 });
  });
}

/** Its name and what it takes at the left of a queue, and what is said of it at the right. */
function drawWordsBeside(
  row: Group,
  { name, takes }: Queue,
  said: string,
  {
    left,
    right,
    forName,
    hasTwoLines,
  }: { readonly left: number; readonly right: number; readonly forName: number; readonly hasTwoLines: boolean },
): void {
  const below = hasTwoLines ? takes : undefined;
  if (below) {
    row
      .append('text')
      .attr('class', 'qsays')
      .attr('x', left)
      .attr('y', 4 + LINE / 2)
      .text(shortened(below, forName));
  }
  row
    .append('text')
    .attr('class', 'qname')
    .attr('x', left)
    .attr('y', below ? 4 - LINE / 2 : 4)
    .text(shortened(name, forName));
  row.append('text').attr('class', 'qsays').attr('x', right).attr('y', 4).text(said);
}

/** Where only one of them fits, the name says more than the length, which the cells show. */
function drawWordsAbove(
  row: Group,
  { name }: Queue,
  said: string,
  { left, right, y }: { readonly left: number; readonly right: number; readonly y: number },
): void {
  const beside = right - textWidth(said, SMALL) - WORD - left;
  const isAlone = beside < Math.min(name.length, NAME_MIN) * LETTER;
  row
    .append('text')
    .attr('class', 'qname')
    .attr('x', left)
    .attr('y', y)
    .text(shortened(name, isAlone ? right - left + WORD : beside));
  if (!isAlone) {
    row.append('text').attr('class', 'qsays').attr('x', right).attr('y', y).attr('text-anchor', 'end').text(said);
  }
}

/** What is said of a queue; only its length where there is no room (px) for more beside its name. */
function saidOf({ name, says, length }: Queue, room: number): string {
  const words = says ? translate(runtimeKey(says.key), says.args ?? {}) : '';
  return words !== '' && (name ? name.length * LETTER + WORD : 0) + textWidth(words, SMALL) <= room
    ? words
    : String(length);
}

/** A name in so much room (px): of a long one its end, which tells it from others below the same path. */
export function shortened(name: string, room: number): string {
  const letters = Math.floor(room / LETTER);
  if (name.length <= letters) return name;
  return letters < 2 ? '' : `…${name.slice(1 - letters)}`;
}

/** Where cells stand (px). */
type Strip = { readonly left: number; readonly right: number; readonly middle: number; readonly height: number };

const GAP = 5;
/** A cell without letters, and the broadest one (px). */
const PLAIN = 9;
const BROADEST = 34;

/** The last cell stands at the right. Where not all have room, the first ones are left out. */
function drawCells(row: Group, { cells, length, readers = [] }: Queue, { left, right, middle, height }: Strip): void {
  const lettered = Math.min(BROADEST, Math.max(height, ...cells.map(({ text }) => textWidth(text, NAME, true) + 9)));
  const fits = (width: number): number => Math.floor((right - left + GAP) / (width + GAP));
  const width = cells.length <= fits(lettered) ? lettered : PLAIN;
  const shown = cells.slice(-Math.max(1, fits(width) - (length > fits(width) ? 1 : 0)));
  const xOf = (place: number): number => right - (shown.length - place) * (width + GAP) + GAP;
  shown.forEach((cell, place) => drawCell(row, cell, { x: xOf(place), y: middle - height / 2, width, height }));
  if (length > shown.length) {
    row
      .append('path')
      .attr('class', 'more')
      .attr('d', `M${xOf(0) - 6} ${middle}h.01m-5 0h.01m-5 0h.01`);
  }
  for (const { name, after } of readers) {
    const at = after - (cells.length - shown.length);
    if (at < 0) continue;
    row
      .append('path')
      .attr('class', 'reader')
      .attr('d', `M${xOf(at) - GAP / 2} ${middle + height / 2 + 2}l4 6h-8z`)
      .append('title')
      .text(name);
  }
}

function drawCell(
  row: Group,
  { text, state, attempt = 1 }: Omit<QueueCell, 'state'> & { readonly state: QueueCell['state'] | 'free' },
  { x, y, width, height }: { readonly x: number; readonly y: number; readonly width: number; readonly height: number },
): void {
  const cell = row
    .append('g')
    .attr('class', `cell ${state}`)
    .attr('transform', `translate(${x.toFixed(1)} ${y.toFixed(1)})`);
  cell
    .append('rect')
    .attr('width', width)
    .attr('height', height)
    .attr('rx', Math.min(5, width / 3));
  if (width > PLAIN && height >= SMALL) {
    cell
      .append('text')
      .attr('x', width / 2)
      .attr('y', height / 2 + 4)
      .text(text);
  }
  if (attempt < 2 || width <= PLAIN) return;
  cell
    .append('circle')
    .attr('cx', width - 1)
    .attr('cy', 0)
    .attr('r', 7);
  cell
    .append('text')
    .attr('class', 'attempt')
    .attr('x', width - 1)
    .attr('y', 3.5)
    .text(attempt);
}

/** Free places that are drawn at most, and how broad a place is (px). */
const FREE_MAX = 5;
const PLACE = 26;
const SMALL_PLACE = 18;
/** From a node to its small places (px). */
const NEAR = 6;
const DOTS = 16;
/** From one row of places to the next, and from one line of words to the next (px). */
const ROW = 44;
const LINE = 14;

/**
 * From a node's middle to the nearest node above or below, and to the next one at its right or the edge of the stage
 * (px).
 */
type Room = {
  readonly high: number;
  readonly wide: number;
  /** Links leave it to the right. */
  readonly isCrossed: boolean;
};

function roomAt({ box, spec }: NodeMark, nodes: readonly NodeMark[], width: number): Room {
  const others = nodes.flatMap((other) => (other.spec.id === spec.id ? [] : [other.box]));
  const edges = others.map(({ x, halfWidth }) => x - halfWidth).filter((edge) => edge > box.x + box.halfWidth);
  const high = Math.min(
    ...others.filter(({ x }) => Math.abs(x - box.x) < box.halfWidth).map(({ y }) => Math.abs(y - box.y)),
  );
  return { high, wide: Math.min(width, ...edges) - box.x, isCrossed: edges.length > 0 };
}

/** From which cell on so many are shown: the last ones, unless that would hide the one that is worked on. */
export function firstShown(cells: readonly QueueCell[], fitting: number): number {
  const last = Math.max(0, cells.length - fitting);
  const working = cells.findIndex(({ state }) => state === 'works');
  return working < 0 ? last : Math.min(working, last);
}

/**
 * The messages that a worker has, in its places; what is said of them stands below, or alone where there is no room for
 * several rows.
 */
function drawBeside(group: Group, queues: readonly Queue[], { box }: NodeMark, room: Room): void {
  const isRoomy = box.halfWidth > 12 && room.wide - box.halfWidth > 2.5 * PLACE;
  const isCrowded = queues.length > 1 && queues.length * ROW > room.high && queues.every(({ says }) => says);
  const pitch = isCrowded ? LINE : room.isCrossed ? ROW + 2 * LINE : ROW;
  // With little room two small places with their numbers say more than two without.
  const isShort =
    queues.every(({ cells }) => cells.every(({ text }) => text.length <= 2)) &&
    room.wide - box.halfWidth >= NEAR + 2 * (SMALL_PLACE + GAP);
  const [width, height] = isRoomy ? [PLACE, 22] : isShort ? [SMALL_PLACE, 18] : [PLAIN, 14];
  const start = box.halfWidth + (isRoomy ? 16 : isShort ? NEAR : 12);
  // Beside the places there is room for the dots of those who have none.
  const fitting = Math.min(
    FREE_MAX,
    Math.floor((room.wide - start - (width === SMALL_PLACE ? 0 : DOTS)) / (width + GAP)),
  );
  if (fitting < 1) return;
  // Lines that reach those of the next node would be read as that node's.
  if (isCrowded && queues.length * LINE + WORD > room.high) {
    const names = shortened(queues.map(({ name }) => name).join(' '), room.wide - start);
    group.append('text').attr('class', 'qsays').attr('x', start).attr('y', 4).text(names);
    return;
  }
  const belowLink = room.isCrossed && queues.length === 1 ? height : 0;
  queues.forEach((queue, at) => {
    const { says } = queue;
    const row = group
      .append('g')
      .attr(
        'transform',
        `translate(${start} ${belowLink + (at - (queues.length - 1) / 2) * pitch - (says && !isCrowded ? 6 : 0)})`,
      );
    if (!isCrowded) drawPlaces(row, queue, fitting, width, height);
    if (says && isRoomy) {
      row
        .append('text')
        .attr('class', 'qsays')
        .attr('y', isCrowded ? 4 : 26)
        .text(translate(runtimeKey(says.key), says.args ?? {}));
    }
  });
}

/** Dots stand on the side where cells are left out; small places leave no room for them. */
function drawPlaces(
  row: Group,
  { cells, room = 0, length }: Queue,
  fitting: number,
  width: number,
  height: number,
): void {
  const first = firstShown(cells, fitting);
  const shown = cells.slice(first, first + fitting);
  const places = Math.max(shown.length, Math.min(fitting, room));
  const hasDots = width !== SMALL_PLACE;
  const left = first > 0 && hasDots ? DOTS : 0;
  for (let place = 0; place < places; place += 1) {
    drawCell(row, shown[place] ?? { text: '', state: 'free' }, {
      x: left + place * (width + GAP),
      y: -height / 2,
      width,
      height,
    });
  }
  if (length > shown.length && hasDots) {
    row
      .append('path')
      .attr('class', 'more')
      .attr('d', `M${first > 0 ? 0 : places * (width + GAP)} 0h.01m5 0h.01m5 0h.01`);
  }
}
