/** The scenarios of which each release since 0.3.0 has left a recording and a scenario file. */
export const ofTwelveFamilies = [
  'routing-policies-two-outcomes',
  'balance-round-robin',
  'raft-small',
  'paxos-round',
  'message-chunks',
  'broker-zeromq-linger',
  'commit-count',
  'coordination-session',
  'application-fast-clock',
  'system-metastable',
  'algorithm-lamport-clocks',
  'maelstrom-lost-message',
];
