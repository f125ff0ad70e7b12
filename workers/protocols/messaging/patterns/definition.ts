import { defineEntry } from '../../../core/model/protocol.ts';
import { patternsHeadline } from './headline.ts';
import { patternsBytes } from './bytes.ts';
import { patternsActivity } from './charts/activity.ts';
import { patternsBugs, patternsInvariants, patternsMetrics } from './checks.ts';
import { patternsView } from './panels.ts';
import { patterns } from './protocol.ts';
import { patternsPlacements } from './placement.ts';
import { deliveredAgain, patternsSums } from './charts/sums.ts';
import { patternsWaiting } from './charts/waiting.ts';
import { patternsRequests, patternsSettings } from './settings.ts';

export const patternsDefinition = defineEntry({
  protocol: patterns,
  view: patternsView,
  settings: patternsSettings,
  requests: patternsRequests,
  invariants: patternsInvariants,
  metrics: patternsMetrics,
  charts: [patternsActivity, patternsSums, patternsWaiting, deliveredAgain],
  bytes: patternsBytes,
  headline: patternsHeadline,
  keyMetric: 'messageCopies',
  bugs: patternsBugs,
  placements: patternsPlacements,
  limit: { nodes: 200 },
});
