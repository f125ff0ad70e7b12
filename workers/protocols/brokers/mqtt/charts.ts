import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { configOf } from '../../shared/folds/access.ts';
import { mqttAccounting } from './checks.ts';
import { mqtt } from './protocol.ts';

const { deliveries } = mqttAccounting;

/** Where MQTT carries another protocol, the warnings are left to the carried protocol. */
export const mqttDeliveries: ChartFold = {
  ...deliveries,
  read(value, time, worldView) {
    const reading = deliveries.read(value, time, worldView);
    const carries = worldView.nodes.some((node) => configOf(mqtt, worldView, node)?.carries.length);
    return carries ? { ...reading, warnings: [] } : reading;
  },
};
