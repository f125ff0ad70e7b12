/** Cases that were compared with a real system and are in no fixture. docs/fidelity.md counts them, so none is dropped. */

type Unrecorded = {
  readonly cases: number;
  readonly differing: number;
  /** Only the cases that differed without a warning were counted. */
  readonly isLowerBound?: true;
  /** What differed without a warning. */
  readonly differences: readonly string[];
};

export const unrecorded: { readonly [suite: string]: Unrecorded } = {
  // Seeds 201 to 400, and 50001 to 50500.
  tcp: {
    cases: 700,
    differing: 3,
    isLowerBound: true,
    differences: [
      '3 cases: after losses, the window may differ from Linux’s by one segment, which can add a round trip. Without SACK, three duplicate ACKs for the first segment may not cause a fast retransmit on Linux',
    ],
  },
  // Seeds 51 to 200.
  compose: {
    cases: 150,
    differing: 1,
    differences: [
      '1 case: after a chain of `extends` that sets a variable, changes it and sets it back, Compose keeps the change, and Netsplit the last value',
      'Not generated: `!reset` of a single variable, which Compose ignores where the earlier variables are a list, and Netsplit follows',
    ],
  },
  // Seeds 5001 to 5100.
  etcd: {
    cases: 100,
    differing: 4,
    differences: [
      '2 cases: the handover of a leader that was stopped overtook another fault',
      '1 case: etcd elected nobody in time in a partly connected cluster without PreVote',
      '1 case: two followers missed requests, for an unknown reason',
    ],
  },
  // Seeds 1 to 10, over etcd's v3 API.
  patroni: {
    cases: 10,
    differing: 2,
    differences: [
      '1 case: a frozen primary woke, took the lock from its successor, and so lost 134 synchronous writes. See [below](#a-databases-failover)',
      '1 case: after a cut of 4 s, synchronous writes failed for 7.2 s, and in Netsplit for 4.2 s',
    ],
  },
  // Seeds 5001 to 5060.
  nginx: { cases: 60, differing: 0, differences: [] },
  // Seeds 1028, 1033, and 7001 to 7100.
  haproxy: {
    cases: 102,
    differing: 3,
    differences: [
      '3 cases: HAProxy’s health checks came late. In two of them that was by about 50 ms after a check had timed out, and so on the other side of a fault',
    ],
  },
  // Seeds 1001 to 1060 on an overloaded machine, the 17 misses among them once more, and 2001 to 2036.
  // Then 33 repeats of ten recorded cases, and 34 of the seeds 6001 to 6130 with a broker's fault.
  kafka: {
    cases: 180,
    differing: 48,
    differences: [
      '48 cases, to which the model is tuned: mostly longer real waits, and other duplicates or assignments. Eleven of them agreed when the machine was idle',
    ],
  },
  // Each seed on an overloaded machine, and seed 8 twice.
  'kafka-experiments': { cases: 18, differing: 7, differences: [] },
  'kafka-newest': { cases: 17, differing: 10, differences: [] },
  'kafka-answers': {
    cases: 10,
    differing: 3,
    differences: [
      '1 case: in earlier revisions of `broker-consumer-protocol`, the answer depends on who joins first',
      '2 cases: in `broker-exactly-once` and a variant of `broker-pipeline`, billing began a second late on an overloaded machine, and its crash did not have the effect that the answer names',
    ],
  },
  // Seeds 70001 to 70100.
  rabbitmq: {
    cases: 100,
    differing: 2,
    differences: ['1 case: the length of a queue after a crash', '1 case: the order in a queue that gets dead letters'],
  },
};
