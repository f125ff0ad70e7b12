/** What a program says on its connection, and how both ends notice that nobody is there any more. */
import { extended } from '../../../core/util/json.ts';
import type { ClientState, Process, Said } from './state.ts';

/** Both ends say something twice an interval, and look once an interval whether anything came. */
export function pulse(self: Process): void {
  const { heartbeat } = self.config;
  if (heartbeat === 0) return;
  self.setTimer('beat', heartbeat / 2, true);
  self.setTimer('look', heartbeat, true);
}

export function isOpen({ link: { connection, step } }: ClientState): boolean {
  return connection > 0 && step === null;
}

export function say(self: Process, state: ClientState, said: Said): ClientState {
  const { link } = state;
  self.send(link.broker, extended(said, { connection: link.connection }), undefined, said.kind === 'Heartbeat');
  return link.said ? state : { ...state, link: { ...link, said: true } };
}
