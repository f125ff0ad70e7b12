/** mosquitto's database: saving it to disk with `persistence`, and restoring it at a start. */
import { emptyTable, tableForEach, tableSet, tableValues, type Table } from '../../../core/util/table.ts';
import { aboutOf, isCounted } from './copies.ts';
import { withMember } from './routing.ts';
import type { BrokerState, Process, Session } from './state.ts';

export function planSave(self: Process): void {
  const { persistence, autosave_interval } = self.config;
  if (persistence && autosave_interval > 0) self.setTimer('save', autosave_interval, true);
}

/** The members of each shared subscription. The round-robin position is not saved. */
function turnsOf(sessions: Table<Session>): BrokerState['turns'] {
  let turns: BrokerState['turns'] = emptyTable();
  tableForEach(sessions, ({ subscriptions }, client) => {
    for (const subscription of subscriptions) turns = withMember(turns, client, subscription);
  });
  return turns;
}

/**
 * Shared subscriptions are missing, although they are part of a session (MQTT 5, 4.1). Without a limit of messages in
 * flight, a released message is published once more (against MQTT-4.3.3-1).
 */
function asMosquittoRestores({ config }: Process, session: Session): Session {
  let { flight } = session.sending;
  if (config.max_inflight_messages === 0) {
    tableForEach(flight, (sent, key) => (flight = tableSet(flight, key, { ...sent, phase: 'published' })));
  }
  const subscriptions = session.subscriptions.filter(({ group }) => group === '');
  return { ...session, subscriptions, sending: { ...session.sending, flight } };
}

/** Writes the retained messages, and the sessions that outlive their connection and did not begin clean. */
export function save(self: Process, state: BrokerState): void {
  let sessions = emptyTable<Session>();
  let messages = 0;
  tableForEach(state.sessions, (session, client) => {
    if (session.expiry === 0 || session.clean) return;
    const endedAt = session.connection === null ? session.endedAt : self.now;
    const saved = { ...session, connection: null, endedAt, will: null };
    sessions = tableSet(sessions, client, self.config.mosquittoQuirks ? asMosquittoRestores(self, saved) : saved);
    const copies = [...tableValues(session.sending.flight), ...tableValues(session.queue)];
    messages += copies.length;
    for (const copy of copies.filter(isCounted)) {
      self.note('broker.store', { ...aboutOf(self, copy), lasting: true, waiting: session.queue.size });
    }
  });
  self.note('mqtt.save', { node: self.id, sessions: sessions.size, messages, retained: state.retained.size });
  self.persist({ ...state, sessions, turns: turnsOf(sessions) });
}

/** Saved sessions go on expiring, also while the broker is down. */
export function planExpiries(self: Process, { sessions }: BrokerState): void {
  tableForEach(sessions, ({ expiry, endedAt }, client) => {
    if (expiry !== null) self.setTimer(`expiry:${client}`, Math.max(0, endedAt + expiry - self.now));
  });
}
