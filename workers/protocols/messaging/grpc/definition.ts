import { defineEntry } from '../../../core/model/protocol.ts';
import { grpcHeadline } from './headline.ts';
import { grpcStreamBytes } from './bytes.ts';
import { activityChart } from './charts.ts';
import { grpcBugs, grpcInvariants, grpcMetrics } from './checks.ts';
import { grpcPresenter } from './panels.ts';
import { grpc } from './protocol.ts';
import { grpcSettings } from './settings.ts';
import { overTcp } from '../../shared/layers/lower-layers.ts';

export const grpcDefinition = defineEntry({
  protocol: grpc,
  presenter: grpcPresenter,
  settings: grpcSettings,
  invariants: grpcInvariants,
  metrics: grpcMetrics,
  charts: [activityChart],
  headline: grpcHeadline,
  keyMetric: 'handledMessages',
  bugs: grpcBugs,
  bytes: grpcStreamBytes,
  lowerLayers: (_config, nodes) => [overTcp(nodes, 'grpc')],
  limit: { nodes: 1_000 },
});
