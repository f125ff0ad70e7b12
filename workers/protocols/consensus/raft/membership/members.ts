/**
 * Cluster membership. A server always uses the newest configuration in its log, committed or not (Ongaro's
 * dissertation, section 4.1).
 */
import type { NodeId } from '../../../../core/model/topology.ts';
import { entryAt, type Log } from '../log.ts';
import type { Process } from '../persistence.ts';
import { majoritySize } from './quorum.ts';
import type { Config, Configuration, Draft, Progress, Snapshot, State } from '../state.ts';
import { emptyRoster } from '../../../../core/model/members.ts';

/** The cluster's initial configuration, which applies until the log contains a configuration entry. */
export function firstConfiguration(
  self: Pick<Process, 'peers' | 'roster'>,
  { voters, learners }: Config,
): Configuration {
  const { joined, dismissed } = self.roster ?? emptyRoster;
  const isFounder = (server: NodeId): boolean => !joined.includes(server);
  const servers = [...new Set([...self.peers, ...dismissed])];
  return {
    voters: (voters.length > 0 ? voters : servers.filter((peer) => !learners.includes(peer))).filter(isFounder),
    votersOld: [],
    learners: learners.filter(isFounder),
  };
}

type Standing = Pick<State, 'configuration' | 'configurationIndex'>;

/** The newest configuration at or before `index`, and its index in the log. */
export function configurationAt(self: Process, log: Log, snapshot: Snapshot | null, index: number): Standing {
  for (let at = index; at > log.snapshotIndex; at--) {
    const entry = entryAt(log, at);
    if (entry?.kind === 'configuration') return { configuration: entry.configuration, configurationIndex: at };
  }
  if (snapshot) return { configuration: snapshot.configuration, configurationIndex: snapshot.lastIncludedIndex };
  return { configuration: firstConfiguration(self, self.config), configurationIndex: 0 };
}

/** Updates the configuration after the log has changed from `firstNew` on. */
export function withConfigurationFrom(self: Process, state: Draft, firstNew: number): Draft {
  if (self.bug('configuration-at-commit')) return state;
  const { log, configurationIndex } = state;
  for (let at = log.lastIndex; at >= firstNew; at--) {
    if (entryAt(log, at)?.kind === 'configuration') {
      return using(self, state, configurationAt(self, log, state.snapshot, at));
    }
  }
  return configurationIndex < firstNew
    ? state
    : using(self, state, configurationAt(self, log, state.snapshot, firstNew - 1));
}

function using(self: Process, state: Draft, standing: Standing): Draft {
  const { voters, votersOld } = standing.configuration;
  const args = {
    node: self.id,
    index: standing.configurationIndex,
    was: state.configurationIndex,
    voters,
    servers: voters.length,
    majority: majoritySize(self, voters),
  };
  if (standing.configurationIndex < state.configurationIndex) self.note('raft.configuration-back', args);
  else if (votersOld.length > 0) {
    self.note('raft.joint-used', { ...args, votersOld, majorityOld: majoritySize(self, votersOld) });
  } else self.note('raft.configuration-used', args);
  return Object.assign(state, standing);
}

/** The configuration that a server uses when it starts: the newest in its log. */
export function configurationAtStart(self: Process, log: Log, snapshot: Snapshot | null): Standing {
  return configurationAt(self, log, snapshot, self.bug('configuration-at-commit') ? log.snapshotIndex : log.lastIndex);
}

/** All members: voters first, then learners. */
export function allMembers({ voters, votersOld, learners }: Configuration): readonly NodeId[] {
  if (votersOld.length === 0 && learners.length === 0) return voters;
  return [...new Set([...voters, ...votersOld, ...learners])];
}

export function isVoter({ voters, votersOld }: Configuration, server: NodeId): boolean {
  return voters.includes(server) || votersOld.includes(server);
}

/**
 * Whether a server may stand for election. A removed server still may until its removal is known to be committed,
 * because its vote can be needed until then (Ongaro's dissertation, section 4.2.2).
 */
export function mayCampaign({ configuration, configurationIndex, commitIndex }: State, server: NodeId): boolean {
  return (
    isVoter(configuration, server) || (configurationIndex > commitIndex && !configuration.learners.includes(server))
  );
}

/**
 * The leader's progress record for each other member and each server that is catching up: the known one, or else a new
 * one (Raft paper, Figure 2, "Volatile state on leaders").
 */
export function progressOfFollowers(
  self: Process,
  { configuration, log, catchingUp }: State,
  known: readonly Progress[],
): readonly Progress[] {
  const members = allMembers(configuration);
  const servers = catchingUp === null ? members : [...new Set([...members, ...catchingUp.goal.voters])];
  const initial = (server: NodeId): Progress => ({
    server,
    nextIndex: log.lastIndex + 1,
    matchIndex: 0,
    heardAt: self.monotonic,
    round: 0,
    snapshotOffset: null,
    probing: true,
  });
  return servers
    .filter((server) => server !== self.id)
    .map((server) => known.find((progress) => progress.server === server) ?? initial(server));
}
