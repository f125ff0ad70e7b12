import { defineEntry } from '../../../core/model/protocol.ts';
import { tableGet } from '../../../core/util/table.ts';
import { accounting } from '../delivery/accounting.ts';
import { handledRate, publishedRate } from '../delivery/throughput.ts';
import { rabbitmqUnsimulated } from './unsimulated.ts';
import { rabbitmqBytes } from './bytes.ts';
import { rabbitmqBugs, rabbitmqInvariants } from './checks.ts';
import { rabbitmqHoldings } from './holdings.ts';
import { rabbitmqPresenter } from './panels.ts';
import { hasNoConsumer } from './unread.ts';
import { rabbitmq } from './protocol.ts';
import { rabbitmqRequests, rabbitmqSettings } from './settings.ts';
import type { Config, State } from './state.ts';
import { rabbitmqWarnings } from './warnings/warnings.ts';
import { whereabouts } from './whereabouts.ts';
import { overRaft, overTcp } from '../../shared/layers/lower-layers.ts';
import { rabbitmqResult } from './result.ts';
import { rabbitmqConditions } from './conditions.ts';

const { metrics, invariant, deliveries, warnings, messages, headline } = accounting(rabbitmqHoldings);

/** The ready and unacknowledged messages of a consumer's queue. Several brokers have copies of a quorum queue. */
function queueLength(states: readonly State[], { consume: [name = ''] }: Config): number | null {
  const copies = states.flatMap((state) => (state.role === 'broker' && tableGet(state.queues, name)) || []);
  return copies.length === 0 ? null : Math.max(...copies.map(({ ready, held }) => ready.size + held.size));
}

export const rabbitmqDefinition = defineEntry({
  protocol: rabbitmq,
  bytes: rabbitmqBytes,
  presenter: rabbitmqPresenter,
  settings: rabbitmqSettings,
  unsimulated: rabbitmqUnsimulated,
  requests: rabbitmqRequests,
  invariants: [...rabbitmqInvariants, invariant],
  metrics,
  charts: [deliveries, warnings, publishedRate, handledRate, messages, whereabouts],
  headline: { ...headline, isUnread: hasNoConsumer },
  keyMetric: 'messagesStored',
  backlog: queueLength,
  result: rabbitmqResult,
  bugs: rabbitmqBugs,
  warnings: rabbitmqWarnings,
  lowerLayers: ({ brokers }, nodes) => [
    overTcp(nodes, 'rabbitmq'),
    ...(brokers.length > 1 ? [overRaft('rabbitmq', brokers)] : []),
  ],
  conditions: rabbitmqConditions,
  limit: { nodes: 500 },
});
