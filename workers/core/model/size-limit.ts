/**
 * The largest network on which a protocol runs well, declared as `limit` in the protocol's `definition.ts`.
 * docs/limits.md says how it is measured.
 */
import type { JsonObject } from '../util/json.ts';
import type { Nanoseconds } from './time.ts';

export type SizeLimit = {
  /** The recommended maximum number of nodes. A larger run gets a warning that it may be slow. */
  readonly nodes: number;
  /**
   * For flooding protocols: the maximum number of links in a network of `nodes` nodes. A network with fewer nodes may
   * have proportionally more links.
   */
  readonly links?: number;
  /** For routing protocols whose tables may exceed the memory: an estimate of the tables' size. */
  readonly memory?: RouteMemory;
};

/** Estimates the memory of routing tables. The estimate is a lower bound, so that no run is refused that would fit. */
export type RouteMemory = {
  /** The memory per route: a node with n links needs `bytes + n * bytesPerLink` for each route in its table. */
  readonly bytes: number;
  readonly bytesPerLink: number;
  /**
   * The radius, in hops, within which a node has learnt all routes by `time`, assuming that no link has a higher cost
   * or latency than `worst`.
   */
  hops(config: JsonObject, time: Nanoseconds, worst: { readonly cost: number; readonly latency: Nanoseconds }): number;
};
