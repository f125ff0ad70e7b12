import { defineEntry } from '../../../core/model/protocol.ts';
import { linkStateBugs } from './bugs.ts';
import { linkStateBytes } from './bytes.ts';
import { convergenceChart } from './charts.ts';
import { linkStateInvariants, linkStateMetrics } from './checks.ts';
import { linkStatePresenter } from './panels.ts';
import { routerMaps } from './maps.ts';
import { linkState } from './protocol.ts';
import { linkStatePlacement } from './placement.ts';
import { linkStateRequests, linkStateSettings } from './settings.ts';
import { linkStateWarnings } from './checks/warnings.ts';

export const linkStateDefinition = defineEntry({
  protocol: linkState,
  startsSlowly: true,
  presenter: linkStatePresenter,
  settings: linkStateSettings,
  requests: linkStateRequests,
  invariants: linkStateInvariants,
  metrics: linkStateMetrics,
  charts: [convergenceChart, routerMaps],
  bytes: linkStateBytes,
  keyMetric: 'convergenceTimeMs',
  resultMetrics: () => ['convergenceTimeMs'],
  bugs: linkStateBugs,
  warnings: linkStateWarnings,
  placements: [linkStatePlacement],
  limit: { nodes: 1_000, links: 2_000 },
});
