/** Sending frames on a client's connection. */
import { extended } from '../../../../core/util/json.ts';
import type { ClientState, Process, Frame } from '../state.ts';

export function isOpen({ link: { connection, step } }: ClientState): boolean {
  return connection > 0 && step === null;
}

export function say(self: Process, state: ClientState, said: Frame): ClientState {
  const { link } = state;
  self.send(link.broker, extended(said, { connection: link.connection }), undefined, said.kind === 'Heartbeat');
  return link.said ? state : { ...state, link: { ...link, said: true } };
}
