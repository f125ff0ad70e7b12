import type { ProcessSpec } from '../../../core/model/scenario.ts';
import { defineEntry } from '../../../core/model/protocol.ts';
import { patternsHeadline } from './headline.ts';
import { patternsBytes } from './bytes.ts';
import { patternsActivity } from './charts/activity.ts';
import { patternsBugs, patternsInvariants, patternsMetrics } from './checks.ts';
import { patternsPresenter } from './panels.ts';
import { patterns } from './protocol.ts';
import { patternsPlacements } from './placement.ts';
import { deliveredAgain, patternsSums } from './charts/sums.ts';
import { patternsWaiting } from './charts/waiting.ts';
import { patternsRequests, patternsSettings } from './settings.ts';
import { metricResult, singleBrokerResult } from '../../shared/results.ts';
import { patternsMessages } from './charts/messages.ts';
import { patternsDelivery } from './charts/delivery.ts';
import { patternsEncodings } from './charts/encodings.ts';
import { patternsThroughput } from './charts/throughput.ts';
import { patternsTiming } from './charts/timing.ts';
import { patternsConditions } from './conditions.ts';

/** Up to this many messages per sender count as one finite job. More, or 0 (unlimited), count as steady traffic. */
const FEW = 20;

function sendsFew({ protocol, config: { messages = 0 } }: ProcessSpec): boolean {
  return protocol === 'patterns' && Number(messages) > 0 && Number(messages) <= FEW;
}

export const patternsDefinition = defineEntry({
  protocol: patterns,
  presenter: patternsPresenter,
  settings: patternsSettings,
  requests: patternsRequests,
  invariants: patternsInvariants,
  metrics: patternsMetrics,
  unlistedMetrics: ['messagesWanted', 'messagesOnTheWay', 'messageThroughputKbps', 'messageReliability'],
  charts: [
    patternsActivity,
    patternsSums,
    patternsWaiting,
    deliveredAgain,
    patternsMessages,
    patternsTiming,
    patternsDelivery,
    patternsThroughput,
    patternsEncodings,
  ],
  bytes: patternsBytes,
  headline: patternsHeadline,
  keyMetric: 'messageCopies',
  resultMetrics: ({ processes }) => (processes.some(sendsFew) ? ['messageCopies'] : null),
  result: singleBrokerResult(metricResult('messagesAgain')),
  bugs: patternsBugs,
  placements: patternsPlacements,
  conditions: patternsConditions,
  limit: { nodes: 200 },
});
