/** What is shown of an instance. */
import type { ProtocolView } from '../../../../core/model/presentation/appearance.ts';
import type { Field, Panel } from '../../../../core/model/presentation/panel.ts';
import type { RequestQueue, View } from '../../../../core/model/presentation/view.ts';
import type { Table } from '../../../../core/util/table.ts';
import { balancerPanels, balancerView, SERVING_MAX, WAITING_MAX } from '../panels.ts';
import { utilisationOf } from './load.ts';
import type { Cache, InstanceState, Message, State } from './state.ts';
import { serviceAppearance } from './view.ts';

function firstOf<Value>({ chunks }: Table<Value>, count: number): readonly Value[] {
  const first: Value[] = [];
  for (const { values } of chunks) if (first.length < count) first.push(...values);
  return first.slice(0, count);
}

function lineOf({ waiting, busy, workers }: InstanceState): RequestQueue {
  return {
    waiting: firstOf(waiting, WAITING_MAX).map(({ arrivedAt }) => arrivedAt),
    length: waiting.size,
    serving: firstOf(busy, SERVING_MAX).map(({ from, until }) => ({ from, until })),
    workers,
    rate: null,
  };
}

function hitPercent({ hits, misses }: Cache): number {
  return Math.round((100 * hits) / Math.max(1, hits + misses));
}

function viewOf(state: InstanceState): View {
  const { role, waiting, busy, calling, done, failed } = state;
  if (role === 'clients') return { glyph: role, numbers: { begun: state.begun, pending: calling.size, done, failed } };
  const percent = Math.round(100 * utilisationOf(state.load));
  return {
    glyph: role,
    badge: String(waiting.size + busy.size),
    line: lineOf(state),
    says:
      role === 'cache'
        ? { key: 'service.says.hits', args: { percent: hitPercent(state.cache) } }
        : { key: 'service.says.busy', args: { percent } },
    numbers: { waiting: waiting.size, serving: busy.size, served: done, refused: failed },
  };
}

function fieldsOf(state: InstanceState): readonly Field[] {
  const { role, waiting, busy, workers, calls, cache, peers } = state;
  const working = [
    { name: 'service.field.utilisation', value: `${Math.round(100 * utilisationOf(state.load))}%` },
    {
      name: role === 'database' ? 'service.field.connections' : 'service.field.workers',
      value: `${busy.size} / ${workers}`,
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
    ...(open > 0 ? [{ name: 'service.field.breakers', value: String(open) }] : []),
    { name: 'service.field.done', value: String(state.done) },
    { name: 'service.field.failed', value: String(state.failed) },
  ];
}

function requestsPanel(state: InstanceState): Panel {
  return { kind: 'fields', id: 'requests', title: { key: 'balance.panel.requests' }, fields: fieldsOf(state) };
}

export const serviceView: ProtocolView<State, Message> = {
  ...serviceAppearance,
  project: (state) => (state.role === 'balancer' ? balancerView(state) : viewOf(state)),
  panels: (state) => (state.role === 'balancer' ? balancerPanels(state) : [requestsPanel(state)]),
};
