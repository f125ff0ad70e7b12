/** A configuration file has no times of work, so the capacity of an imported system is at first that of the defaults. */
import type { Scenario } from '../../../core/model/scenario.ts';
import { objectIn, type JsonObject } from '../../../core/util/json.ts';

const doesWork = ({ is }: JsonObject): boolean => is === 'service' || is === 'cache' || is === 'database';

/**
 * Whether the system was imported, and nobody has given a time of work since.
 * @param limiting the part that sets the capacity: once that is known, only its time counts
 */
export function restsOnDefaults({ source }: Scenario, limiting?: string | null): boolean {
  const { imported, parts } = source?.document ?? {};
  if (!imported || !parts) return false;
  const { assumedWork } = objectIn(imported);
  const bottleneck = objectIn(objectIn(parts)[limiting ?? '']);
  const deciding = doesWork(bottleneck) ? [bottleneck] : Object.values(objectIn(parts)).map(objectIn);
  return deciding.every(({ work = assumedWork, steps, endpoints }) => work === assumedWork && !steps && !endpoints);
}
