import type { RouteMemory } from '../../../core/model/size-limit.ts';

/** Each router keeps a route to every router whose distance is below infinity. */
export const distanceVectorMemory: RouteMemory = {
  bytes: 250,
  bytesPerLink: 10,
  hops({ infinity, triggeredUpdates, triggeredWaitMax, updateInterval, updateJitter }, time, { cost, latency }) {
    const wait = triggeredUpdates === true ? Number(triggeredWaitMax) : Number(updateInterval) + Number(updateJitter);
    return Math.floor(Math.min((Number(infinity) - 1) / cost, time / Math.max(1, wait + latency)));
  },
};
