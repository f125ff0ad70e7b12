import { defineProtocol } from '../../../core/model/protocol.ts';
import { handledRate, publishedRate } from '../delivery/throughput.ts';
import { mqttUnsimulated } from '../unsimulated.ts';
import { mqttBytes } from './bytes.ts';
import { mqttDeliveries } from './charts.ts';
import { mqttBugs, mqttInvariants, mqttMetrics } from './checks.ts';
import { mqttView } from './panels.ts';
import { mqtt } from './protocol.ts';
import { mqttRequests, mqttSettings } from './settings.ts';

export const mqttDefinition = defineProtocol({
  protocol: mqtt,
  bytes: mqttBytes,
  view: mqttView,
  settings: mqttSettings,
  unsimulated: mqttUnsimulated,
  requests: mqttRequests,
  invariants: mqttInvariants,
  metrics: mqttMetrics,
  charts: [mqttDeliveries, publishedRate, handledRate],
  bugs: mqttBugs,
  limit: { nodes: 500 },
});
