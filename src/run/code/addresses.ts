/** Ids of runs whose scenario is made on the page: each has an address of its own, and is kept under it. */

const ALGORITHM = /^my-algorithm-(?:([a-z0-9-]+)-)?[a-z0-9]+$/;
const NODE = /^my-node-(\d[a-z]?)-[a-z0-9]+$/;
const SERVED = /^served-[a-f0-9]+$/;

/** An address that no algorithm had before. @param example what the code is at first */
export function newAlgorithm(example?: string): string {
  return ['my-algorithm', ...(example === undefined ? [] : [example]), Date.now().toString(36)].join('-');
}

/** An address that no node had before. The first challenge in which nodes talk and fail is the usual beginning. */
export function newNode(challenge = '3c'): string {
  return `my-node-${challenge}-${Date.now().toString(36)}`;
}

export function challengeOf(id: string): string | undefined {
  return NODE.exec(id)?.[1];
}

export function exampleOf(id: string): string | undefined {
  return ALGORITHM.exec(id)?.[1];
}

/** Whether an id is that of the file which `netsplit serve FILE` shows. */
export function isServed(id: string): boolean {
  return SERVED.test(id);
}

export function isOwnCode(id: string): boolean {
  return ALGORITHM.test(id) || NODE.test(id) || isServed(id);
}
