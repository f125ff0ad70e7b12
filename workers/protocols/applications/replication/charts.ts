/**
 * Charts: read and write latency, log lengths, and all logs side by side, with the entries that a former primary
 * discarded struck through in place.
 */
import type { Note, Notes } from '../../../core/model/note.ts';
import type { ChartFold, LogCell, LogRow } from '../../../core/model/presentation/chart.ts';
import { lookUp } from '../../../core/util/names.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart, deletedCells } from '../../shared/charts/readings.ts';
import { configOf } from '../../shared/folds/access.ts';
import { notesIn, notesOf, eachNote } from '../../shared/folds/notes.ts';
import { slice } from '../../shared/layers/database-log.ts';
import { replication } from './protocol.ts';
import type { ServerState } from './state.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import { serverAt } from './checks.ts';
import { maxBy } from '../../../core/util/list.ts';

const SHOWN = 18;

type Deleted = { readonly [node: NodeId]: readonly LogCell[] };

function rowOf(
  node: NodeId,
  { role, log, applied }: ServerState,
  newest: ServerState | undefined,
  last: number,
  deleted: readonly LogCell[],
): LogRow {
  const first = Math.max(1, last - SHOWN + 1);
  const known = newest?.received.find((each) => each.node === node)?.length;
  return {
    node,
    leads: role === 'primary',
    entries: slice(log, first - 1, SHOWN).map(({ timeline, client, number }, at) => ({
      index: first + at,
      term: timeline,
      text: `${client} ${number}`,
    })),
    lastIndex: log.length,
    committed: applied,
    next: known === undefined ? null : known + 1,
    match: known ?? null,
    deleted: log.length < (deleted.at(-1)?.index ?? 0) ? deleted : [],
  };
}

/** `slowest` is in ms. */
type Answers = { readonly curves: readonly Curve[]; readonly count: number; readonly slowest: number };

const noAnswers: Answers = { curves: [], count: 0, slowest: 0 };

function withAnswer(
  { curves, count, slowest }: Answers,
  { node, took }: Notes['replication.done' | 'replication.stale' | 'replication.fresh'],
  { time }: TapeEvent,
): Answers {
  return {
    curves: withPoint(curves, node, [time, Math.round(took * MILLISECOND)]),
    count: count + 1,
    slowest: Math.max(slowest, took),
  };
}

type Reads = Answers & { readonly stale: number };

/** A replica that answers at once may be stale; one that waits for the client's write takes longer. */
export const readChart: ChartFold<Reads> = {
  on: ['replication.fresh', 'replication.stale'],
  initial: { ...noAnswers, stale: 0 },
  step(value, event) {
    const reads = notesOf(event, ['replication.stale', 'replication.fresh']);
    const answers = reads.reduce<Answers>((all, args) => withAnswer(all, args, event), value);
    return { ...answers, stale: value.stale + notesOf(event, 'replication.stale').length };
  },
  read({ curves, count, slowest, stale }) {
    const findings = [
      { key: 'replication.chart.stale', args: { stale, reads: count } },
      { key: 'replication.chart.slowest-read', args: { slowest } },
    ];
    if (count === 0) return noCharts;
    return lineChart('reads', 'replication.chart.reads', 'time', curves, { findings });
  },
};

export const writeChart: ChartFold<Answers> = {
  on: ['replication.done'],
  initial: noAnswers,
  step: eachNote('replication.done', withAnswer),
  read({ curves, count, slowest }) {
    const findings = [{ key: 'replication.chart.slowest', args: { count, slowest } }];
    if (count === 0) return noCharts;
    return lineChart('confirmation', 'replication.chart.confirmation', 'time', curves, { findings });
  },
};

const lengthNotes = ['replication.write', 'replication.receive', 'replication.rewind'] as const;

function lengthAfter({ key, args }: Note<(typeof lengthNotes)[number]>): number {
  if (key === 'replication.rewind') return args.first - 1;
  return key === 'replication.write' ? args.index : args.last;
}

type Lengths = { readonly curves: readonly Curve[]; readonly discarded: number };

/** An isolated primary's log grows past its replicas' logs, and shrinks when it discards the unreplicated entries. */
export const lengthChart: ChartFold<Lengths> = {
  on: lengthNotes,
  initial: { curves: [], discarded: 0 },
  step(value, event) {
    let { curves, discarded } = value;
    for (const note of notesIn(event, lengthNotes)) {
      curves = withPoint(curves, note.args.node, [event.time, lengthAfter(note)]);
      if (note.key === 'replication.rewind') discarded += note.args.count;
    }
    return { curves, discarded };
  },
  read({ curves, discarded }, _time, worldView) {
    const config = configOf(replication, worldView, curves[0]?.name ?? '');
    // The chart is about failovers, which need a monitor; where clients read, the chart of reads matters more.
    if (!config || config.monitor === '' || config.readFrom !== 'none') return noCharts;
    const findings = [{ key: 'replication.chart.discarded', args: { discarded } }];
    return lineChart('lengths', 'replication.chart.lengths', 'count', curves, { findings });
  },
};

export const logChart: ChartFold<Deleted> = {
  part: 'logs',
  on: ['replication.rewind'],
  initial: {},
  step: eachNote('replication.rewind', (all, { node, first, gone }) => ({ ...all, [node]: deletedCells(first, gone) })),
  read(value, _time, worldView) {
    const servers = worldView.nodes.flatMap((node) => {
      const state = serverAt(worldView, node);
      return state ? [{ node, state }] : [];
    });
    const last = Math.max(0, ...servers.map(({ state }) => state.log.length));
    const primaries = servers.filter(({ state }) => state.role === 'primary');
    const newest = maxBy(primaries, ({ state }) => state.timeline)?.state;
    return { logs: servers.map(({ node, state }) => rowOf(node, state, newest, last, lookUp(value, node) ?? [])) };
  },
};
