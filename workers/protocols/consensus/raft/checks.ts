/** Raft's invariants, metrics and switchable bugs. */
import type { Invariant } from '../../../core/model/invariant.ts';
import { electionInvariants } from './checks/elections.ts';
import { leaseInvariants } from './checks/leases.ts';
import { logInvariants } from './checks/logs.ts';
import { progressInvariants } from './checks/progress.ts';

export { raftBugs } from './bugs.ts';
export { raftMetrics } from './checks/metrics.ts';

export const raftInvariants: readonly Invariant[] = [
  ...electionInvariants,
  ...logInvariants,
  ...progressInvariants,
  ...leaseInvariants,
];
