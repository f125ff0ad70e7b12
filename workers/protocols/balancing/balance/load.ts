import type { ConfigOf } from '../../../core/model/setting.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import type { balanceSettings } from './settings.ts';

/**
 * The `rate` setting that keeps the servers' workers busy for the fraction `load` of the time, on average; null if no
 * rate can be set.
 */
export function balanceAtLoad(config: ConfigOf<typeof balanceSettings>, load: number): JsonObject | null {
  const { servers, speeds, workers, serviceMean, loop, arrivals } = config;
  // With a closed loop or a replayed trace, the request rate is not a setting.
  if (loop === 'closed' || arrivals === 'trace' || serviceMean === 0 || servers.length === 0) return null;
  const speed = servers.reduce((sum, _server, index) => sum + (speeds[index] ?? 1), 0);
  return { rate: Number(((load * speed * workers * SECOND) / serviceMean).toPrecision(12)) };
}
