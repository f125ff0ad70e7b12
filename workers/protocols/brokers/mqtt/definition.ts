import { defineEntry } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { handledRate, publishedRate } from '../delivery/throughput.ts';
import { mqttUnsimulated } from './unsimulated.ts';
import { mqttBytes } from './bytes.ts';
import { deliveryWarnings, retainedDeliveries } from './charts.ts';
import { mqttAccounting, mqttBugs, mqttInvariants } from './checks.ts';
import { mqttPresenter } from './panels.ts';
import { mqtt } from './protocol.ts';
import { mqttRequests, mqttSettings } from './settings.ts';
import { mqttWarnings } from './warnings.ts';
import { overTcp } from '../../shared/layers/lower-layers.ts';
import { metricResult, singleBrokerResult } from '../../shared/results.ts';
import { configOf } from '../../shared/folds/access.ts';
import { findNoBroker } from '../../shared/folds/conditions.ts';

/** Where MQTT only carries another protocol, that protocol counts the work, which would otherwise count twice. */
function hasOwnMessages({ processes }: Scenario): boolean {
  const isListed = (value: unknown): boolean => Array.isArray(value) && value.length > 0;
  return processes.some(
    ({ protocol, config }) => protocol === mqtt.name && (isListed(config['producers']) || !isListed(config['carries'])),
  );
}

export const mqttDefinition = defineEntry({
  protocol: mqtt,
  bytes: mqttBytes,
  presenter: mqttPresenter,
  settings: mqttSettings,
  unsimulated: mqttUnsimulated,
  requests: mqttRequests,
  invariants: mqttInvariants,
  metrics: mqttAccounting.metrics,
  charts: [
    mqttAccounting.deliveries,
    deliveryWarnings,
    retainedDeliveries,
    publishedRate,
    handledRate,
    mqttAccounting.messages,
  ],
  headline: { ...mqttAccounting.headline, concerns: hasOwnMessages },
  keyMetric: 'messagesStored',
  result: singleBrokerResult(metricResult('messagesHandledAgain')),
  bugs: mqttBugs,
  warnings: mqttWarnings,
  lowerLayers: (_config, nodes) => [overTcp(nodes, 'mqtt')],
  conditions: {
    on: [],
    find: (worldView) =>
      findNoBroker(
        worldView,
        worldView.nodes.filter((node) => configOf(mqtt, worldView, node)?.broker === node),
      ),
  },
  limit: { nodes: 500 },
});
