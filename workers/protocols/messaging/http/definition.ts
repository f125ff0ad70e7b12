import { defineEntry } from '../../../core/model/protocol.ts';
import { httpHeadline } from './headline.ts';
import { httpBytes } from './bytes.ts';
import { httpCharts } from './charts.ts';
import { httpBugs, httpInvariants, pageComplete } from './checks.ts';
import { httpPresenter } from './panels.ts';
import { http } from './protocol.ts';
import { httpSettings } from './settings.ts';
import { overTcp } from '../../shared/layers/lower-layers.ts';
import { httpResult } from './result.ts';
import { httpParts } from './parts.ts';

export const httpDefinition = defineEntry({
  protocol: http,
  presenter: httpPresenter,
  settings: httpSettings,
  invariants: httpInvariants,
  metrics: [pageComplete],
  charts: [...httpCharts, httpParts],
  headline: httpHeadline,
  keyMetric: 'pageCompleteMs',
  resultMetrics: () => ['pageCompleteMs'],
  result: httpResult,
  bugs: httpBugs,
  bytes: httpBytes,
  lowerLayers: (_config, nodes) => [overTcp(nodes, 'http')],
  limit: { nodes: 1_000 },
});
