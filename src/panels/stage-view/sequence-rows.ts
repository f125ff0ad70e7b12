/** The rows of a sequence diagram: messages in the order of their arrival, and what becomes of the nodes between them. */
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { EventChunk } from '../../../workers/service/contract.ts';
import { plainNameOf } from '../../base/i18n/message-names.ts';
import { translate, translateOr } from '../../base/i18n/text.ts';
import { glyphOf } from '../../base/protocols/appearance.ts';
import { indexOf } from '../../run/frames/frame.ts';
import { isPacketShown } from '../../run/frames/hidden.ts';
import { pieceOf, type DiagramPiece } from '../spacetime/model/piece.ts';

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

/** `omitted`: the number of messages that are left out before the row. */
export type SequenceRow = { readonly items: readonly Item[]; readonly omitted: number };

function listStates({ lives, lifeChanges }: DiagramPiece): Item[] {
  const latest = new Map(lives);
  return lifeChanges.flatMap(({ node, life, event, time }) => {
    const before = latest.get(node);
    if (!life) return [];
    latest.set(node, life);
    const place = { from: node, to: node, sent: event, ended: event, time };
    if (before && life.up !== before.up) {
      return { ...place, look: 'byhand', label: translate(life.up ? 'view.up' : 'view.down') };
    }
    if (time === 0 || life.role === null || life.role === before?.role) return [];
    return { ...place, look: 'k-slate', label: translateOr(`role.${life.role}`, life.role) };
  });
}

export function listItems(chunk: EventChunk, hidden?: readonly string[]): Item[] {
  const piece = pieceOf(chunk, chunk.events.length);
  const packets = new Map(indexOf(chunk).flights.spans.map(({ packet }) => [packet.packet, packet]));
  const messages = [...piece.arrows, ...piece.open].flatMap(({ packet, from, to, sent, ended, endedAt, lost }) => {
    const carried = packets.get(packet);
    if (!carried || !isPacketShown(carried, hidden)) return [];
    const { hue } = glyphOf(carried.message, carried.process);
    const label = plainNameOf(carried.message, carried.process);
    const look = `k-${hue}`;
    return { packet, from, to, sent, ended, label, look, time: endedAt, isLost: lost !== null };
  });
  return [...messages, ...listStates(piece)].sort((a, b) => a.ended - b.ended || a.sent - b.sent);
}

/** A broadcast takes one row, and so do like answers to it, and the states of different nodes. */
function fitsRow(row: readonly Item[], item: Item): boolean {
  if (!item.packet) return row.every(({ packet, from, time }) => !packet && from !== item.from && time === item.time);
  const fansOut = row.every(({ sent, to }) => sent === item.sent && to !== item.to);
  const fansIn = row.every(({ from, to, ended }) => to === item.to && from !== item.from && item.sent < ended);
  return row[0]!.label === item.label && (fansOut || fansIn);
}

/** The number of rows by which an item may move up to its like. */
const MOVE_MAX = 8;

function groupItems(items: readonly Item[]): Item[][] {
  const rows: Item[][] = [];
  for (const item of items) {
    // An item may move up to the last row that touches its receiver or leads to its sending: no cause is overtaken.
    const touches = ({ from, to, ended }: Item): boolean =>
      from === item.to || to === item.to || (to === item.from && ended <= item.sent);
    const recent = rows.slice(-MOVE_MAX);
    const barrier = recent.findLastIndex((each) => each.some(touches));
    const row = recent.find((each, at) => at >= barrier && fitsRow(each, item));
    if (row) row.push(item);
    else rows.push([item]);
  }
  return rows;
}

/** At most `room` rows: those of the highest rank, and among equals the newest. */
export function chooseRows(items: readonly Item[], room: number, rankOf: (item: Item) => number): SequenceRow[] {
  const rows = groupItems(items);
  const ranked = rows.map((row, at) => ({ at, rank: Math.max(...row.map(rankOf)) }));
  const best = ranked.sort((a, b) => b.rank - a.rank || b.at - a.at).slice(0, room);
  const kept = best.map(({ at }) => at).sort((a, b) => a - b);
  return kept.map((at, place) => {
    const between = rows.slice((kept[place - 1] ?? at) + 1, at).flat();
    return { items: rows[at]!, omitted: between.filter(({ packet }) => packet).length };
  });
}
