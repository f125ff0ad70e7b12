import type { BugSwitch } from '../../../core/model/protocol.ts';

/** The bugs that a user can switch on in Multi-Paxos. Each disables one rule, and cites the rule's source. */
export const multiPaxosBugs: readonly BugSwitch[] = [
  {
    name: 'accepted-forgotten',
    rule: 'Paxos Made Simple, section 2.2, phase 1 (b): a promise tells the highest-numbered proposal that was accepted',
  },
  {
    name: 'any-ballot-accepted',
    rule: 'Paxos Made Simple, section 2.2, phase 2 (b): nothing is accepted below a ballot that was promised',
  },
  {
    name: 'majority-floor-half',
    rule: 'Paxos Made Simple, section 2.2: a majority of n acceptors is ⌊n / 2⌋ + 1 of them',
  },
  {
    name: 'read-unconfirmed',
    rule: 'Paxos Made Live, section 5.2: a master that has been replaced must not answer reads',
  },
];
