import { defineEntry } from '../../../core/model/protocol.ts';
import { bittorrentHeadline } from './headline.ts';
import { bittorrentBytes } from './bytes.ts';
import { progressChart, uploadChart } from './charts.ts';
import { bittorrentBugs, bittorrentInvariants, bittorrentMetrics } from './checks.ts';
import { bittorrentPresenter } from './panels.ts';
import { bittorrent } from './protocol.ts';
import { bittorrentRequests, bittorrentSettings } from './settings.ts';
import { overTcp } from '../../shared/layers/lower-layers.ts';
import { metricResult } from '../../shared/results.ts';

export const bittorrentDefinition = defineEntry({
  protocol: bittorrent,
  presenter: bittorrentPresenter,
  settings: bittorrentSettings,
  requests: bittorrentRequests,
  invariants: bittorrentInvariants,
  metrics: bittorrentMetrics,
  charts: [progressChart, uploadChart],
  headline: bittorrentHeadline,
  keyMetric: 'filesComplete',
  result: metricResult('filesComplete'),
  bugs: bittorrentBugs,
  bytes: bittorrentBytes,
  lowerLayers: (_config, nodes) => [overTcp(nodes, 'bittorrent')],
  limit: { nodes: 50 },
});
