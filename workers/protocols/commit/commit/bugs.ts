import type { BugSwitch } from '../../../core/model/protocol.ts';

/** Rules of atomic commit that can be turned off, each with where it stands. */
export const commitBugs: readonly BugSwitch[] = [
  {
    name: 'commit-without-all',
    rule: 'Consensus on Transaction Commit, section 2: the transaction commits only if every resource manager has prepared',
  },
  {
    name: 'prepared-forgotten',
    rule: 'Concurrency Control and Recovery in Database Systems, section 7.4: a yes is in the log before it is sent',
  },
];
