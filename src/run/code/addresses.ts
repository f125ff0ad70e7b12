/** The ids of runs whose scenario is made on the page. Each such run has its own URL, under which it is stored. */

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

/** A fresh id for a new Maelstrom node. The default challenge is the first with both gossip and faults. */
export function newMaelstromNodeId(challenge = '3c'): string {
  return `my-node-${challenge}-${Date.now().toString(36)}`;
}

export function challengeInRunId(id: string): string | undefined {
  return NODE.exec(id)?.[1];
}

export function exampleInRunId(id: string): string | undefined {
  return ALGORITHM.exec(id)?.[1];
}

/** Whether an id is that of the file which `netsplit serve FILE` shows. */
export function isServed(id: string): boolean {
  return SERVED.test(id);
}

export function isOwnCode(id: string): boolean {
  return ALGORITHM.test(id) || NODE.test(id) || isServed(id);
}
