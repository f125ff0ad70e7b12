/** Draws queues as a few slots beside a node that is too small for a frame. */
import type { Queue, QueueCell } from '../../../workers/core/model/presentation/process-view.ts';
import type { DisplayNames } from '../../base/i18n/names.ts';
import { translate } from '../../base/i18n/text.ts';
import type { NodeMark } from '../scene/scene.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { measureLine } from '../labels/forms.ts';
import type { TextLabel } from '../paint/placer.ts';
import { boxBetween, type Box } from '../layout/geometry.ts';
import { addPath, type Group } from '../svg.ts';
import { drawCell, GAP, LINE, PLAIN, SMALL, WORD } from './queue-cells.ts';

/** The maximum number of free slots drawn, and a slot's width (px). */
const FREE_MAX = 5;
const PLACE = 26;
const SMALL_PLACE = 18;
/** The gap between a node and its small slots (px). */
const NEAR = 6;
const DOTS = 16;
/** The distance between rows of slots (px). */
const ROW = 44;

/**
 * The distances from a node's middle to the nearest node above or below, and to the next node at its right or the
 * stage's edge (px).
 */
type Room = {
  readonly high: number;
  readonly wide: number;
  /** Whether links leave the node to the right. */
  readonly isCrossed: boolean;
};

export function measureRoomBeside({ box, spec }: NodeMark, nodes: readonly NodeMark[], width: number): Room {
  const others = nodes.flatMap((other) => (other.spec.id === spec.id ? [] : [other.box]));
  const edges = others.map(({ x, halfWidth }) => x - halfWidth).filter((edge) => edge > box.x + box.halfWidth);
  const high = Math.min(
    ...others.filter(({ x }) => Math.abs(x - box.x) < box.halfWidth).map(({ y }) => Math.abs(y - box.y)),
  );
  return { high, wide: Math.min(width, ...edges) - box.x, isCrossed: edges.length > 0 };
}

/** The index of the first visible cell. The last cells are shown, unless that would hide the one in progress. */
export function firstVisibleCell(cells: readonly QueueCell[], slotsFitting: number): number {
  const last = Math.max(0, cells.length - slotsFitting);
  const working = cells.findIndex(({ state }) => state === 'works');
  return working < 0 ? last : Math.min(working, last);
}

/** The area of a queue's slots, and its caption. */
export type Beside = { readonly area?: Box; readonly caption?: TextLabel | undefined };

/** Draws a worker's messages as cells. The captions replace them if several rows do not fit. */
export function drawQueuesBeside(
  group: Group,
  queues: readonly Queue[],
  mark: NodeMark,
  room: Room,
  labels: DisplayNames,
): Beside[] {
  const { box, spec } = mark;
  const isRoomy = box.halfWidth > 12 && room.wide - box.halfWidth > 2.5 * PLACE;
  const isCrowded = queues.length > 1 && queues.length * ROW > room.high && queues.every(({ says }) => says);
  const pitch = isCrowded ? LINE : room.isCrossed ? ROW + 2 * LINE : ROW;
  // Where room is short, two small slots with numbers are more useful than two without.
  const hasSmallSlots =
    queues.every(({ cells }) => cells.every(({ text }) => text.length <= 2)) &&
    room.wide - box.halfWidth >= NEAR + 2 * (SMALL_PLACE + GAP);
  const [width, height] = isRoomy ? [PLACE, 22] : hasSmallSlots ? [SMALL_PLACE, 18] : [PLAIN, 14];
  const start = box.halfWidth + (isRoomy ? 16 : hasSmallSlots ? NEAR : 12);
  // Leave room beside the cells for the ellipsis of hidden messages.
  const slotsFitting = Math.min(
    FREE_MAX,
    Math.floor((room.wide - start - (width === SMALL_PLACE ? 0 : DOTS)) / (width + GAP)),
  );
  if (slotsFitting < 1) return [];
  const areaOf = (y: number, length: number, half: number): Box =>
    boxBetween(box.x + start, box.y + y - half, box.x + start + length, box.y + y + half);
  const labelOf = (y: number, text: string): TextLabel => {
    const size = measureLine(text, SMALL);
    // Below its slots, a caption may slide towards its node and a little down.
    const lefts = isCrowded ? [start - 2] : [start - 2, 0, -box.halfWidth];
    const rows = isCrowded ? [y] : [y, y + WORD];
    const places = () => rows.flatMap((dy) => lefts.map((dx) => ({ x: box.x + dx + size.halfWidth, y: box.y + dy })));
    return { id: `queue ${spec.id} ${y}`, priority: 'status', text, forms: [{ ...size, places }] };
  };
  // Text lines that reach the next node's would be read as that node's.
  if (isCrowded && queues.length * LINE + WORD > room.high) {
    const names = queues.map(({ name }) => name);
    const fits = 2 * measureLine(names.join(' '), SMALL).halfWidth <= room.wide - start;
    return [{ caption: labelOf(0, fits ? names.join(' ') : `${names[0]} +${names.length - 1}`) }];
  }
  const belowLink = room.isCrossed && queues.length === 1 ? height : 0;
  return queues.map((queue, at) => {
    const { says } = queue;
    const y = belowLink + (at - (queues.length - 1) / 2) * pitch - (says && !isCrowded ? 6 : 0);
    const caption =
      says && isRoomy
        ? labelOf(isCrowded ? y : y + 22, translate(runtimeKey(says.key), says.args ?? {}, labels))
        : undefined;
    if (isCrowded) return { caption };
    drawPlaces(group.append('g').attr('transform', `translate(${start} ${y})`), queue, slotsFitting, width, height);
    const slots = Math.min(slotsFitting, Math.max(queue.length, queue.cells.length, queue.room ?? 0));
    // Small slots have their ellipsis below them.
    const below = width === SMALL_PLACE ? 4 : 0;
    return { caption, area: areaOf(y + below, slots * (width + GAP) + DOTS, height / 2 + below) };
  });
}

/** The ellipsis goes on the side where cells are omitted, or below small slots, which have no room beside them. */
function drawPlaces(
  row: Group,
  { cells, room = 0, length }: Queue,
  slotsFitting: number,
  width: number,
  height: number,
): void {
  const first = firstVisibleCell(cells, slotsFitting);
  const shown = cells.slice(first, first + slotsFitting);
  const places = Math.max(shown.length, Math.min(slotsFitting, room));
  const isSmall = width === SMALL_PLACE;
  const left = first > 0 && !isSmall ? DOTS : 0;
  for (let place = 0; place < places; place += 1) {
    drawCell(row, shown[place] ?? { text: '', state: 'free' }, {
      x: left + place * (width + GAP),
      y: -height / 2,
      width,
      height,
    });
  }
  if (length <= shown.length && room <= places) return;
  const end = first > 0 ? 0 : (isSmall ? places - 1 : places) * (width + GAP);
  const start = isSmall ? `${end + 4} ${height / 2 + 5}` : `${end} 0`;
  addPath(row, 'more', `M${start}h.01m5 0h.01m5 0h.01`);
}
