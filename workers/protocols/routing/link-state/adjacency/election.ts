/** The election of a segment's designated router and its backup (RFC 2328, section 9.4). */
import type { NodeId } from '../../../../core/model/topology.ts';
import type { Candidacy } from '../state.ts';

/** A candidate for designated router. `rank` is its position in router ID order, and breaks ties in priority. */
export type Candidate = Candidacy & { readonly node: NodeId; readonly rank: number };
export type Elected = Pick<Candidacy, 'designated' | 'backup'>;

function best(candidates: readonly Candidate[]): NodeId | null {
  let first: Candidate | null = null;
  for (const one of candidates) {
    if (!first || one.priority > first.priority || (one.priority === first.priority && one.rank > first.rank)) {
      first = one;
    }
  }
  return first && first.node;
}

/**
 * Picks the backup and then the designated router (RFC 2328, 9.4, steps 2 and 3). A router keeps its role, so one that
 * joins later does not preempt it.
 */
function choose(candidates: readonly Candidate[]): Elected {
  const others = candidates.filter(({ node, designated }) => designated !== node);
  const standing = others.filter(({ node, backup }) => backup === node);
  const backup = best(standing.length > 0 ? standing : others);
  return { designated: best(candidates.filter(({ node, designated }) => designated === node)) ?? backup, backup };
}

/**
 * Elects the designated router and its backup.
 * @param own the router that runs the election
 * @param others its neighbours in state 2-Way or beyond
 */
export function electDesignatedRouter(own: Candidate, others: readonly Candidate[]): Elected {
  const among = (self: Candidate): readonly Candidate[] => [self, ...others].filter(({ priority }) => priority > 0);
  const first = choose(among(own));
  const changes = ({ designated, backup }: Elected): string => `${designated === own.node} ${backup === own.node}`;
  // A router that gains or loses a role repeats the election, so that no router is both designated router and backup
  // (RFC 2328, 9.4, step 4).
  return changes(first) === changes(own) ? first : choose(among({ ...own, ...first }));
}
