/** The activity of senders and receivers over time: waiting, working, and lost messages. */
import { isNote, type Note } from '../../../../core/model/note.ts';
import type { ActivityRow, ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import { appended } from '../../../../core/util/list.ts';
import { joinNames, splitNames } from '../../../../core/util/names.ts';
import { emptyTable, tableGet, tableKeys, tableSet, type Table } from '../../../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { TextRef } from '../../../../core/model/presentation/view.ts';
import { downedBy, stateOf } from '../../../shared/folds/access.ts';
import { patterns } from '../protocol.ts';
import { bandsOf, ladderAfter, type Ladder } from './ladder.ts';
import { commonConfig } from './sums.ts';

type Span = ActivityRow['spans'][number];
type Mark = ActivityRow['marks'][number];

type Doings = {
  readonly spans: readonly Span[];
  readonly marks: readonly Mark[];
  readonly points: readonly (readonly [time: Nanoseconds, value: number])[];
  readonly room: number;
  readonly sent: number;
  readonly firstSentAt: Nanoseconds;
  readonly lastSentAt: Nanoseconds;
  readonly lost: number;
  /** The node's total working time, which identifies the busiest receiver. */
  readonly worked: Nanoseconds;
};

const nothing: Doings = {
  spans: [],
  marks: [],
  points: [],
  room: 0,
  sent: 0,
  firstSentAt: 0,
  lastSentAt: 0,
  lost: 0,
  worked: 0,
};

/** The number of newest items kept per list; fewer in a large network, where all nodes have lists and few are shown. */
const [KEPT, KEPT_LEAST, KEPT_BY_ALL] = [200, 24, 4000];

/** A copy that one event changes. Written out, because spreading is slow and this is done for every event. */
type Draft = { -readonly [Field in keyof Doings]: Doings[Field] };

function draftOf({ spans, marks, points, room, sent, firstSentAt, lastSentAt, lost, worked }: Doings): Draft {
  return { spans, marks, points, room, sent, firstSentAt, lastSentAt, lost, worked };
}

function trim(doings: Draft, nodes: number): void {
  const kept = Math.min(KEPT, Math.max(KEPT_LEAST, Math.floor(KEPT_BY_ALL / nodes)));
  if (doings.spans.length > kept) doings.spans = doings.spans.slice(-kept);
  if (doings.marks.length > kept) doings.marks = doings.marks.slice(-kept);
  if (doings.points.length > kept) doings.points = doings.points.slice(-kept);
}

/** Ends the node's open span. */
function stop(doings: Draft, time: Nanoseconds): void {
  const last = doings.spans.at(-1);
  if (!last || last.until !== null) return;
  doings.spans = doings.spans.toSpliced(-1, 1, {
    kind: last.kind,
    from: last.from,
    until: time,
    text: last.text,
  });
  if (last.kind === 'works') doings.worked += time - last.from;
}

function begin(doings: Draft, kind: Span['kind'], time: Nanoseconds, text: string): void {
  stop(doings, time);
  doings.spans = appended(doings.spans, { kind, from: time, until: null, text });
}

function send(doings: Draft, time: Nanoseconds, text: string, waits: boolean): void {
  // A node that replies while it works goes on working.
  if (waits) begin(doings, 'waits', time, text);
  else if (doings.spans.at(-1)?.kind === 'waits') stop(doings, time);
  if (doings.sent++ === 0) doings.firstSentAt = time;
  doings.lastSentAt = time;
  doings.marks = appended(doings.marks, { kind: 'sends', at: time, text });
}

function lose(doings: Draft, time: Nanoseconds, text: string): void {
  doings.lost++;
  doings.marks = appended(doings.marks, { kind: 'lost', at: time, text });
}

function countWaiting(
  doings: Draft,
  time: Nanoseconds,
  { waiting: value, room }: { readonly waiting: number; readonly room?: number },
): void {
  doings.room = room ?? doings.room;
  if (doings.points.at(-1)?.[1] !== value) doings.points = appended(doings.points, [time, value]);
}

/** Applies a note to the record of the node that wrote it. @returns whether the note concerns the chart */
function hear(doings: Draft, { key, args }: Note, time: Nanoseconds): boolean {
  switch (key) {
    case 'patterns.reply':
    case 'patterns.send':
      send(doings, time, args.message, args.waits === true);
      return true;
    case 'patterns.hold':
    case 'patterns.blocked':
      if (doings.spans.at(-1)?.until !== null) begin(doings, 'waits', time, '');
      return true;
    case 'patterns.answered':
    case 'patterns.handled':
      stop(doings, time);
      return true;
    case 'patterns.lost':
      stop(doings, time);
      lose(doings, time, args.message);
      return true;
    case 'patterns.handle':
    case 'patterns.next':
      begin(doings, 'works', time, joinNames([args.origin, args.message]));
      countWaiting(doings, time, args);
      return true;
    case 'patterns.wait':
      countWaiting(doings, time, args);
      return true;
    case 'patterns.full':
      countWaiting(doings, time, args);
      lose(doings, time, args.message);
      return true;
    default:
      return false;
  }
}

/** The nodes that go down or start at this event: their open spans end, and their queues are gone. */
function fallen(event: TapeEvent): readonly NodeId[] {
  const { input, node } = event;
  if (input.kind === 'start') return node === null ? [] : [node];
  return downedBy(event);
}

/** The maximum numbers of senders and of other nodes shown. With more other nodes, only the busiest is shown. */
const [SENDERS_MAX, OTHERS_MAX] = [2, 2];

function workedBy({ worked, spans }: Doings, time: Nanoseconds): Nanoseconds {
  const last = spans.at(-1);
  return worked + (last?.kind === 'works' && last.until === null ? time - last.from : 0);
}

/** @param held how many messages wait for their turn in the order, outside the queue */
function saysOf(
  { sent: messages, firstSentAt, lastSentAt, lost: missed, points }: Doings,
  held: number,
): readonly TextRef[] {
  if (messages === 0) {
    return [
      { key: 'patterns.activity.waiting', args: { messages: points.at(-1)?.[1] ?? 0 } },
      ...(held > 0 ? [{ key: 'patterns.activity.held-back', args: { messages: held } }] : []),
      ...(missed > 0 ? [{ key: 'patterns.activity.missing', args: { messages: missed } }] : []),
    ];
  }
  const sent = { key: 'patterns.activity.sent', args: { messages } };
  if (messages === 1) return [sent];
  const interval = (lastSentAt - firstSentAt) / (messages - 1) / MILLISECOND;
  return [sent, { key: 'patterns.activity.every', args: { time: Math.round(interval * 10) / 10 } }];
}

/** @param named whether messages of several senders have to be told apart */
function rowOf(node: NodeId, doings: Doings, named: boolean, worldView: WorldView): ActivityRow {
  const { spans, marks, points, room } = doings;
  const firstPart = named ? 0 : 1;
  const textOf = ({ kind, text }: Span): string =>
    kind === 'works' ? splitNames(text).slice(firstPart).join(' ') : text;
  return {
    node,
    spans: spans.map((span) => ({ ...span, text: textOf(span) })),
    marks,
    line: points.some(([, value]) => value > 0) ? { points, room } : null,
    says: saysOf(doings, stateOf(patterns, worldView, node)?.held.size ?? 0),
  };
}

function allAfter(before: Table<Doings>, event: TapeEvent): Table<Doings> {
  let all = before;
  for (const node of fallen(event)) {
    const doings = tableGet(all, node);
    if (!doings) continue;
    const stopped = draftOf(doings);
    stop(stopped, event.time);
    if (stopped.points.length > 0) countWaiting(stopped, event.time, { waiting: 0 });
    all = tableSet(all, node, stopped);
  }
  if (event.process !== 'patterns' || event.node === null) return all;
  const doings = draftOf(tableGet(all, event.node) ?? nothing);
  let heard = false;
  for (const effect of event.effects) {
    if (isNote(effect) && hear(doings, effect, event.time)) heard = true;
  }
  if (!heard) return all;
  trim(doings, all.size + 1);
  return tableSet(all, event.node, doings);
}

/** Senders and receivers have their rows before they do anything, so that no row moves. */
function rowsOf(all: Table<Doings>, time: Nanoseconds, worldView: WorldView): readonly ActivityRow[] {
  const { senders: named = [], receivers = [] } = commonConfig(worldView) ?? {};
  const nodes = [...new Set([...named, ...receivers, ...tableKeys(all)])].map((node) => ({
    node,
    doings: tableGet(all, node) ?? nothing,
  }));
  const sends = ({ node, doings }: (typeof nodes)[number]): boolean => doings.sent > 0 || named.includes(node);
  const senders = nodes.filter(sends);
  const others = nodes.filter((one) => !sends(one) && (one.doings.spans.length > 0 || receivers.includes(one.node)));
  const busiest = others.toSorted((a, b) => workedBy(b.doings, time) - workedBy(a.doings, time)).slice(0, 1);
  return [...senders.slice(0, SENDERS_MAX), ...(others.length > OTHERS_MAX ? busiest : others)].map(
    ({ node, doings }) => rowOf(node, doings, senders.length > 1, worldView),
  );
}

type Value = { readonly all: Table<Doings>; readonly ladder: Ladder };

export const patternsActivity: ChartFold<Value> = {
  name: 'patterns.activity',
  activity: true,
  on: ['start', 'receive', 'timer', 'request', 'told', 'drop', 'intervention'],
  initial: { all: emptyTable<Doings>(), ladder: [] },
  step(before, event) {
    const all = allAfter(before.all, event);
    const ladder = all.size > 2 ? before.ladder : ladderAfter(before.ladder, event);
    return all === before.all && ladder === before.ladder ? before : { all, ladder };
  },
  read({ all, ladder }, time, worldView) {
    const rows = rowsOf(all, time, worldView);
    const [top, bottom] = rows;
    const isPair = top && bottom && worldView.nodes.length === 2;
    return {
      activity: isPair ? [{ ...top, ladder: bandsOf(ladder, top.node) }, bottom] : rows,
    };
  },
};
