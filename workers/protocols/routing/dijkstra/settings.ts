import type { Settings } from '../../../core/model/setting.ts';

/** The settings of Dijkstra's algorithm. By default, every node computes its own shortest paths in a single event. */
export const dijkstraSettings = {
  /** The node from which shortest paths are computed. If empty, each node uses itself as the source. */
  source: { type: 'node', default: '', live: { at: null, here: true } },
  /**
   * If true, each settled node and each relaxed edge is an event of its own; otherwise the whole search is one event.
   */
  stepped: { type: 'boolean', default: false },
} as const satisfies Settings;
