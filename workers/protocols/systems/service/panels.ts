/** What the page shows of an instance: beside its node, and in the inspector. */
import { countHeldConnections, countWaitingForPools } from './calling/pools.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { UNLIMITED } from '../../../core/model/setting.ts';
import { fieldsPanel, type Field, type Panel } from '../../../core/model/presentation/panel.ts';
import type { Queue, TextRef, ProcessView } from '../../../core/model/presentation/process-view.ts';
import { balancerPanels, balancerView } from '../../balancing/balancer.ts';
import type { Cache, InstanceState, Message, State } from './state.ts';
import { serviceAppearance } from './appearance.ts';

const CELLS_MAX = 32;
/** Every view uses a slice of these shared cells, which saves creating them and copying them to the page. */
const CELLS: Queue['cells'] = (['waits', 'works'] as const).flatMap((state) =>
  Array.from({ length: CELLS_MAX }, () => ({ text: '', state })),
);

/** The caption counts what the cells show at this moment. Means over time are in the charts and the inspector. */
function captionOf(state: InstanceState): TextRef {
  const { role, phase, waiting, busy, workers, held, cache, done, failed } = state;
  if (phase !== 'ready') return { key: `service.says.${phase}` };
  if (waiting.size > 0) return { key: 'service.says.waiting', args: { busy: busy.size, waiting: waiting.size } };
  if (state.peers.some(({ openUntil }) => openUntil !== null)) return { key: 'service.says.breaker' };
  if (role === 'cache') return { key: 'service.says.hits', args: { hits: hitPercent(cache) } };
  if (held.size > 0) return { key: 'service.says.held', args: { held: countHeldConnections(state) } };
  if (done === 0 && failed > 0) return { key: 'service.says.failing', args: { failed } };
  return {
    key: workers < UNLIMITED ? 'service.says.busy' : 'service.says.working',
    args: { busy: busy.size, workers },
  };
}

/** The cells drawn beside a node: the workers at the right, and the queued jobs to their left. */
function queueOf(state: InstanceState): Queue {
  const { waiting, busy, workers } = state;
  const working = Math.min(CELLS_MAX, busy.size);
  const count = Math.min(CELLS_MAX, working + waiting.size);
  return {
    name: '',
    cells: CELLS.slice(CELLS_MAX - (count - working), CELLS_MAX + working),
    length: busy.size + waiting.size,
    room: Math.min(CELLS_MAX, workers < UNLIMITED ? workers : Math.max(1, busy.size)),
    says: captionOf(state),
  };
}

function hitPercent({ hits, misses }: Cache): number {
  return Math.round((100 * hits) / Math.max(1, hits + misses));
}

function viewOf(state: InstanceState): ProcessView {
  const { role, waiting, busy, calling, done, failed } = state;
  if (state.control) {
    return {
      glyph: role,
      numbers: { ready: state.control.replicas.ready, starting: state.control.replicas.starting.length },
    };
  }
  if (role === 'clients') return { glyph: role, numbers: { begun: state.begun, pending: calling.size, done, failed } };
  return {
    glyph: role,
    queues: [queueOf(state)],
    numbers: { waiting: waiting.size, serving: busy.size, served: done, refused: failed },
    ...(state.phase === 'standby' && { isOnStandby: true }),
  };
}

function fieldsOf(state: InstanceState): readonly Field[] {
  const { role, waiting, busy, workers, calls, cache, peers } = state;
  if (state.control) {
    const { replicas, absent } = state.control;
    return [
      { name: 'service.field.ready', value: String(replicas.ready) },
      { name: 'service.field.starting', value: String(replicas.starting.length) },
      { name: 'service.field.absent', value: absent.join(', ') || '–' },
    ];
  }
  const working = [
    {
      name: role === 'database' ? 'service.field.connections' : 'service.field.workers',
      value: `${busy.size} / ${workers < UNLIMITED ? workers : '∞'}`,
    },
    { name: 'service.field.waiting', value: String(waiting.size) },
  ];
  const caching = [
    { name: 'service.field.entries', value: String(cache.entries.size) },
    { name: 'service.field.hits', value: `${hitPercent(cache)}%` },
  ];
  const open = peers.filter(({ openUntil }) => openUntil !== null).length;
  return [
    ...(role === 'clients' ? [] : working),
    ...(role === 'cache' ? caching : []),
    ...(peers.length > 0 ? [{ name: 'service.field.calls', value: String(calls.size) }] : []),
    ...(state.pools.size > 0 ? [{ name: 'service.field.pool', value: String(countWaitingForPools(state)) }] : []),
    ...(state.held.size > 0 ? [{ name: 'service.field.held', value: String(countHeldConnections(state)) }] : []),
    ...(open > 0 ? [{ name: 'service.field.breakers', value: String(open) }] : []),
    { name: 'service.field.done', value: String(state.done) },
    { name: 'service.field.failed', value: String(state.failed) },
  ];
}

function requestsPanel(state: InstanceState): Panel {
  return fieldsPanel('requests', 'balance.panel.requests', fieldsOf(state));
}

export const servicePresenter: Presenter<State, Message> = {
  ...serviceAppearance,
  project: (state) => (state.role === 'balancer' ? balancerView(state) : viewOf(state)),
  panels: (state) => (state.role === 'balancer' ? balancerPanels(state) : [requestsPanel(state)]),
};
