import { defineEntry } from '../../../core/model/protocol.ts';
import { probeHeadline } from './headline.ts';
import { discardBytes } from '../../shared/packets/discard.ts';
import { probeCharts } from './charts.ts';
import { probeMetrics } from './checks.ts';
import { probePresenter } from './panels.ts';
import { probe } from './protocol.ts';
import { probeRequests, probeSettings } from './settings.ts';
import { probeConditions } from './conditions.ts';

export const probeDefinition = defineEntry({
  protocol: probe,
  presenter: probePresenter,
  settings: probeSettings,
  requests: probeRequests,
  metrics: probeMetrics,
  unlistedMetrics: ['probeThroughputKbps'],
  charts: probeCharts,
  bytes: discardBytes,
  headline: probeHeadline,
  trials: { isExempt: ({ from, to }, node) => from !== '' && (node === from || node === to) },
  conditions: probeConditions,
  limit: { nodes: 1_000 },
});
