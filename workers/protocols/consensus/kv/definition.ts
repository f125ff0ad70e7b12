import { defineEntry } from '../../../core/model/protocol.ts';
import { kvHeadline } from './headline.ts';
import { kvBytes } from './bytes.ts';
import { kvInvariants, kvMetrics } from './checks.ts';
import { kvPresenter } from './panels.ts';
import { kv } from './protocol.ts';
import { kvRequests, kvSettings } from './settings.ts';
import { kvWarnings } from './warnings.ts';

export const kvDefinition = defineEntry({
  protocol: kv,
  presenter: kvPresenter,
  settings: kvSettings,
  requests: kvRequests,
  invariants: kvInvariants,
  metrics: kvMetrics,
  bytes: kvBytes,
  headline: kvHeadline,
  keyMetric: 'operationGapMaxMs',
  unlistedMetrics: ['operationsOk', 'operationsFailed'],
  lowerLayers: ({ log, servers, reads }, nodes) => [
    {
      protocol: log,
      nodes: servers.length > 0 ? servers : nodes,
      config: { stateMachine: 'kv', ...(log === 'raft' && reads === 'lease' && { reads }) },
    },
  ],
  warnings: kvWarnings,
  limit: { nodes: 200 },
});
