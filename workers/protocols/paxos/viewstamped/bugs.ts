import type { BugSwitch } from '../../../core/model/protocol.ts';

/** The bugs that a user can switch on in Viewstamped Replication. Each disables one rule, and cites its source. */
export const viewstampedBugs: readonly BugSwitch[] = [
  {
    name: 'longest-log-taken',
    rule: 'Viewstamped Replication Revisited, section 4.2, step 3: the new log is that of the latest normal view, and only among those the longest',
  },
  {
    name: 'recovery-skipped',
    rule: 'Viewstamped Replication Revisited, section 4.3: a replica that has crashed takes part in nothing until it has recovered',
  },
  {
    name: 'majority-floor-half',
    rule: 'Viewstamped Replication Revisited, section 2: each step needs a quorum of f + 1 of 2f + 1 replicas',
  },
];
