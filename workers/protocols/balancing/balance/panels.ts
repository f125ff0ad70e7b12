/** The inspector's panels of a client, a balancer and a server. */
import { queuedJobs } from '../../shared/requests/queue.ts';
import { millisecondsOf } from '../../../core/model/time.ts';
import type { Presenter } from '../../../core/model/presentation/appearance.ts';
import { fieldsPanel, type Cell, type Panel } from '../../../core/model/presentation/panel.ts';
import type { LaneChoice, RequestQueue, ProcessView } from '../../../core/model/presentation/process-view.ts';
import { unweighted } from '../policies/policy.ts';
import { isEjected } from './balancer/available.ts';
import { hashPanels } from './panels-hash.ts';
import { memoryFields } from './panels-memory.ts';
import { requestsAtServer } from './server.ts';
import type { BalancerState, ClientState, Known, Message, ServerState, State } from './state.ts';
import { balanceAppearance } from './appearance.ts';
import { tablePanel, column, numberColumn, nodeColumn, highlightIf } from '../../shared/tables.ts';
import { formatShare } from '../../../core/util/share.ts';

/** The maximum number of rows in a panel. */
const ROWS_MAX = 40;

/** An unhealthy server gets requests only in panic mode. */
function availabilityCell(known: Known, open: readonly number[]): Cell {
  if (!open.includes(known.index)) return { value: '✗', style: 'muted' };
  return known.healthy && !isEjected(known)
    ? { value: '✓', style: 'strong' }
    : { value: 'balance.panicked', isText: true };
}

/** The weight that a server had in the last choice, which is reduced during slow start. */
function effectiveWeight({ index, weight }: Known, eased: BalancerState['eased']): number {
  const reduced = eased.find((each) => each.index === index);
  return reduced ? Number(reduced.weight.toPrecision(2)) : weight;
}

function serversPanel({ servers, open, eased }: BalancerState): Panel {
  const all = servers.reduce((sum, { picked }) => sum + picked, 0);
  return tablePanel('servers', 'balance.panel.servers', servers.slice(0, ROWS_MAX), [
    nodeColumn('balance.column.server', ({ server }) => server),
    column('balance.column.state', (known) => availabilityCell(known, open)),
    numberColumn('balance.column.weight', (known) => effectiveWeight(known, eased)),
    numberColumn('balance.column.active', ({ active }) => active),
    numberColumn('balance.column.queue', ({ queue }) => queue),
    numberColumn('balance.column.latency', ({ latency }) => (latency === 0 ? null : millisecondsOf(latency))),
    numberColumn('balance.column.share', ({ picked }) => (all === 0 ? null : formatShare(picked / all))),
  ]);
}

function underwayPanel(state: BalancerState): Panel {
  const { underway, connecting, again, waiting, backlogged, scale } = state;
  return fieldsPanel('underway', 'balance.panel.underway', [
    { name: 'balance.field.underway', value: String(underway.size + connecting.size) },
    { name: 'balance.field.again', value: String(again.length) },
    { name: 'balance.field.waiting', value: String(waiting.size + backlogged) },
    ...(scale.on
      ? [
          { name: 'balance.field.ready', value: String(scale.ready) },
          { name: 'balance.field.starting', value: String(scale.starting.length) },
        ]
      : []),
    ...memoryFields(state),
  ]);
}

function linePanel({ discipline, waiting, serving }: ServerState): Panel {
  const jobs = [
    ...serving.map(({ job }) => ({ ...job, place: '▶' })),
    ...queuedJobs(waiting, discipline).map((job, at) => ({ ...job, place: String(at + 1) })),
  ];
  return tablePanel('line', 'balance.panel.line', jobs.slice(0, ROWS_MAX), [
    column('balance.column.place', ({ place }) => place),
    // A health check that queues like a request has no client and no number.
    column('balance.column.client', ({ check, client }) =>
      check > 0 ? { value: 'balance.message.HealthCheck', isText: true } : { value: client, node: client },
    ),
    numberColumn('balance.column.request', ({ check, request }) => (check > 0 ? null : request)),
    numberColumn('balance.column.attempt', ({ check, attempt }) => (check > 0 ? null : attempt)),
    numberColumn('balance.column.work', ({ demand }) => millisecondsOf(demand)),
    highlightIf(({ place }) => place === '▶'),
  ]);
}

function requestsPanel({ begun, pending, done, failed }: ClientState): Panel {
  return fieldsPanel('requests', 'balance.panel.requests', [
    { name: 'balance.field.begun', value: String(begun) },
    { name: 'balance.field.pending', value: String(pending.size) },
    { name: 'balance.field.done', value: String(done) },
    { name: 'balance.field.failed', value: String(failed) },
  ]);
}

/** The maximum number of waiting requests that are drawn at a server, and (`SERVING_MAX`) of busy workers. */
const WAITING_MAX = 64;
const SERVING_MAX = 16;

function lineOf({ waiting, discipline, serving, workers, rate }: ServerState): RequestQueue {
  return {
    kind: 'Request',
    waiting: queuedJobs(waiting, discipline, WAITING_MAX).map(({ arrivedAt }) => arrivedAt),
    length: waiting.size,
    serving: serving.slice(0, SERVING_MAX).map(({ startedAt, until }) => ({ from: startedAt, until })),
    workers,
    rate,
  };
}

/** With more servers than this, the page has no room to show each server's weight. */
const WEIGHTS_MAX = 60;

function weightsOf({ policy, servers, eased }: BalancerState): Pick<LaneChoice, 'weights'> {
  if (servers.length > WEIGHTS_MAX || unweighted.includes(policy)) return {};
  const weights = servers.map((known) => [known.server, effectiveWeight(known, eased)] as const);
  return weights.some(([, weight]) => weight !== weights[0]![1]) ? { weights } : {};
}

export function balancerView(state: BalancerState): ProcessView {
  const waiting = state.waiting.size + state.backlogged;
  return {
    glyph: 'balancer',
    choice: { ...state.chosen, out: state.out, ...weightsOf(state) },
    ...(state.panic && { says: { key: 'balance.says.panic' } }),
    ...(waiting > 0 && { says: { key: 'balance.says.waiting', args: { waiting } } }),
    numbers: {
      underway: state.underway.size + state.connecting.size,
      up: state.open.length,
      waiting,
    },
  };
}

export function balancerPanels(state: BalancerState): readonly Panel[] {
  return [...hashPanels(state), serversPanel(state), underwayPanel(state)];
}

export const balancePresenter: Presenter<State, Message> = {
  ...balanceAppearance,
  project(state) {
    switch (state.role) {
      case 'client':
        return {
          glyph: 'client',
          numbers: { begun: state.begun, pending: state.pending.size, done: state.done, failed: state.failed },
        };
      case 'balancer':
        return balancerView(state);
      case 'server':
        return {
          glyph: 'server',
          badge: String(requestsAtServer(state)),
          line: lineOf(state),
          ...(state.failing && { says: { key: 'balance.says.failing' } }),
          numbers: {
            waiting: state.waiting.size,
            serving: state.serving.length,
            served: state.served,
            refused: state.refused,
          },
        };
    }
  },
  panels(state) {
    switch (state.role) {
      case 'client':
        return [requestsPanel(state)];
      case 'balancer':
        return balancerPanels(state);
      case 'server':
        return [linePanel(state)];
    }
  },
};
