/** Classic bugs in algorithms that are written with the public interface: what a hunt is measured by. */
import lock from './lock.ts';
import paxos from './paxos.ts';
import primaryBackup from './primary-backup.ts';
import raft from './raft.ts';

export const classicAlgorithms = [raft, paxos, lock, primaryBackup];

/** The hunt was tuned on these bugs. The others were only run to see that they are found. */
export const TUNED_ON = new Set([
  'unsaved-vote',
  'figure-8',
  'vote-counted-twice',
  'local-read',
  'old-vote',
  'longer-log-wins',
  'old-ack',
  'unsaved-promise',
  'last-promise-wins',
  'accept-is-no-promise',
  'old-grant',
  'old-request',
  'answers-early',
  'old-copy',
]);

/** In a cluster of three, one vote or acknowledgement of another node is a majority already. */
export const NODES_NEEDED: { readonly [bug: string]: number } = { 'vote-counted-twice': 5, 'old-ack': 5 };
