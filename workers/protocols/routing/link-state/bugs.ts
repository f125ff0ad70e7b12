/**
 * The bugs that a user can switch on in Link-State routing. Each disables one rule of the protocol, and an invariant
 * detects the result.
 */
import type { BugSwitch } from '../../../core/model/protocol.ts';

export const linkStateBugs: readonly BugSwitch[] = [
  {
    name: 'flood-without-sequence',
    rule: 'RFC 2328 13 (5): a received LSA is installed and flooded only if it is newer than the copy in the database',
  },
  {
    name: 'no-age',
    rule: 'RFC 2328 13.3 and 14: an LSA grows older on each link and in each database, and is flushed at MaxAge',
  },
  {
    name: 'no-min-ls-arrival',
    rule: 'RFC 2328 13 (5)(a): an LSA that is flooded again within MinLSArrival is dropped',
  },
  {
    name: 'forward-before-acknowledged',
    rule: 'RFC 2328 13.3 and 13.6: an LSA that was sent on is sent again until the neighbour has acknowledged it',
  },
  { name: 'spf-for-every-lsa', rule: 'RFC 8405 5.1: a delay gathers the LSAs of one failure for one run of Dijkstra' },
];
