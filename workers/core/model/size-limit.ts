/**
 * How large a network a protocol runs well: what `limit` in its `definition.ts` says. docs/limits.md has the method.
 */
import type { JsonObject } from '../util/json.ts';
import type { Nanoseconds } from './time.ts';

export type SizeLimit = {
  /** Nodes that run the protocol. With more, a person is warned that the run may be slow. */
  readonly nodes: number;
  /**
   * Where every link carries news of every node: links among so many nodes. Fewer nodes may have more links, in
   * proportion.
   */
  readonly links?: number;
  /** Where the routes of a network that can be opened may not fit into memory. */
  readonly memory?: RouteMemory;
};

/** Lower bounds, so that no run is refused that would fit. */
export type RouteMemory = {
  /** Bytes for each route of a node, and more for each link of that node. */
  readonly bytes: number;
  readonly bytesPerLink: number;
  /** Over how many links a node has learnt of all others after so long, where no link is worse than `worst`. */
  hops(config: JsonObject, time: Nanoseconds, worst: { readonly cost: number; readonly latency: Nanoseconds }): number;
};
