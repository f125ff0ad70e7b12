/** The rows of a sequence diagram: messages in the order of their arrival, and what becomes of the nodes between them. */
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { EventChunk } from '../../../workers/service/contract.ts';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { messageLabel } from '../../base/i18n/message-names.ts';
import { translate, translateOr } from '../../base/i18n/text.ts';
import {
  appearanceOf,
  glyphOf,
  isAlgorithm,
  termNameOf,
  termOf,
  type LayerView,
} from '../../base/protocols/appearance.ts';
import { indexOf } from '../../run/frames/frame.ts';
import { isPacketShown } from '../../run/frames/hidden.ts';
import { pieceOf } from '../spacetime/model/piece.ts';

/** A message, or without `packet` a node's new state. `sent` and `ended` are events. */
export type Item = {
  readonly packet?: string;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly label: string;
  readonly look: string;
  readonly sent: number;
  readonly ended: number;
  readonly time: Nanoseconds;
  readonly isLost?: boolean;
};

/** `isAfterGap`: rows are left out before this one. */
export type SequenceRow = { readonly items: readonly Item[]; readonly isAfterGap: boolean };

/** A node's role with its term, or else the variables that an algorithm shows. */
function describeState(state: LayerView): string {
  const { role, table = [] } = state.view;
  const term = termOf(state);
  const values = isAlgorithm(state.process) && !role ? table : [];
  return [
    role && translateOr(`role.${role}`, role),
    role && term && translate(runtimeKey(termNameOf(state)), { term }),
    ...values.map(({ heading, value }) =>
      heading === '' ? value : `${translateOr(`word.${heading}`, heading)}: ${value}`,
    ),
  ]
    .filter(Boolean)
    .join(', ');
}

function listStates({ opening, events }: EventChunk): Item[] {
  const latest = new Map(
    opening.nodes.flatMap(({ spec, processes }) =>
      processes.map((each) => [`${each.process} ${spec.id}`, describeState(each)]),
    ),
  );
  return events.flatMap(({ node, process, view, effects, event, time, input }) => {
    const itemOf = (at: NodeId, label: string, look: string): Item => ({
      from: at,
      to: at,
      sent: event,
      ended: event,
      time,
      label,
      look,
    });
    const fault = effects.find((effect) => effect.kind === 'node');
    if (fault) return itemOf(fault.node, translate(fault.up ? 'stage-view.up' : 'stage-view.down'), 'byhand');
    const pause = effects.find((effect) => effect.kind === 'paused');
    if (pause) return itemOf(pause.node, translate(`stage-view.${pause.paused ? 'paused' : 'resumed'}`), 'byhand');
    if (node === null || process === null || !view) return [];
    const [label, before] = [describeState({ process, view }), latest.get(`${process} ${node}`)];
    if (label !== '') latest.set(`${process} ${node}`, label);
    return label === '' || label === before || input.kind === 'start' ? [] : itemOf(node, label, 'k-slate');
  });
}

export function listItems(chunk: EventChunk, hidden?: readonly string[]): Item[] {
  const piece = pieceOf(chunk, chunk.events.length);
  const packets = new Map(indexOf(chunk).flights.spans.map(({ packet }) => [packet.packet, packet]));
  const states = listStates(chunk);
  const faults = states.filter(({ look }) => look === 'byhand');
  const messages = [...piece.arrows, ...piece.open].flatMap((arrow) => {
    const { packet, from, to, sent, ended, endedAt, lost, held } = arrow;
    const carried = packets.get(packet);
    if (!carried || !isPacketShown(carried, hidden)) return [];
    const { message, process } = appearanceOf(carried.process)?.holds?.(carried.message) ?? carried;
    const { hue } = glyphOf(message, process);
    const name = messageLabel(message, process);
    // A row stands where its message ends, so an old message would seem new, and a dead node would seem to send.
    const outlivesSender = faults.some((fault) => fault.from === from && sent < fault.sent && fault.sent < ended);
    const remark = outlivesSender ? 'sent-earlier' : held && 'held';
    const label = remark ? translate(`stage-view.${remark}`, { label: name }) : name;
    const look = `k-${hue}`;
    return { packet, from, to, sent, ended, label, look, time: endedAt, isLost: lost !== null };
  });
  return [...messages, ...states].sort((a, b) => a.ended - b.ended || a.sent - b.sent);
}

/** The items up to an event. Messages still in flight stand in the order of their sending, whatever becomes of them. */
export function itemsUpTo(items: readonly Item[], event: number): Item[] {
  const flying = items.filter(({ sent, ended }) => sent <= event && ended > event);
  flying.sort((a, b) => a.sent - b.sent || a.packet!.localeCompare(b.packet!, 'en', { numeric: true }));
  return [...items.filter(({ ended }) => ended <= event), ...flying];
}

export const isRepeat = (a: Item, b: Item): boolean => a.from === b.from && a.to === b.to && a.isLost === b.isLost;

/** Like items share a row: a broadcast, the answers to it, a burst, or the same state at several nodes. */
function fitsRow(row: readonly Item[], item: Item): boolean {
  if (row[0]!.label !== item.label || !row[0]!.packet !== !item.packet) return false;
  if (!item.packet) return row.every(({ from, look }) => from !== item.from && look !== 'byhand');
  const fansOut = row.every(({ sent, to }) => sent === item.sent && to !== item.to);
  const fansIn = row.every(({ from, to }) => to === item.to && from !== item.from);
  return item.sent < row[0]!.ended && (fansOut || fansIn || row.every((each) => isRepeat(each, item)));
}

/** The items of a row that share a label. A state's label covers only the lifelines of nodes in that state. */
export function splitRow(row: readonly Item[], nodes: readonly NodeId[]): (readonly Item[])[] {
  if (row[0]!.packet) return [row];
  const parts: Item[][] = [[]];
  for (const node of nodes) {
    const item = row.find(({ from }) => from === node);
    if (item) parts.at(-1)!.push(item);
    else parts.push([]);
  }
  return parts.filter(({ length }) => length > 0);
}

/** The number of rows by which an item may move up to its like. */
const MOVE_MAX = 8;

function groupItems(items: readonly Item[]): Item[][] {
  const rows: Item[][] = [];
  for (const item of items) {
    // An item may move up to the last row that touches its receiver or leads to its sending: no cause is overtaken.
    const touches = ({ from, to, ended }: Item): boolean =>
      from === item.to || to === item.to || (to === item.from && ended <= item.sent);
    // A state that moved up would seem to begin at that row's time.
    const recent = rows.slice(item.packet ? -MOVE_MAX : -1);
    const barrier = recent.findLastIndex((each) => each.some(touches));
    const row = recent.find((each, at) => at >= barrier && fitsRow(each, item));
    if (row) row.push(item);
    else rows.push([item]);
  }
  return rows;
}

/** A message that takes the same way more often is routine, like a heartbeat. */
const RARE_MAX = 3;

/**
 * At most `room` rows, the newest. Of a story that does not fit, the rows that it tells come first, and routine is left
 * out.
 */
export function chooseRows(items: readonly Item[], room: number, isInSteps?: (item: Item) => boolean): SequenceRow[] {
  const rows = groupItems(items);
  const keyOf = ({ from, to, label }: Item): string => `${from} ${to} ${label}`;
  const counts = new Map<string, number>();
  for (const key of items.map(keyOf)) counts.set(key, (counts.get(key) ?? 0) + 1);
  const rankOf = (row: readonly Item[]): number => {
    if (!isInSteps || rows.length <= room || row.some((item) => isInSteps(item) || item.look === 'byhand')) return 2;
    return Number(row.some((item) => counts.get(keyOf(item))! <= RARE_MAX));
  };
  const ranked = rows
    .map((row, at) => ({ at, rank: rankOf(row) }))
    .filter(({ at, rank }) => rank > 0 || at === rows.length - 1);
  const best = ranked.sort((a, b) => b.rank - a.rank || b.at - a.at).slice(0, room);
  const kept = best.map(({ at }) => at).sort((a, b) => a - b);
  return kept.map((at, place) => ({ items: rows[at]!, isAfterGap: at > (kept[place - 1] ?? -1) + 1 }));
}

/** The newest rows that fit `room` lines, each part on its own line. On a row's first line, `begins` is that row. */
export function chooseLines(
  items: readonly Item[],
  nodes: readonly NodeId[],
  room: number,
  isInSteps?: (item: Item) => boolean,
) {
  for (let count = room; ; count--) {
    const lines = chooseRows(items, count, isInSteps).flatMap((whole) =>
      splitRow(whole.items, nodes).map((row, at) => ({ row, begins: at === 0 ? whole : null })),
    );
    if (lines.length <= room || count === 1) return lines;
  }
}

/** At most `room` nodes, in their usual order. Those of the current step are the last to be left out. */
export function chooseLifelines(usual: readonly NodeId[], ofStep: readonly NodeId[], room: number): NodeId[] {
  const kept = [...new Set([...ofStep, ...usual])].slice(0, room);
  return [...new Set([...usual, ...ofStep])].filter((node) => kept.includes(node));
}
