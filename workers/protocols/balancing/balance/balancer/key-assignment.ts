/** Tracks the current and the previous set of servers under a hashing policy, so that the page can draw moved keys. */
import { areMembers, membersOf, nobody } from '../../policies/members.ts';
import type { Candidate, PolicyId } from '../../policies/policy.ts';
import { clientsOf } from '../client.ts';
import type { KeyAssignment, Process } from '../state.ts';

/** The maximum number of keys drawn on the hash ring or table. */
const KEYS_MAX = 40;

/**
 * The request keys that the page draws, at most `KEYS_MAX`: `user-1`, `user-2` and so on, or the clients' names if the
 * setting `keys` is 0.
 */
function keysOf(self: Process): readonly string[] {
  const { keys } = self.config;
  return keys > 0
    ? Array.from({ length: Math.min(keys, KEYS_MAX) }, (_item, number) => `user-${number + 1}`)
    : clientsOf(self).slice(0, KEYS_MAX);
}

export function startKeyAssignment(self: Process): KeyAssignment {
  return { servers: self.config.servers, keys: keysOf(self), now: nobody, before: null };
}

export function reconfigureKeyAssignment(self: Process, assignment: KeyAssignment): KeyAssignment {
  return { ...assignment, servers: self.config.servers, keys: keysOf(self) };
}

export function isHashing(policy: PolicyId): boolean {
  return policy === 'ring-hash' || policy === 'maglev' || policy === 'source-hash';
}

/**
 * Records which servers a hashing policy has just chosen among. If that set has changed, the previous set is kept, even
 * across a change of policy, so that the page can show which keys moved.
 */
export function keyAssignmentAfter(
  assignment: KeyAssignment,
  policy: PolicyId,
  candidates: readonly Candidate[],
): KeyAssignment {
  if (!isHashing(policy) || areMembers(assignment.now, candidates)) return assignment;
  return {
    ...assignment,
    now: membersOf(candidates),
    before: assignment.now.indices.length === 0 ? null : assignment.now,
  };
}
