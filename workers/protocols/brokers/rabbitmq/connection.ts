/** Sending frames on a client's connection, and the heartbeats by which both ends detect a dead peer. */
import { extended } from '../../../core/util/json.ts';
import type { ClientState, Process, Frame } from './state.ts';

/** Each end sends a heartbeat twice an interval, and checks once an interval whether anything has arrived. */
export function startHeartbeats(self: Process): void {
  const { heartbeat } = self.config;
  if (heartbeat === 0) return;
  self.setTimer('beat', heartbeat / 2, true);
  self.setTimer('look', heartbeat, true);
}

export function isOpen({ link: { connection, step } }: ClientState): boolean {
  return connection > 0 && step === null;
}

export function say(self: Process, state: ClientState, said: Frame): ClientState {
  const { link } = state;
  self.send(link.broker, extended(said, { connection: link.connection }), undefined, said.kind === 'Heartbeat');
  return link.said ? state : { ...state, link: { ...link, said: true } };
}
