/** Who has the lock, who only believes it, and who waits for it, on one clock; below them what the storage took from whom. */
import type { ActivityRow, ChartFold } from '../../../model/chart.ts';
import type { TapeEvent } from '../../../model/event.ts';
import type { NodeId } from '../../../model/topology.ts';
import { withPoint, type Curve } from '../../curves.ts';
import type { Config } from './state.ts';

type Span = ActivityRow['spans'][number];
type Row = { readonly node: NodeId; readonly isDown: boolean; readonly spans: readonly Span[]; readonly marks: ActivityRow['marks'] };
type Rows = readonly Row[];

/** So many spans and marks of a program are remembered. */
const KEPT = 100;

function changed(rows: Rows, node: NodeId, change: (row: Row) => Partial<Row>): Rows {
  const at = rows.findIndex((row) => row.node === node);
  const row = rows[at] ?? { node, isDown: false, spans: [], marks: [] };
  const after = { ...row, ...change(row) };
  return at < 0 ? [...rows, after] : rows.with(at, after);
}

const ended = (spans: readonly Span[], until: number): readonly Span[] => spans.map((span) => (span.until === null ? { ...span, until } : span));
const goesOn = ({ spans }: Row): Span | undefined => spans.findLast(({ until }) => until === null);

/** @param kind what begins now; null where nothing does */
function turn(rows: Rows, node: NodeId, time: number, kind: Span['kind'] | null, text = ''): Rows {
  return changed(rows, node, (row) => {
    // Who waits goes on waiting when another leaves the line.
    if (kind === 'waits' && goesOn(row)?.kind === 'waits') return {};
    return { spans: [...ended(row.spans, time), ...(kind === null ? [] : [{ kind, from: time, until: null, text }])].slice(-KEPT) };
  });
}

/** Its node stays in ZooKeeper while its session lasts, whether it lives or not. */
function expire(rows: Rows, client: NodeId, time: number): Rows {
  const row = rows.find(({ node }) => node === client);
  const had = row && goesOn(row);
  return had?.kind === 'works' ? turn(rows, client, time, row!.isDown ? null : 'held', had.text) : rows;
}

function take(rows: Rows, { node, time }: TapeEvent, key: string, args: { readonly [name: string]: unknown }): Rows {
  if (node === null) return rows;
  switch (key) {
    case 'zookeeper.wait':
      return turn(rows, node, time, 'waits');
    case 'zookeeper.lock':
      return turn(rows, node, time, 'works', String(args['token']));
    case 'zookeeper.expired':
      return expire(rows, args['client'] as NodeId, time);
    case 'zookeeper.store':
      return changed(rows, node, ({ marks }) => ({ marks: [...marks, { kind: args['form'] === 'refused' ? ('lost' as const) : ('sends' as const), at: time, text: String(args['token']) }].slice(-KEPT) }));
    default:
      return turn(rows, node, time, null);
  }
}

function disturb(rows: Rows, { input, time }: TapeEvent): Rows {
  const deed = input.kind === 'intervention' && input.applied ? input.intervention.do : null;
  if (deed?.kind === 'crash' && rows.some(({ node }) => node === deed.node)) return changed(rows, deed.node, ({ marks }) => ({ isDown: true, marks: [...marks, { kind: 'lost' as const, at: time, text: '' }] }));
  return deed?.kind === 'restart' && rows.some(({ node }) => node === deed.node) ? changed(rows, deed.node, () => ({ isDown: false })) : rows;
}

const notes = ['zookeeper.wait', 'zookeeper.lock', 'zookeeper.unlock', 'zookeeper.lock-lost', 'zookeeper.expired', 'zookeeper.store'];

export const zookeeperCharts: readonly ChartFold[] = [
  {
    name: 'zookeeper.locks',
    activity: true,
    concerns: (config) => (config as Partial<Config>).recipe !== 'number',
    on: [...notes, 'intervention'],
    initial: [],
    step: (value, event) => event.effects.reduce<Rows>((rows, effect) => (effect.kind === 'note' && notes.includes(effect.key) ? take(rows, event, effect.key, effect.args) : rows), disturb(value as Rows, event)),
    read(value, _time, look) {
      const config = look.config((value as Rows)[0]?.node ?? '', 'zookeeper') as Config | undefined;
      const rows = (config ? [...config.clients, config.storage] : []).flatMap((node) => (value as Rows).filter((row) => row.node === node));
      const activity = rows.map((row): ActivityRow => {
        const now = goesOn(row);
        return { node: row.node, spans: row.spans, marks: row.marks, line: null, says: now ? [{ key: `zookeeper.activity.${now.kind}` }] : [] };
      });
      const believing = (value as Rows).filter((row) => ['works', 'held'].includes(goesOn(row)?.kind ?? '') && !row.isDown);
      return { charts: [], warnings: believing.length > 1 ? [{ key: 'zookeeper.two-believe' }] : [], activity };
    },
  },
  {
    name: 'zookeeper.values',
    concerns: (config) => (config as Partial<Config>).recipe === 'number',
    on: ['zookeeper.wrote', 'zookeeper.got'],
    initial: [],
    step: (value, { time, effects }) =>
      effects.reduce((curves, effect) => (effect.kind === 'note' && ['zookeeper.wrote', 'zookeeper.got'].includes(effect.key) ? withPoint(curves, String(effect.args['node']), [time, Number(effect.args['value'])]) : curves), value as readonly Curve[]),
    read: (value) => ({ charts: (value as readonly Curve[]).length > 0 ? [{ kind: 'lines', id: 'values', title: { key: 'zookeeper.chart.values' }, unit: 'count', lines: value as readonly Curve[] }] : [], warnings: [] }),
  },
];
