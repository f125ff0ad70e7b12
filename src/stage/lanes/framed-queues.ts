/** Queues as rows inside a node's frame. */
import type { Queue } from '../../../workers/core/model/presentation/process-view.ts';
import { translate } from '../../base/i18n/text.ts';
import { textWidth } from '../layout/geometry.ts';
import type { NodeMark } from '../scene/scene.ts';
import { HEAD } from './frames.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { addRect, addText, addPath, type Group } from '../svg.ts';
import { drawCells, LETTER, LINE, NAME, fitName, SMALL, WORD } from './queue-cells.ts';

/** A frame at least this wide has a column for the queues' names and one for their captions (px). */
const ROOMY = 360;
const PAD = 12;
/** The least height of a row with padded letters in its cells (px). */
const LETTERED = 32;
/** The least height of a row with text above its cells (px). */
const WORDED = 20;
/** The column of captions grows in steps of this width (px). */
const STEP = 24;

/** A replica of a queue: its name, its state among the replicas and its length, as far as they fit. */
function drawCopy(row: Group, { name, look, says, length }: Queue, halfWidth: number, pitch: number): void {
  const inset = Math.min(PAD, halfWidth * 0.12);
  const [left, right] = [inset - halfWidth, halfWidth - inset];
  const height = Math.max(4, Math.min(38, pitch - Math.min(8, pitch * 0.15)));
  const copy = row.append('g').attr('class', `copy ${look}`);
  const radius = Math.min(7, height / 3);
  addRect(copy, `queue ${look}`, left, -height / 2, Math.max(0, right - left), height).attr('rx', radius);
  if (height < NAME) return;
  const write = (className: string, x: number, text: string | number) => addText(copy, className, x, 4, text);
  const begin = left + WORD + name.length * LETTER + WORD;
  const end = right - WORD - textWidth(String(length), SMALL);
  // In a narrow frame the length goes below the name.
  const isStacked = end <= begin && height >= LETTERED;
  write('qname', left + WORD, fitName(name, right - left - WORD)).attr('y', isStacked ? -3 : 4);
  if (isStacked) write('qsays', left + WORD, length).attr('y', LINE - 3);
  if (end > begin) write('qsays', right - WORD, length).attr('text-anchor', 'end');
  const words = says ? translate(runtimeKey(says.key), says.args ?? {}) : '';
  if (begin + textWidth(words, SMALL) + WORD < end) write('qsays', begin, words);
}

/** Draws the queues, with the sources that route into them if there are any and the rows are high enough. */
export function drawFramedQueues(group: Group, queues: readonly Queue[], mark: NodeMark, labels: number): void {
  const pitch = (2 * mark.box.halfHeight - HEAD - 8) / queues.length;
  if (pitch >= LETTERED && queues.some(({ sources }) => sources)) {
    drawRouted(group, queues, mark.box.halfWidth, { top: HEAD - mark.box.halfHeight, pitch });
  } else drawRows(group, queues, mark, labels);
}

/** The width for sources, with and without text, and the horizontal run of a line from a source to its queue (px). */
const SOURCES = 104;
const SMALL_SOURCES = 24;
const BEND = 40;

/** The top of the first row, and the distance between rows (px). */
type Rows = { readonly top: number; readonly pitch: number };

/** A queue's binding keys: the first goes above its line, and the others below. */
function keyLinesOf({ takes }: Queue): readonly string[] {
  return takes?.split(/, (.*)/, 2) ?? [];
}

/**
 * Draws the sources at the left and the queues at the right, joined by lines labelled with the binding keys. A narrow
 * frame omits these labels.
 */
function drawRouted(group: Group, queues: readonly Queue[], halfWidth: number, { top, pitch }: Rows): void {
  const isRoomy = 2 * halfWidth >= ROOMY;
  const keys = isRoomy
    ? Math.min(0.5 * halfWidth, Math.max(0, ...queues.flatMap(keyLinesOf).map(({ length }) => length)) * LETTER + WORD)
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
        addPath(
          group,
          'binding',
          `M${x + radius} ${y}H${2 * turn - level}C${turn} ${y} ${turn} ${middleOf(at)} ${level} ${middleOf(at)}H${left}`,
        );
      }
    });
    addPath(group, 'source', `M${x - radius} ${y}l${radius} ${-radius} ${radius} ${radius} ${-radius} ${radius}z`);
    const write = (className: string, line: number, text: string) =>
      addText(group, className, x, y + radius + line * (LINE - 1), text).attr('text-anchor', 'middle');
    if (isRoomy) write('qname', 1, fitName(source.name, SOURCES - WORD));
    if (hasWords) write('qsays', 2, translate(runtimeKey(source.says.key), source.says.args ?? {}));
  });
  queues.forEach((queue, at) => {
    const middle = middleOf(at);
    addRect(group, 'queue', left, middle - tall / 2, Math.max(0, right - left), tall).attr('rx', 5);
    drawCells(group, queue, {
      left: left + 5,
      right: right - 5,
      middle,
      height: Math.max(tall - 10, Math.min(tall - 2, NAME)),
    });
    drawWordsAbove(group, queue, captionOf(queue, right - left), { left, right, y: middle - tall / 2 - 3 });
    for (const [line, text] of (isRoomy ? keyLinesOf(queue) : []).entries()) {
      addText(group, 'qname takes', level, line === 0 ? middle - 5 : middle + 13, fitName(text, keys));
    }
  });
}

/** The width of the longest label in a frame's column (px), so that the queues beside the labels are aligned. */
export function widestLabelInColumn({ box }: NodeMark, nodes: readonly NodeMark[]): number {
  return Math.max(
    ...nodes.filter((other) => other.box.x === box.x).map(({ spec }) => textWidth(spec.label, NAME, true)),
  );
}

/** Draws the queues stacked in rows. */
function drawRows(
  group: Group,
  queues: readonly Queue[],
  { box: { halfWidth, halfHeight }, spec }: NodeMark,
  labels: number,
): void {
  const isRoomy = 2 * halfWidth >= ROOMY;
  const height = 2 * halfHeight;
  // In a short frame the queues go beside the label. A narrow frame then has no room for text.
  const isLow = isRoomy
    ? height < HEAD + (queues.some(({ look }) => look) ? LINE : LETTERED) * queues.length
    : height < HEAD + LINE;
  const edge = height < LETTERED ? 1 : 4;
  const head = isLow ? edge : HEAD;
  const pad = Math.min(PAD, halfWidth * 0.12);
  const start = pad - halfWidth + (isLow ? labels + (isRoomy ? 2 * PAD : PAD) : 0);
  const pitch = (height - head - (isLow ? edge : 8)) / queues.length;
  // Rows this close have no room for text above them either.
  const isWordless = !isRoomy && (isLow || (queues.length > 1 && pitch < WORDED));
  const isClose = (isLow && pitch < LETTERED) || isWordless;
  // A narrow, low frame with one queue has its name beside the label, and the queue below.
  const isTight = !isRoomy && !isLow && queues.length === 1 && pitch < 36;
  const names = isRoomy
    ? Math.min(
        0.36 * 2 * halfWidth,
        Math.max(...queues.map(({ name, takes = '' }) => Math.max(name.length, takes.length))) * LETTER + PAD,
      )
    : 0;
  const said = queues.map((queue) =>
    captionOf(
      queue,
      isRoomy ? Infinity : 2 * (halfWidth - pad) - (isTight ? textWidth(spec.label, NAME, true) + pad : 0),
    ),
  );
  // Stacked frames have captions of similar length, so their cells are aligned.
  const words = isRoomy
    ? Math.min(
        0.42 * 2 * halfWidth,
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
    addRect(row, 'queue', left, middle - tall / 2, Math.max(0, right - left), tall).attr('rx', 5);
    drawCells(row, queue, {
      left: left + 5,
      right: right - 5,
      middle,
      height: Math.max(6, tall - (isClose ? 4 : 10), Math.min(tall - 1, NAME)),
    });
    if (isWordless) {
      // An empty queue has room for its caption, which may be all that distinguishes a stopped node from an idle one.
      const caption = captionOf({ ...queue, name: '' }, right - left - WORD);
      if (queue.length === 0 && caption !== '0' && tall >= SMALL) {
        addText(row, 'qsays', left + WORD / 2, 4, caption);
      }
    } else if (isRoomy) {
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

/** Draws a queue's name and binding keys at its left, and its caption at its right. */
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
    const fitted = textWidth(below, SMALL) <= forName ? below : fitName(below, forName);
    addText(row, 'qsays', left, 4 + LINE / 2, fitted);
  }
  addText(row, 'qname', left, below ? 4 - LINE / 2 : 4, fitName(name, forName));
  addText(row, 'qsays', right, 4, said);
}

/** If only one fits, the name wins over the length, which the cells already show. */
function drawWordsAbove(
  row: Group,
  { name }: Queue,
  said: string,
  { left, right, y }: { readonly left: number; readonly right: number; readonly y: number },
): void {
  const beside = right - textWidth(said, SMALL) - WORD - left;
  const shown = fitName(name, right - left + WORD);
  addText(row, 'qname', left, y, shown);
  if (shown.length * LETTER <= beside) {
    addText(row, 'qsays', right, y, said).attr('text-anchor', 'end');
  }
}

/**
 * A queue's caption if it fits into `room` (px) beside the name, or its length if it has none. A caption that does not
 * fit becomes the length only if the cells do not show that, since it could be misread.
 */
function captionOf({ name, says, length, cells }: Queue, room: number): string {
  if (!says) return String(length);
  const words = translate(runtimeKey(says.key), says.args ?? {});
  if ((name ? name.length * LETTER + WORD : 0) + textWidth(words, SMALL) <= room) return words;
  return length > cells.length ? String(length) : '';
}
