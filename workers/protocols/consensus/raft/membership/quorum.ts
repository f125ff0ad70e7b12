/**
 * Quorums. A joint configuration (C_old,new) needs a majority of both the old and the new voters (Raft paper, section
 * 6).
 */
import type { Mutable } from '../../../../core/util/json.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { Process } from '../persistence.ts';
import type { Configuration, State } from '../state.ts';

/** The size of a majority of n voters: ⌊n / 2⌋ + 1. */
export function majoritySize(self: Pick<Process, 'bug'>, voters: readonly NodeId[]): number {
  const half = voters.length >> 1;
  return self.bug('majority-floor-half') ? Math.max(1, half) : half + 1;
}

/**
 * The sets of voters that must each reach a majority: one set, or the new and the old voters in a joint configuration.
 */
export function quorumGroups({ voters, votersOld }: Configuration): readonly (readonly NodeId[])[] {
  return votersOld.length === 0 ? [voters] : [voters, votersOld];
}

/** Whether the servers for which `has` is true form a majority (of each half of a joint configuration). */
export function isQuorum(
  self: Pick<Process, 'bug'>,
  configuration: Configuration,
  has: (server: NodeId) => boolean,
): boolean {
  return quorumGroups(configuration).every((voters) => countOf(voters, has) >= majoritySize(self, voters));
}

function countOf(voters: readonly NodeId[], has: (server: NodeId) => boolean): number {
  let count = 0;
  for (const server of voters) if (has(server)) count++;
  return count;
}

/**
 * The highest value of `numberOf` (a matchIndex, say) that a majority of the voters has reached; in a joint
 * configuration, a majority of both the old and the new voters.
 */
export function reachedByMajority(
  self: Pick<Process, 'bug'>,
  configuration: Configuration,
  numberOf: (server: NodeId) => number,
): number {
  let reached = Infinity;
  for (const voters of quorumGroups(configuration)) {
    reached = Math.min(reached, descending(voters, numberOf)[majoritySize(self, voters) - 1] ?? 0);
  }
  return reached;
}

/** The voters' values in descending order. An insertion sort, because voters are few and their values mostly equal. */
function descending(voters: readonly NodeId[], numberOf: (server: NodeId) => number): readonly number[] {
  const numbers: number[] = [];
  for (const server of voters) {
    const number = numberOf(server);
    let at = numbers.length;
    for (; at > 0 && numbers[at - 1]! < number; at--) numbers[at] = numbers[at - 1]!;
    numbers[at] = number;
  }
  return numbers;
}

/**
 * For a note: how many voters agree, and how many are needed. In a joint configuration, the `…Old` fields count the old
 * voters.
 */
export type Tally = {
  readonly count: number;
  readonly majority: number;
  readonly servers: number;
  readonly form?: 'joint';
  readonly countOld?: number;
  readonly majorityOld?: number;
  readonly serversOld?: number;
};

export function tallyOf(
  self: Pick<Process, 'bug'>,
  { voters, votersOld }: Configuration,
  has: (server: NodeId) => boolean,
): Tally {
  const tally = { count: countOf(voters, has), majority: majoritySize(self, voters), servers: voters.length };
  if (votersOld.length === 0) return tally;
  return {
    ...tally,
    form: 'joint',
    countOld: countOf(votersOld, has),
    majorityOld: majoritySize(self, votersOld),
    serversOld: votersOld.length,
  };
}

/**
 * Adds a count of voters to a note's arguments in place, because object spread is slow and this runs for every entry
 * and every read.
 */
export function withTally<Args extends object>(args: Args, tally: Tally): Args & Tally {
  if (tally.form) return { ...args, ...tally };
  const counted = args as Args & Mutable<Tally>;
  counted.count = tally.count;
  counted.majority = tally.majority;
  counted.servers = tally.servers;
  return counted;
}

/** A count of voters in which only this server agrees, for a note that says how many are needed. */
export function tallyOfOwnVote(self: Pick<Process, 'bug' | 'id'>, configuration: Configuration): Tally {
  return tallyOf(self, configuration, (server) => server === self.id);
}

/** Counts the votes that a candidate has been granted. */
export function votesOf(
  self: Pick<Process, 'bug'>,
  { configuration, votes }: Pick<State, 'configuration' | 'votes'>,
): Tally {
  const granted = new Set(votes.filter((vote) => vote.granted).map((vote) => vote.server));
  return tallyOf(self, configuration, (server) => granted.has(server));
}
