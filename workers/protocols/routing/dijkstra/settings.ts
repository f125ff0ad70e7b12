import type { Settings } from '../../../core/model/setting.ts';

/** By default, every node computes its own paths in one event. */
export const dijkstraSettings = {
  /** The source node of the paths; empty: the node that computes them. */
  source: { type: 'node', default: '', live: { at: null, here: true } },
  /**
   * If true, each settled node and each relaxed edge is an event of its own; otherwise the whole search is one event.
   */
  stepped: { type: 'boolean', default: false },
} as const satisfies Settings;
