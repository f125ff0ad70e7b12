import type { BugSwitch } from '../../../core/model/protocol.ts';

/** The bugs that a user can switch on in atomic commit. Each disables one rule, and cites the rule's source. */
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
