/** Recovery of a replica that has lost its state in a crash ("Viewstamped Replication Revisited", section 4.3). */
import type { NodeId } from '../../../core/model/topology.ts';
import { placesFrom } from '../log.ts';
import { majorityOf, sendToOthers } from '../servers.ts';
import { continued, leave, primaryOf, type Process } from './common.ts';
import { incarnationOf, newestIncarnations, ofTheLiving } from './crash-vectors.ts';
import type { Message, State } from './state.ts';
import { follow } from './transfer.ts';

/**
 * Starts recovery. Until that is complete the replica takes no part in the protocol, because it has forgotten what it
 * acknowledged before the crash. Its clock reading is the nonce that distinguishes this recovery from earlier ones.
 */
export function recover(self: Process, fresh: State): State {
  const nonce = Math.max(1, self.monotonic);
  self.note('viewstamped.recover', { node: self.id, majority: majorityOf(self), replicas: self.peers.length });
  return sendRecovery(self, { ...fresh, role: 'recovering', lives: [{ node: self.id, since: nonce }] }, false);
}

/** Sends Recovery to all other replicas, and sets the timer that repeats it until recovery is complete. */
export function sendRecovery(self: Process, state: State, again: boolean): State {
  self.setTimer('heartbeat', self.config.heartbeatInterval, true);
  sendToOthers(self, { kind: 'Recovery', nonce: incarnationOf(state.lives, self.id) }, again);
  return state;
}

/**
 * Handles Recovery. Records the sender's new incarnation, so that its replies from before the crash no longer count.
 * Only a replica in normal operation responds, and only the primary includes its log.
 */
export function onRecovery(
  self: Process,
  state: State,
  from: NodeId,
  { nonce }: Extract<Message, { kind: 'Recovery' }>,
): State {
  if (nonce < incarnationOf(state.lives, from)) return state;
  const lives = newestIncarnations(self.peers, [...state.lives, { node: from, since: nonce }]);
  if (state.role === 'primary' || state.role === 'backup') {
    const { view, commit, op } = state;
    const log = state.role === 'primary' ? placesFrom(state.log, 1, op) : null;
    self.note('viewstamped.respond', { node: self.id, from, view, op, ...(log && { form: 'log' }) });
    self.send(from, { kind: 'RecoveryResponse', view, nonce, log, commit, lives });
  }
  return { ...state, lives };
}

/**
 * Handles RecoveryResponse. Recovery is complete once a majority has responded, including the primary of the latest
 * view among the responses. That primary's log is at least as up to date as the log that this replica lost.
 */
export function onRecoveryResponse(
  self: Process,
  state: State,
  from: NodeId,
  message: Extract<Message, { kind: 'RecoveryResponse' }>,
): State {
  const known = state.responses.find((response) => response.from === from);
  if (state.role !== 'recovering' || message.nonce !== incarnationOf(state.lives, self.id)) return state;
  if (known && known.message.view > message.view) return state;
  const responses = ofTheLiving(
    [...state.responses.filter((response) => response !== known), { from, message }],
    state.lives,
  );
  const majority = majorityOf(self);
  const view = Math.max(0, ...responses.map((response) => response.message.view));
  const primary = responses.find(
    (response) => response.message.view === view && response.from === primaryOf(self, view),
  )?.message;
  self.note('viewstamped.response', { node: self.id, from, view: message.view, responses: responses.length, majority });
  if (responses.length < majority || !primary?.log) return { ...state, responses };
  const lives = newestIncarnations(self.peers, [
    ...state.lives,
    ...responses.flatMap((response) => response.message.lives),
  ]);
  self.note('viewstamped.recovered', {
    node: self.id,
    leader: primaryOf(self, view),
    view,
    op: primary.log.length,
    responses: responses.length,
    majority,
  });
  return follow(
    self,
    { ...leave(self, state, null), lives },
    { ...continued(state, 0, primary.log), view },
    primaryOf(self, view),
    primary.commit,
  );
}
