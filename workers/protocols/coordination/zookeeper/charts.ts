/**
 * Who has the lock, who only believes it, and who waits for it, on one clock; below them what the storage took from
 * whom.
 */
import type { ActivityRow, ChartFold } from '../../../core/model/presentation/chart.ts';
import type { NoteArgs } from '../../../core/model/event.ts';
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { TextRef } from '../../../core/model/presentation/view.ts';
import type { Json } from '../../../core/util/json.ts';
import { withPoint, type Curve } from '../../shared/charts/curves.ts';
import { noCharts, lineChart } from '../../shared/charts/readings.ts';
import { configOf } from '../../shared/folds/access.ts';
import { notesIn } from '../../shared/folds/notes.ts';
import { openSpan, withCrashes, withMark, withSpan, type SpanRow, type SpanRows } from '../../shared/charts/spans.ts';
import { beliefsIn } from './beliefs.ts';
import { zookeeper } from './protocol.ts';
import type { Config } from './state.ts';

type Locks = {
  readonly rows: SpanRows;
  /** Who gave the lock up last, and whose watches have fired since. */
  readonly released: { readonly node: NodeId; readonly woken: readonly NodeId[] } | null;
  /** Why the last holder's session expired, until the lock is released again. */
  readonly expired: NoteArgs | null;
};

type Step = (locks: Locks, args: NoteArgs, time: Nanoseconds) => Partial<Locks>;

/**
 * When the session of a holder expires the lock is gone, but a holder that still runs goes on believing that it has the
 * lock.
 */
const expire: Step = ({ rows }, args, time) => {
  const row = rows.find(({ node }) => node === args['client']);
  const had = row && openSpan(row);
  if (!row || had?.kind !== 'works') return { released: null };
  return { rows: withSpan(rows, row.node, time, row.isDown ? null : 'held', had.text), released: null, expired: args };
};

/** Where all watch the whole queue, a program that joins it wakes the others too: each is counted once. */
const wake: Step = ({ released }, { node }) =>
  !released || released.woken.includes(String(node))
    ? {}
    : { released: { ...released, woken: [...released.woken, String(node)] } };

const wait: Step = ({ rows }, { node }, time) => ({ rows: withSpan(rows, String(node), time, 'waits') });

const lock: Step = ({ rows }, { node, token }, time) => ({
  rows: withSpan(rows, String(node), time, 'works', String(token)),
});

const unlock: Step = ({ rows }, { node }, time) => ({
  rows: withSpan(rows, String(node), time, null),
  released: { node: String(node), woken: [] },
  expired: null,
});

const lose: Step = ({ rows }, { node }, time) => ({ rows: withSpan(rows, String(node), time, null) });

const store: Step = ({ rows }, { node, form, token }, at) => ({
  rows: withMark(rows, String(node), { kind: form === 'refused' ? 'lost' : 'sends', at, text: String(token) }),
});

const steps = new Map<string, Step>([
  ['zookeeper.wait', wait],
  ['zookeeper.lock', lock],
  ['zookeeper.unlock', unlock],
  ['zookeeper.lock-lost', lose],
  ['zookeeper.expired', expire],
  ['zookeeper.told', wake],
  ['zookeeper.store', store],
]);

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

const lockChart: ChartFold<Locks, Config> = {
  name: 'zookeeper.locks',
  activity: true,
  concerns: (config) => config.recipe !== 'number',
  on: [...steps.keys(), 'intervention'],
  initial: { rows: [], released: null, expired: null },
  step(value, event) {
    let locks = value;
    for (const { key, args } of notesIn(event)) locks = { ...locks, ...steps.get(key)?.(locks, args, event.time) };
    return { ...locks, rows: withCrashes(locks.rows, event) };
  },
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
    const believing = rows.filter((row) => ['works', 'held'].includes(openSpan(row)?.kind ?? '') && !row.isDown);
    return {
      charts: [],
      warnings: believing.length > 1 ? [{ key: 'zookeeper.two-believe' }] : [],
      activity,
      sums: sumsOf(locks),
      panels: config ? beliefsIn(worldView, config, locks.expired) : [],
    };
  },
};

const valueChart: ChartFold<readonly Curve[], Config> = {
  name: 'zookeeper.values',
  concerns: (config) => config.recipe === 'number',
  on: ['zookeeper.wrote', 'zookeeper.got'],
  initial: [],
  step(value, { time, effects }) {
    let curves = value;
    for (const effect of effects) {
      if (effect.kind !== 'note' || (effect.key !== 'zookeeper.wrote' && effect.key !== 'zookeeper.got')) continue;
      curves = withPoint(curves, String(effect.args['node']), [time, Number(effect.args['value'])]);
    }
    return curves;
  },
  read(lines) {
    if (lines.length === 0) return noCharts;
    return lineChart({ id: 'values', title: { key: 'zookeeper.chart.values' }, unit: 'count', lines });
  },
};

export const zookeeperCharts: readonly ChartFold<Json, Config>[] = [lockChart, valueChart];
