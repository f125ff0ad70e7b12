import { defineEntry } from '../../../core/model/protocol.ts';
import { fleetHeadline } from './headline.ts';
import { fleetBytes } from './bytes.ts';
import { alarmChart } from './charts.ts';
import { fleetBugs, fleetInvariants, fleetMetrics } from './checks.ts';
import { fleetPresenter } from './panels.ts';
import { fleet } from './protocol.ts';
import { fleetSettings } from './settings.ts';
import { metricResult } from '../../shared/results.ts';

export const fleetDefinition = defineEntry({
  protocol: fleet,
  presenter: fleetPresenter,
  settings: fleetSettings,
  invariants: fleetInvariants,
  metrics: fleetMetrics,
  charts: [alarmChart],
  headline: fleetHeadline,
  keyMetric: 'readingsDropped',
  result: metricResult('readingsDropped', 'alarmsLate'),
  bugs: fleetBugs,
  bytes: fleetBytes,
  limit: { nodes: 1_000 },
});
