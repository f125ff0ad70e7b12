import { edf } from './edf.ts';
import { fastWrr } from './fast-wrr.ts';
import { first } from './first.ts';
import { interleavedWrr } from './interleaved-wrr.ts';
import { leastConnections } from './least-connections.ts';
import { leastconn } from './leastconn.ts';
import { maglev } from './maglev.ts';
import { peakEwma } from './peak-ewma.ts';
import type { Policy, PolicyId } from './policy.ts';
import { powerOfTwo } from './power-of-two.ts';
import { random } from './random.ts';
import { rehash } from './rehash.ts';
import { ringHash } from './ring-hash.ts';
import { roundRobin } from './round-robin.ts';
import { shortestQueue } from './shortest-queue.ts';
import { smoothWrr } from './smooth-wrr.ts';
import { sourceHash } from './source-hash.ts';
import { staticRr } from './static-rr.ts';
import { weightedLeastConnections } from './weighted-least-connections.ts';
import { weightedRandom } from './weighted-random.ts';
import { wrr } from './wrr.ts';

/** All policies, the simplest first. */
export const policies: readonly Policy[] = [
  roundRobin,
  random,
  weightedRandom,
  wrr,
  interleavedWrr,
  smoothWrr,
  edf,
  fastWrr,
  staticRr,
  leastConnections,
  weightedLeastConnections,
  leastconn,
  first,
  peakEwma,
  powerOfTwo,
  shortestQueue,
  sourceHash,
  rehash,
  ringHash,
  maglev,
];

/** The policy with this id. @throws Error if there is none */
export function policyOf(id: PolicyId): Policy {
  const found = policies.find((policy) => policy.id === id);
  if (!found) throw new Error(`There is no policy ${id}`);
  return found;
}
