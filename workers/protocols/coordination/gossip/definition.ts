import { defineEntry } from '../../../core/model/protocol.ts';
import { gossipBytes } from './bytes.ts';
import { accusationChart, patienceChart, rumourCharts } from './charts.ts';
import { gossipBugs, gossipInvariants, declaredDead } from './checks.ts';
import { gossipPresenter } from './panels.ts';
import { gossipProtocol } from './protocol.ts';
import { gossipRequests, gossipSettings } from './settings.ts';
import { gossipWarnings } from './warnings.ts';
import { gossipResult } from './result.ts';

export const gossipDefinition = defineEntry({
  protocol: gossipProtocol,
  bytes: gossipBytes,
  presenter: gossipPresenter,
  settings: gossipSettings,
  warnings: gossipWarnings,
  requests: gossipRequests,
  invariants: gossipInvariants,
  metrics: [declaredDead],
  charts: [accusationChart, rumourCharts, patienceChart],
  keyMetric: 'declaredDead',
  result: gossipResult,
  bugs: gossipBugs,
  limit: { nodes: 2_000 },
});
