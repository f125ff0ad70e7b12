/** Who gets a message that was published (MQTT 3.3.1.3, 3.3.4, 4.8.2). */
import { splitNames } from '../../../core/util/names.ts';
import { tableForEach, tableGet, tableRemove, tableSet } from '../../../core/util/table.ts';
import { offer } from './copies.ts';
import { isMatch } from './filters.ts';
import type { BrokerState, Content, PublishFlags, Process, Session, Subscription } from './state.ts';

function contentOf({ topic, origin, number, bytes, text, parcel }: Content): Content {
  return { topic, origin, number, bytes, ...(text !== undefined && { text }), ...(parcel && { parcel }) };
}

/**
 * Gives a message to all who want it: a copy each, with the lower one of both qualities of service, and one to those
 * who share a subscription.
 */
export function route(self: Process, state: BrokerState, message: Content & PublishFlags): BrokerState {
  const content = contentOf(message);
  const { topic, origin, number } = content;
  const kept = message.retain ? retain(self, state, content, message.qos) : state;
  let { sessions, turns } = kept;
  const give = (client: string, group: string, granted: number): void => {
    const session = tableGet(sessions, client);
    if (session) {
      sessions = tableSet(
        sessions,
        client,
        offer(self, session, { content, group, qos: Math.min(message.qos, granted), retain: false }),
      );
    }
  };
  let found = false;
  tableForEach(kept.sessions, ({ client, node, subscriptions }) => {
    const granted = highest(subscriptions, topic);
    if (granted < 0) return;
    found = true;
    give(client, node, granted);
  });
  tableForEach(kept.turns, (turn, key) => {
    const [group = '', filter = ''] = splitNames(key);
    if (!isMatch(filter, topic)) return;
    found = true;
    const next = turn[0]!;
    turns = tableSet(turns, key, [...turn.slice(1), next]);
    give(
      next,
      group,
      tableGet(sessions, next)?.subscriptions.find((one) => one.filter === filter && one.group === group)?.qos ?? 0,
    );
  });
  if (!found && number > 0) {
    self.note('broker.lose', { node: self.id, origin, number, group: topic, form: 'unroutable' });
  }
  return { ...kept, sessions, turns };
}

/** The highest quality of service with which these subscriptions want the topic (MQTT-3.3.5-1); −1 where none does. */
function highest(subscriptions: readonly Subscription[], topic: string): number {
  let granted = -1;
  for (const { filter, group, qos } of subscriptions) {
    if (group === '' && qos > granted && isMatch(filter, topic)) granted = qos;
  }
  return granted;
}

/** The last message of a topic stays; an empty one takes it away (MQTT-3.3.1-5, 3.3.1-10). */
function retain(self: Process, state: BrokerState, content: Content, qos: number): BrokerState {
  const { topic, origin, bytes, text } = content;
  const form = bytes === 0 ? 'cleared' : null;
  self.note('mqtt.retain', { node: self.id, topic, origin, text: text ?? null, form });
  return {
    ...state,
    retained:
      bytes === 0
        ? tableRemove(state.retained, topic)
        : tableSet(state.retained, topic, { ...content, qos, retain: true }),
  };
}

/**
 * What was retained for the topics of a new subscription. Who joins a shared one gets it, too: the standard says no
 * (MQTT 5, 4.8.2), mosquitto 2.0 does it.
 */
export function retainedFor(
  self: Process,
  { retained }: BrokerState,
  before: Session,
  { filter, qos }: Subscription,
): Session {
  let session = before;
  tableForEach(retained, (message, topic) => {
    if (isMatch(filter, topic)) {
      session = offer(self, session, {
        content: contentOf(message),
        group: session.node,
        qos: Math.min(qos, message.qos),
        retain: true,
      });
    }
  });
  return session;
}
