/**
 * Run ids for the user's own code: an algorithm, a Maelstrom node, or a file of `netsplit serve`. The id is part of the
 * run's URL, under which the run is stored.
 */

const ALGORITHM = /^my-algorithm-(?:([a-z0-9-]+)-)?[a-z0-9]+$/;
const NODE = /^my-node-(\d[a-z]?)-[a-z0-9]+$/;
const SERVED = /^served-[a-f0-9]+$/;

/**
 * A fresh id for a new algorithm.
 * @param example the example from which its code starts
 */
export function newAlgorithmId(example?: string): string {
  return ['my-algorithm', ...(example === undefined ? [] : [example]), Date.now().toString(36)].join('-');
}

/**
 * A fresh run id for a new Maelstrom node. The default is Gossip Glomers challenge 3c (fault-tolerant broadcast), the
 * first challenge with both gossip and faults.
 */
export function newMaelstromNodeId(challenge = '3c'): string {
  return `my-node-${challenge}-${Date.now().toString(36)}`;
}

export function challengeInRunId(id: string): string | undefined {
  return NODE.exec(id)?.[1];
}

export function exampleInRunId(id: string): string | undefined {
  return ALGORITHM.exec(id)?.[1];
}

/** Whether a run id refers to the file given to `netsplit serve FILE`. */
export function isServed(id: string): boolean {
  return SERVED.test(id);
}

export function isOwnCode(id: string): boolean {
  return ALGORITHM.test(id) || NODE.test(id) || isServed(id);
}
