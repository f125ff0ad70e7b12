/** The live metrics time a request from its arrival at the client to the answer, including all queues and retries. */
import type { Observed, Statistic } from '../../../../core/model/headline.ts';
import { longestRoundTrip, type Scenario } from '../../../../core/model/scenario.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { AccountDraft } from '../../../../core/model/work/account.ts';
import { keyOf, timedByNotes } from '../../../shared/folds/headline.ts';
import { configsOf } from '../../../shared/scenarios/configs.ts';
import { slowVariate } from '../../../shared/variates.ts';
import { balanceSettings } from '../settings.ts';
import type { Message } from '../state.ts';
import { commonConfig, stateAt } from '../world-view.ts';
import { forEachLostWithServer, waitsForEver } from './metrics.ts';

/** The latency without queueing: a request on the slowest server, plus the round trips on both legs. */
function unloadedTime(scenario: Scenario, _group: string, statistic: Statistic): Nanoseconds {
  const [config] = configsOf(scenario, 'balance', balanceSettings).values();
  if (!config) return 0;
  const traced = config.trace.map((entry) => (typeof entry === 'object' ? (entry.work ?? 0) : 0));
  const speeds = config.speeds.filter((speed) => speed > 0);
  const drawn = slowVariate(config.service, config.serviceMean, config.serviceShape);
  const slow = traced.reduce((most, work) => Math.max(most, work), drawn);
  const mean = traced.reduce((sum, work) => sum + work / traced.length, 0) || config.serviceMean;
  return Math.round((statistic === 'mean' ? mean : slow) / Math.min(1, ...speeds)) + 2 * longestRoundTrip(scenario);
}

/**
 * When a request's or response's packet is dropped and no timeout applies, counts the request as lost for good, because
 * this protocol never retransmits.
 */
function loseDropped(work: AccountDraft, { worldView, dropped }: Observed): void {
  if (dropped?.process !== 'balance') return;
  const message = dropped.message as Message;
  if (message.kind !== 'Request' && message.kind !== 'Response') return;
  const isBehindBalancer = message.leg === 2 || message.leg === 3;
  const isLost = isBehindBalancer ? waitsForEver(worldView) : commonConfig(worldView)?.timeout === 0;
  if (isLost) work.lose(keyOf(message.client, message.request));
}

/** Counts as lost the requests that a crashed balancer or server was handling, if no timeout will ever end them. */
function loseWithNode(work: AccountDraft, { worldView }: Observed, node: NodeId): void {
  const config = commonConfig(worldView);
  if (waitsForEver(worldView)) forEachLostWithServer(worldView, (client, request) => work.lose(keyOf(client, request)));
  if (config?.timeout !== 0) return;
  // A response that has left the balancer still arrives.
  const underWay = worldView.messages('balance', new Set([node])) as readonly Message[];
  const answered = underWay.flatMap((each) => (each.kind === 'Response' ? keyOf(each.client, each.request) : []));
  for (const client of worldView.nodes) {
    const state = stateAt(worldView, client);
    if (state?.role !== 'client' || config.balancers[state.place % config.balancers.length] !== node) continue;
    for (const key of work.openKeys(client)) if (!answered.includes(key)) work.lose(key);
  }
}

export const balanceHeadline = timedByNotes({
  unit: 'requests',
  needs: unloadedTime,
  notes: {
    'balance.arrive': (work, { client, request }) => work.request(keyOf(client, request)),
    'balance.done': (work, { client, request }) => work.deliver(keyOf(client, request)),
    'balance.fail': (work, { client, request, reason }) =>
      reason === 'timeout' ? work.timeOut(keyOf(client, request)) : work.fail(keyOf(client, request)),
  },
  on: ['drop'],
  observe(work, observed) {
    loseDropped(work, observed);
    for (const effect of observed.event.effects) {
      if (effect.kind === 'node' && !effect.up) loseWithNode(work, observed, effect.node);
    }
  },
});
