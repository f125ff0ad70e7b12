/**
 * Crash vectors record the latest restart (incarnation) of each replica. A replica that crashes forgets the replies
 * that it has sent, so replies from an earlier incarnation must not count towards a quorum. See "crash-consistent
 * quorums" in Michael et al., DISC 2017, section 3.
 */
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/**
 * An entry of a crash vector: `since` is the node's clock at its restart. A node without an entry has never crashed.
 */
export type Incarnation = { readonly node: NodeId; readonly since: Nanoseconds };

export function incarnationOf(lives: readonly Incarnation[], node: NodeId): Nanoseconds {
  return lives.find((life) => life.node === node)?.since ?? 0;
}

/**
 * Merges crash vector entries, keeping the latest incarnation of each replica. The result is in the order of `peers`.
 */
export function newestIncarnations(peers: readonly NodeId[], lives: readonly Incarnation[]): readonly Incarnation[] {
  return peers.flatMap((node) => {
    const since = lives.reduce((newest, life) => (life.node === node ? Math.max(newest, life.since) : newest), 0);
    return since === 0 ? [] : [{ node, since }];
  });
}

/**
 * Discards the replies whose sender has crashed since sending them, according to the receiver's crash vector (`known`)
 * or the crash vector in any of the replies.
 */
export function ofTheLiving<
  Answer extends { readonly from: NodeId; readonly message: { readonly lives: readonly Incarnation[] } },
>(answers: readonly Answer[], known: readonly Incarnation[]): readonly Answer[] {
  const all = [...known, ...answers.flatMap(({ message }) => message.lives)];
  return answers.filter(({ from, message }) =>
    all.every(({ node, since }) => node !== from || since <= incarnationOf(message.lives, from)),
  );
}
