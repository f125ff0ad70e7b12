/** The activity of senders and receivers over time: waiting, working, and lost messages. */
import { isNote, type Note } from '../../../../core/model/note.ts';
import type { ActivityRow, ChartFold } from '../../../../core/model/presentation/chart.ts';
import type { Crossing } from '../../../../core/model/presentation/diagram.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import { joinNames, splitNames } from '../../../../core/util/names.ts';
import { emptyTable, tableGet, tableKeys, tableMap, tableSet, type Table } from '../../../../core/util/table.ts';
import { MILLISECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { TextRef } from '../../../../core/model/presentation/process-view.ts';
import { downedBy, stateOf } from '../../../shared/folds/access.ts';
import { patterns } from '../protocol.ts';
import { bandsOf, extendLadder } from './ladder.ts';
import { commonConfig } from './sums.ts';

type Span = ActivityRow['spans'][number];
type Mark = ActivityRow['marks'][number];

type NodeActivity = {
  spans: Span[];
  marks: Mark[];
  points: (readonly [time: Nanoseconds, value: number])[];
  room: number;
  sent: number;
  firstSentAt: Nanoseconds;
  lastSentAt: Nanoseconds;
  lost: number;
  /** The node's total working time, which identifies the busiest receiver. */
  worked: Nanoseconds;
};

type Value = { all: Table<NodeActivity>; ladder: Crossing[] };

const noActivity = (): NodeActivity => ({
  spans: [],
  marks: [],
  points: [],
  room: 0,
  sent: 0,
  firstSentAt: 0,
  lastSentAt: 0,
  lost: 0,
  worked: 0,
});

/** The number of newest items kept per list; fewer in a large network, where all nodes have lists and few are shown. */
const [KEPT, KEPT_LEAST, KEPT_BY_ALL] = [200, 24, 4000];

function copyActivity(activity: NodeActivity): NodeActivity {
  return { ...activity, spans: [...activity.spans], marks: [...activity.marks], points: [...activity.points] };
}

function trim({ spans, marks, points }: NodeActivity, nodes: number): void {
  const kept = Math.min(KEPT, Math.max(KEPT_LEAST, Math.floor(KEPT_BY_ALL / nodes)));
  for (const list of [spans, marks, points]) while (list.length > kept) list.shift();
}

/** Ends the node's open span. */
function stop(activity: NodeActivity, time: Nanoseconds): void {
  const last = activity.spans.at(-1);
  if (!last || last.until !== null) return;
  activity.spans[activity.spans.length - 1] = { kind: last.kind, from: last.from, until: time, text: last.text };
  if (last.kind === 'works') activity.worked += time - last.from;
}

function begin(activity: NodeActivity, kind: Span['kind'], time: Nanoseconds, text: string): void {
  stop(activity, time);
  activity.spans.push({ kind, from: time, until: null, text });
}

function send(activity: NodeActivity, time: Nanoseconds, text: string, waits: boolean): void {
  // A node that replies while it works goes on working.
  if (waits) begin(activity, 'waits', time, text);
  else if (activity.spans.at(-1)?.kind === 'waits') stop(activity, time);
  if (activity.sent++ === 0) activity.firstSentAt = time;
  activity.lastSentAt = time;
  activity.marks.push({ kind: 'sends', at: time, text });
}

function lose(activity: NodeActivity, time: Nanoseconds, text: string): void {
  activity.lost++;
  activity.marks.push({ kind: 'lost', at: time, text });
}

function countWaiting(
  activity: NodeActivity,
  time: Nanoseconds,
  { waiting: value, room }: { readonly waiting: number; readonly room?: number },
): void {
  activity.room = room ?? activity.room;
  if (activity.points.at(-1)?.[1] !== value) activity.points.push([time, value]);
}

/** Applies a note to the record of the node that wrote it. @returns whether the note concerns the chart */
function hear(activity: NodeActivity, { key, args }: Note, time: Nanoseconds): boolean {
  switch (key) {
    case 'patterns.reply':
    case 'patterns.send':
      send(activity, time, args.message, args.waits === true);
      return true;
    case 'patterns.hold':
    case 'patterns.blocked':
      if (activity.spans.at(-1)?.until !== null) begin(activity, 'waits', time, '');
      return true;
    case 'patterns.answered':
    case 'patterns.handled':
      stop(activity, time);
      return true;
    case 'patterns.lost':
      stop(activity, time);
      lose(activity, time, args.message);
      return true;
    case 'patterns.handle':
    case 'patterns.next':
      begin(activity, 'works', time, joinNames([args.origin, args.message]));
      countWaiting(activity, time, args);
      return true;
    case 'patterns.wait':
      countWaiting(activity, time, args);
      return true;
    case 'patterns.full':
      countWaiting(activity, time, args);
      lose(activity, time, args.message);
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

function workedBy({ worked, spans }: NodeActivity, time: Nanoseconds): Nanoseconds {
  const last = spans.at(-1);
  return worked + (last?.kind === 'works' && last.until === null ? time - last.from : 0);
}

/** @param held how many messages wait for their turn in the order, outside the queue */
function saysOf(
  { sent: messages, firstSentAt, lastSentAt, lost: missed, points }: NodeActivity,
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
function rowOf(node: NodeId, activity: NodeActivity, named: boolean, worldView: WorldView): ActivityRow {
  const { spans, marks, points, room } = activity;
  const firstPart = named ? 0 : 1;
  const textOf = ({ kind, text }: Span): string =>
    kind === 'works' ? splitNames(text).slice(firstPart).join(' ') : text;
  return {
    node,
    spans: spans.map((span) => ({ ...span, text: textOf(span) })),
    marks,
    line: points.some(([, value]) => value > 0) ? { points, room } : null,
    says: saysOf(activity, stateOf(patterns, worldView, node)?.held.size ?? 0),
  };
}

function recordActivity(value: Value, event: TapeEvent): void {
  for (const node of fallen(event)) {
    const activity = tableGet(value.all, node);
    if (!activity) continue;
    stop(activity, event.time);
    if (activity.points.length > 0) countWaiting(activity, event.time, { waiting: 0 });
  }
  if (event.process !== 'patterns' || event.node === null) return;
  const known = tableGet(value.all, event.node);
  const activity = known ?? noActivity();
  let heard = false;
  for (const effect of event.effects) {
    if (isNote(effect) && hear(activity, effect, event.time)) heard = true;
  }
  if (!heard) return;
  trim(activity, value.all.size + 1);
  if (!known) value.all = tableSet(value.all, event.node, activity);
}

/** Senders and receivers have their rows before they do anything, so that no row moves. */
function rowsOf(all: Table<NodeActivity>, time: Nanoseconds, worldView: WorldView): readonly ActivityRow[] {
  const { senders: configuredSenders = [], receivers = [] } = commonConfig(worldView) ?? {};
  const nodes = [...new Set([...configuredSenders, ...receivers, ...tableKeys(all)])].map((node) => ({
    node,
    activity: tableGet(all, node) ?? noActivity(),
  }));
  const sends = ({ node, activity }: (typeof nodes)[number]): boolean =>
    activity.sent > 0 || configuredSenders.includes(node);
  const senders = nodes.filter(sends);
  const others = nodes.filter((one) => !sends(one) && (one.activity.spans.length > 0 || receivers.includes(one.node)));
  const busiest = others.toSorted((a, b) => workedBy(b.activity, time) - workedBy(a.activity, time)).slice(0, 1);
  return [...senders.slice(0, SENDERS_MAX), ...(others.length > OTHERS_MAX ? busiest : others)].map(
    ({ node, activity }) => rowOf(node, activity, senders.length > 1, worldView),
  );
}

export const patternsActivity: ChartFold<Value> = {
  part: 'activity',
  on: ['start', 'receive', 'timer', 'request', 'told', 'drop', 'intervention'],
  initial: { all: emptyTable<NodeActivity>(), ladder: [] },
  copy: ({ all, ladder }) => ({ all: tableMap(all, copyActivity), ladder: [...ladder] }),
  step(value, event) {
    recordActivity(value, event);
    if (value.all.size <= 2) extendLadder(value.ladder, event);
    return value;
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
