/** What really works and the two ways to notice it, above what the registry lists and what each reader was last told. */
import type { WorldView } from '../../../core/model/invariant.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { QueueItem, QueueRow } from '../../../core/model/presentation/diagram.ts';
import type { TextRef } from '../../../core/model/presentation/process-view.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { maxBy } from '../../../core/util/list.ts';
import { emptyTable, tableGet, type Table } from '../../../core/util/table.ts';
import { DRAWN_MAX } from '../../shared/charts/diagrams.ts';
import { configOf, stateOf } from '../../shared/folds/access.ts';
import { followProbes, type Probed } from './probes.ts';
import { consul } from './protocol.ts';
import type { Instance } from './state.ts';

type Look = Pick<QueueItem, 'look' | 'note' | 'node'> & { readonly text?: string };

const SOUND: Look = { look: 'solid' };
const failed = (key: string): Look => ({ look: 'failed', note: { key } });
const leftOut = (key: string): Look => ({ look: 'open', note: { key } });

/** @param lookOf null for a node that the row does not have */
function rowOf(
  title: TextRef,
  hue: number | null,
  nodes: readonly NodeId[],
  lookOf: (node: NodeId) => Look | null,
): QueueRow {
  const items = nodes.flatMap((node) => {
    const look = lookOf(node);
    return look ? [{ id: `${JSON.stringify(title)} ${node}`, text: node, ...look }] : [];
  });
  return { title, hue, items, kept: 'oldest', count: items.length };
}

function realLook(worldView: WorldView, node: NodeId): Look {
  const state = stateOf(consul, worldView, node);
  if (state?.role !== 'instance') return failed('consul.row.machine-down');
  return state.works ? SOUND : failed('consul.row.service-down');
}

function checkLook(worldView: WorldView, node: NodeId): Look {
  const state = stateOf(consul, worldView, node);
  if (state?.role !== 'instance') return leftOut('consul.row.unchecked');
  return state.passing ? { look: 'pale', note: { key: 'consul.row.passed' } } : failed('consul.row.not-passed');
}

function probeLook(node: NodeId, probed: Probed | undefined): Look {
  if (!probed) return leftOut('consul.row.unprobed');
  const [text, count] = [`${probed.by} → ${node}`, probed.told.length];
  return count === 0
    ? { text, look: 'pale', note: { key: 'consul.row.answered' } }
    : { text, look: 'failed', note: { key: 'consul.row.unanswered', args: { count } } };
}

function reasonRows(probes: Table<Probed>, instances: readonly NodeId[], worldView: WorldView): readonly QueueRow[] {
  return [
    rowOf({ key: 'consul.row.checks' }, null, instances, (node) => checkLook(worldView, node)),
    rowOf({ key: 'consul.row.probes' }, null, instances, (node) => probeLook(node, tableGet(probes, node))),
  ].map((row) => ({ ...row, isReason: true }));
}

function rowsOf(probes: Table<Probed>, worldView: WorldView): readonly QueueRow[] {
  const states = worldView.nodes.map((node) => ({ node, state: stateOf(consul, worldView, node) }));
  const instances = worldView.nodes.filter((node) => {
    const config = configOf(consul, worldView, node);
    return config && !config.servers.includes(node) && !config.readers.includes(node);
  });
  const newest = maxBy(
    states.flatMap(({ state }) => (state?.role === 'server' ? [state] : [])),
    ({ index }) => index,
  );
  const listedLook = (node: NodeId): Look => (realLook(worldView, node) === SOUND ? SOUND : failed('consul.row.stale'));
  const registeredLook = (node: NodeId, { passing, present }: Instance): Look =>
    present ? (passing ? listedLook(node) : leftOut('consul.row.critical')) : leftOut('consul.row.silent');
  const answers = states.flatMap(({ node, state }) =>
    (state?.role === 'reader' ? state.found : []).map((found) => ({ node, ...found })),
  );
  return [
    rowOf({ key: 'consul.row.real' }, 2, instances, (node) => ({ ...realLook(worldView, node), node })),
    ...reasonRows(probes, instances, worldView),
    rowOf({ key: 'consul.row.registry' }, 0, instances, (node) => {
      const instance = newest && tableGet(newest.store.instances, node);
      return instance ? registeredLook(node, instance) : null;
    }),
    ...answers.map(({ node, mode, nodes }) => {
      const hasSeveral = answers.some((other) => other.node === node && other.mode !== mode);
      const title = { key: hasSeveral ? 'consul.row.answer-in' : 'consul.row.answer', args: { node, mode } };
      return rowOf(title, 0, nodes, listedLook);
    }),
  ];
}

export const registryRows: ChartFold<Table<Probed>> = {
  part: 'diagrams',
  on: ['gossip.answered', 'gossip.suspect'],
  initial: emptyTable(),
  step: followProbes,
  read: (probes, _time, worldView) => ({
    diagrams: [{ kind: 'queues', rows: rowsOf(probes, worldView).slice(0, DRAWN_MAX) }],
  }),
};
