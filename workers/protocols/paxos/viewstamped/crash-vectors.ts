/**
 * Which replicas have crashed, and since when each lives again (a crash vector). What a replica said in an earlier life
 * it does not know any more, so it counts no longer in any majority: "crash-consistent quorums" (Michael et al., DISC
 * 2017, section 3).
 */
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { NodeId } from '../../../core/model/topology.ts';

/** `since`: what its clock showed when it came back. Who is not listed has never crashed. */
export type Incarnation = { readonly node: NodeId; readonly since: Nanoseconds };

export function incarnationOf(lives: readonly Incarnation[], node: NodeId): Nanoseconds {
  return lives.find((life) => life.node === node)?.since ?? 0;
}

/** The newest life of each, in the order of the replicas. */
export function newestIncarnations(peers: readonly NodeId[], lives: readonly Incarnation[]): readonly Incarnation[] {
  return peers.flatMap((node) => {
    const since = lives.reduce((newest, life) => (life.node === node ? Math.max(newest, life.since) : newest), 0);
    return since === 0 ? [] : [{ node, since }];
  });
}

/** Answers whose senders have not crashed since, as far as any of the answers or the receiver knows. */
export function ofTheLiving<
  Answer extends { readonly from: NodeId; readonly message: { readonly lives: readonly Incarnation[] } },
>(answers: readonly Answer[], known: readonly Incarnation[]): readonly Answer[] {
  const all = [...known, ...answers.flatMap(({ message }) => message.lives)];
  return answers.filter(({ from, message }) =>
    all.every(({ node, since }) => node !== from || since <= incarnationOf(message.lives, from)),
  );
}
