/** Ids of runs whose scenario is made on the page: each has an address of its own, and is kept under it. */

const ALGORITHM = /^my-algorithm-(?:([a-z0-9-]+)-)?[a-z0-9]+$/;
const SERVED = /^served-[a-f0-9]+$/;

/** An address that no algorithm had before. @param example what the code is at first */
export function newAlgorithm(example?: string): string {
  return ['my-algorithm', ...(example === undefined ? [] : [example]), Date.now().toString(36)].join('-');
}

export function exampleOf(id: string): string | undefined {
  return ALGORITHM.exec(id)?.[1];
}

/** Whether an id is that of the file which `netsplit serve FILE` shows. */
export function isServed(id: string): boolean {
  return SERVED.test(id);
}

export function isOwnCode(id: string): boolean {
  return ALGORITHM.test(id) || isServed(id);
}
