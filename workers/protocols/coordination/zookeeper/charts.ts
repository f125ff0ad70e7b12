/**
 * A timeline of which clients hold the lock, only believe that they do, or wait for it; and below, the writes that the
 * storage accepted from each.
 */
import type { NoteKey, Notes } from '../../../core/model/note.ts';
import type { ActivityRow, ChartFold } from '../../../core/model/presentation/chart.ts';
import type { NoteArgs, TapeEvent } from '../../../core/model/event.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { TextRef } from '../../../core/model/presentation/process-view.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';
import { configOf } from '../../shared/folds/access.ts';
import { keysOfReaders, notesIn, readNote, eachNote, type NoteReaders } from '../../shared/folds/notes.ts';
import { openSpan, withCrashes, withMark, withSpan, type SpanRow, type SpanRows } from '../../shared/charts/spans.ts';
import { beliefsIn } from './beliefs.ts';
import { isExpiry } from './checks.ts';
import { zookeeper } from './protocol.ts';
import type { Config } from './state.ts';

type Locks = {
  readonly rows: SpanRows;
  /** The newest session of each client; once it has timed out, with the note that gives the reason. */
  readonly sessions: readonly NoteArgs[];
  /** The client that released the lock last, and the clients whose watches have fired since. */
  readonly released: { readonly node: NodeId; readonly woken: readonly NodeId[] } | null;
  /** Why the last holder's session expired, until the lock is released again. */
  readonly expired: NoteArgs | null;
};

type Step<Key extends NoteKey> = (locks: Locks, args: Notes[Key], time: Nanoseconds) => Partial<Locks>;

/**
 * A session ends when its expiry is committed, which a leader that is cut off never achieves. The lock is gone then,
 * but a holder that still runs goes on believing that it has the lock.
 */
const expire: Step<'zookeeper.deliver'> = ({ rows, sessions }, args, time) => {
  if (!isExpiry(args)) return {};
  const ended = sessions.find(({ session }) => session === args.session);
  if (!ended) return { released: null };
  const after = { sessions: sessions.filter((each) => each !== ended), released: null };
  const row = rows.find(({ node }) => node === ended['client']);
  const had = row && openSpan(row);
  if (!row || !had) return after;
  if (had.kind !== 'works') return row.isDown ? { ...after, rows: withSpan(rows, row.node, time, null) } : after;
  return { ...after, rows: withSpan(rows, row.node, time, row.isDown ? null : 'held', had.text), expired: ended };
};

/** If all watch the whole queue, a client that joins it wakes the others too, and a release notifies its own author. */
const wake: Step<'zookeeper.told'> = ({ released }, { node }) =>
  !released || released.node === node || released.woken.includes(node)
    ? {}
    : { released: { ...released, woken: [...released.woken, node] } };

const lose: Step<'zookeeper.lock-lost' | 'zookeeper.session-over' | 'zookeeper.close'> = (
  { rows },
  { node },
  time,
) => ({
  rows: rows.some((row) => row.node === node) ? withSpan(rows, node, time, null) : rows,
});

/** The program behind one that leaves the queue is woken, but not by the last release. */
const close: Step<'zookeeper.close'> = (locks, args, time) => ({ ...lose(locks, args, time), released: null });

/** A mere belief ends with a crash. A place in the queue outlasts it, but a restarted program does not know of it. */
function withoutForgotten(rows: SpanRows, { effects, time }: TapeEvent): SpanRows {
  return effects.reduce((before, effect) => {
    const row = effect.kind === 'node' && before.find(({ node }) => node === effect.node);
    return row && (effect.up || openSpan(row)?.kind === 'held') ? withSpan(before, row.node, time, null) : before;
  }, rows);
}

const steps: NoteReaders<Locks, Partial<Locks>, [Nanoseconds]> = {
  'zookeeper.wait': ({ rows }, { node }, time) => ({ rows: withSpan(rows, node, time, 'waits') }),
  'zookeeper.lock': ({ rows }, { node, token }, time) => ({
    rows: withSpan(rows, node, time, 'works', String(token)),
  }),
  'zookeeper.unlock': ({ rows }, { node }, time) => ({
    rows: withSpan(rows, node, time, null),
    released: { node, woken: [] },
    expired: null,
  }),
  'zookeeper.lock-lost': lose,
  'zookeeper.session-over': lose,
  'zookeeper.close': close,
  'zookeeper.session': ({ sessions }, { client, session }) => ({
    sessions: [...sessions.filter((each) => each['client'] !== client), { client, session }],
  }),
  'zookeeper.expired': ({ sessions }, args) => ({
    sessions: sessions.map((each) => (each['session'] === args.session ? args : each)),
  }),
  'zookeeper.deliver': expire,
  'zookeeper.told': wake,
  'zookeeper.store': ({ rows }, { node, form, token }, at) => ({
    rows: withMark(rows, node, { kind: form === 'refused' ? 'lost' : 'sends', at, text: String(token) }),
  }),
};

function saysOf(row: SpanRow, recipe: Config['recipe'] | undefined): readonly TextRef[] {
  const kind = openSpan(row)?.kind;
  if (kind === undefined) return [];
  if (row.isDown) return [{ key: 'zookeeper.says.down' }];
  if (kind !== 'works') return [{ key: `zookeeper.activity.${kind}` }];
  return [{ key: recipe === 'leader' ? 'zookeeper.says.leads' : 'zookeeper.says.has-lock' }];
}

function sumsOf({ released, expired }: Locks): readonly TextRef[] {
  if (expired) return [{ key: 'zookeeper.sum.expired', args: expired }];
  return released && released.woken.length > 0
    ? [{ key: 'zookeeper.sum.woken', args: { ...released, count: released.woken.length } }]
    : [];
}

const lockHistory: Omit<ChartFold<Locks, Config>, 'read'> = {
  concerns: (config) => config.recipe !== 'number',
  on: [...keysOfReaders(steps), 'intervention'],
  initial: { rows: [], sessions: [], released: null, expired: null },
  step(value, event) {
    let locks = value;
    for (const note of notesIn(event)) locks = { ...locks, ...readNote(steps, locks, note, event.time) };
    return { ...locks, rows: withCrashes(withoutForgotten(locks.rows, event), event) };
  },
};

export const lockChart: ChartFold<Locks, Config> = {
  ...lockHistory,
  part: 'activity',
  read(locks, _time, worldView) {
    const config = configOf(zookeeper, worldView, locks.rows[0]?.node ?? '');
    const rows = (config ? [...config.clients, config.storage] : []).flatMap((node) =>
      locks.rows.filter((row) => row.node === node),
    );
    const activity = rows.map((row): ActivityRow => ({
      node: row.node,
      spans: row.spans,
      marks: row.marks,
      line: null,
      says: saysOf(row, config?.recipe),
    }));
    return { activity, sums: sumsOf(locks) };
  },
};

export const lockBeliefs: ChartFold<Locks, Config> = {
  ...lockHistory,
  part: 'warnings',
  read({ rows, expired }, _time, worldView) {
    const config = configOf(zookeeper, worldView, rows[0]?.node ?? '');
    if (!config) return {};
    const believing = rows.filter((row) => ['works', 'held'].includes(openSpan(row)?.kind ?? '') && !row.isDown);
    const warning = config.recipe === 'leader' ? 'zookeeper.two-lead' : 'zookeeper.two-believe';
    return { warnings: believing.length > 1 ? [{ key: warning }] : [], panels: beliefsIn(worldView, config, expired) };
  },
};

export const valueChart: ChartFold<readonly Curve[], Config> = {
  concerns: (config) => config.recipe === 'number',
  on: ['zookeeper.wrote', 'zookeeper.got'],
  initial: [],
  step: eachNote(['zookeeper.wrote', 'zookeeper.got'], (curves, { node, value }, { time }) =>
    withPoint(curves, node, [time, value]),
  ),
  read(lines) {
    if (lines.length === 0) return noCharts;
    return lineChart('values', 'zookeeper.chart.values', 'count', lines);
  },
};
