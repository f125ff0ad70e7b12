/** What clients and the broker do on SIGTERM. */
import { tableKeys, tableValues } from '../../../core/util/table.ts';
import { leave } from './client.ts';
import { save } from './persistence.ts';
import { publishWill } from './sessions.ts';
import type { BrokerState, ClientState, Process } from './state.ts';

/** mosquitto publishes the wills of all its clients, delayed ones too, and saves its database. */
export function stopBroker(self: Process, before: BrokerState): BrokerState {
  const { persistence } = self.config;
  const messages = tableValues(before.sessions).reduce(
    (sum, { sending, queue }) => sum + sending.flight.size + queue.size,
    0,
  );
  self.note('mqtt.shutdown', { node: self.id, messages, form: persistence ? 'saves' : null });
  const state = tableKeys(before.sessions).reduce((after, client) => publishWill(self, after, client), before);
  if (persistence) save(self, state);
  self.exit();
  return state;
}

export function stopClient(self: Process, state: ClientState): ClientState {
  self.clearTimer('publish');
  return goOnStopping(self, { ...state, stopping: state.line.length > 0 ? 'working' : 'flushing' });
}

/** Like `end()` of MQTT.js, a connected client waits until its publications are acknowledged. */
export function goOnStopping(self: Process, state: ClientState): ClientState {
  const { stopping, phase, sending, waiting } = state;
  if (stopping !== 'flushing' || (phase === 'connected' && sending.flight.size + waiting.size > 0)) return state;
  self.exit();
  return phase === 'away' ? state : leave(self, state);
}
