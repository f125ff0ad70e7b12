import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import { deliveries } from '../delivery/deliveries.ts';
import type { Config } from './state.ts';

/** Where MQTT carries another protocol, that one says which losses matter. */
export const mqttDeliveries: ChartFold = {
  ...deliveries,
  read(value, time, worldView) {
    const reading = deliveries.read(value, time, worldView);
    const carries = worldView.nodes.some(
      (node) => (worldView.config(node, 'mqtt') as Config | undefined)?.carries.length,
    );
    return carries ? { ...reading, warnings: [] } : reading;
  },
};
