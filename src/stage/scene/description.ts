import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { LaneView } from './lane-view.ts';

/** What the legend and other text around the stage need to know about the drawing. */
export type StageDescription = {
  /** Whether anything spreads through the network by versions. */
  readonly spreads: boolean;
  /** The root of the tree that is drawn heavy. */
  readonly root: NodeId | null;
  readonly empty: boolean;
  /** Whether a majority of some nodes decides. */
  readonly cluster: boolean;
  /** Whether a search is drawn step by step. */
  readonly searches: boolean;
  /** Whether the gossip overlay is in use. */
  readonly hasGossip: boolean;
  /** Whether nodes point at each other. */
  readonly hasArrows: boolean;
  /** What is to be seen on lanes; null where there are none. */
  readonly lanes: LanesDescription | null;
};

export type LanesDescription = {
  /** Whether any server has a queue, even an empty one. */
  readonly waits: boolean;
  /** A server shows its capacity. */
  readonly hasRates: boolean;
  /** Whether a balancer chooses among several lanes. */
  readonly chooses: boolean;
  /** A balancer has looked at servers that it did not take. */
  readonly appearanceAround: boolean;
  /** Whether a node watches a ticket. */
  readonly watches: boolean;
  /** Nodes show replicated logs. */
  readonly hasLogs: boolean;
  /** The names of a log with a follower that is in sync, and of one with a follower that is not; empty without any. */
  readonly follower: string;
  readonly laggard: string;
};

/** Reports the description whenever it changes. A mark that has once appeared on the lanes stays in the legend. */
export function describer(
  described: (description: StageDescription) => void,
): (seen: Omit<StageDescription, 'lanes'>, lanes: LaneView | null) => void {
  let last = '';
  let chooses = false;
  let appearanceAround = false;
  let watches = false;
  let follower = '';
  return (seen, lanes) => {
    chooses ||= lanes?.chooses ?? false;
    appearanceAround ||= lanes?.hasCandidates ?? false;
    watches ||= lanes?.watches ?? false;
    follower ||= lanes?.logWith('open') ?? '';
    const description: StageDescription = {
      ...seen,
      lanes: lanes && {
        waits: lanes.waits,
        hasRates: lanes.hasRates,
        hasLogs: lanes.hasLogs,
        follower,
        laggard: lanes.logWith('hatched') ?? '',
        chooses,
        appearanceAround,
        watches,
      },
    };
    const next = JSON.stringify(description);
    if (next === last) return;
    last = next;
    described(description);
  };
}
