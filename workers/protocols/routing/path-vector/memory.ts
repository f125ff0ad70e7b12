import type { RouteMemory } from '../../../core/model/size-limit.ts';

/** Each network keeps a path to every other one, and the routes received from and sent to each neighbour. */
export const pathVectorMemory: RouteMemory = {
  bytes: 250,
  bytesPerLink: 90,
  hops({ origins, providers, rankings, advertisementInterval }, time, { latency }) {
    // With few origins, or with policies, any number of routes may never be advertised.
    if ([origins, providers, rankings].some((list) => Array.isArray(list) && list.length > 0)) return 0;
    return Math.floor(time / Math.max(1, Number(advertisementInterval) + 3 * latency));
  },
};
