/** The part of an operator, who asks whichever server leads for one change after the other until all are made. */
import { emptyRoster } from '../../../../core/model/members.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import type { Process } from '../persistence.ts';
import type { State } from '../state.ts';
import { changeMembers, refusalOf, type Change } from './configuration.ts';
import { allMembers, configurationAt } from './members.ts';

/** @param hasChanged the roster has just changed, so a refusal that may last is noted */
export function followRoster(self: Process, state: State, hasChanged = false): State {
  const { joined, dismissed } = self.roster ?? emptyRoster;
  if (state.role !== 'leader' || joined.length + dismissed.length === 0) return state;
  const answers = (server: NodeId): boolean => server === self.id || self.handshake?.(server) === 'accepted';
  const coming = joined.filter((server) => !dismissed.includes(server) && !wasMember(self, state, server));
  const add = (server: NodeId): Change => ({
    kind: self.config.learners.includes(server) ? 'add-learner' : 'add-server',
    server,
  });
  // This order keeps the largest share of the voters running.
  const going = dismissed.toSorted((a, b) => Number(answers(a)) - Number(answers(b)));
  const changes = [
    ...coming.filter(answers).map(add),
    ...going.map((server): Change => ({ kind: 'remove-server', server })),
  ];
  const find = (refusal: string | null) => changes.find((change) => refusalOf(self, state, change) === refusal);
  const next = find(null) ?? (hasChanged && find('raft.change-refused-health'));
  return next ? changeMembers(self, state, next) : state;
}

/** A server that has joined and was then removed by a request stays out. */
function wasMember(self: Process, state: State, server: NodeId): boolean {
  const { log, snapshot, configuration, configurationIndex } = state;
  if (allMembers(configuration).includes(server)) return true;
  if (configurationIndex <= log.snapshotIndex) return false;
  return wasMember(self, { ...state, ...configurationAt(self, log, snapshot, configurationIndex - 1) }, server);
}

/** A server's vote may be needed until its removal is committed (Ongaro's dissertation, section 4.2.2). */
export function mayLeave(states: readonly State[], server: NodeId): boolean {
  const committed = Math.max(...states.map(({ commitIndex }) => commitIndex));
  return states.some(
    ({ commitIndex, configuration, configurationIndex }) =>
      commitIndex === committed && configurationIndex <= committed && !allMembers(configuration).includes(server),
  );
}
