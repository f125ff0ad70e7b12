/** Routes a published message to its subscribers (MQTT 3.3.1.3, 3.3.4, 4.8.2). */
import { joinNames, splitNames } from '../../../core/util/names.ts';
import { tableForEach, tableGet, tableRemove, tableSet, tableValues } from '../../../core/util/table.ts';
import { offer } from './copies.ts';
import { isMatch } from './filters.ts';
import { readersOf } from './readers.ts';
import type { BrokerState, Content, PublishFlags, Process, Session, Subscription } from './state.ts';

function contentOf({ topic, origin, number, bytes, text, parcel }: Content): Content {
  return { topic, origin, number, bytes, ...(text !== undefined && { text }), ...(parcel && { parcel }) };
}

/** A matching subscription, with its session. */
type Match = Subscription & { readonly session: Session };

/** mosquitto searches level by level: the name, `+`, `#`, the filter that ends there; shared subscriptions last. */
function searchOrder({ filter, group }: Match): string {
  const levels = filter.split('/').map((level) => (level === '#' ? 2 : level === '+' ? 1 : 0));
  return `${levels.join('')}${group === '' ? 3 : 4}`;
}

/**
 * With MQTT 5 mosquitto sends a copy for each of a client's subscriptions, which the standard allows (3.3.4). With 3.1.1
 * a client gets one copy, with the highest quality of service (MQTT-3.3.5-1); mosquitto takes the first that it finds.
 */
function withoutOverlaps({ config }: Process, matches: readonly Match[]): readonly Match[] {
  const isBetter = (a: Match, b: Match): boolean =>
    config.mosquittoQuirks || a.qos === b.qos ? searchOrder(a) < searchOrder(b) : a.qos > b.qos;
  const best = new Map<Session, Match>();
  for (const match of matches) {
    const known = best.get(match.session);
    if (!known || isBetter(match, known)) best.set(match.session, match);
  }
  return matches.filter((match) => match.session.version === 5 || best.get(match.session) === match);
}

/** Each matching shared subscription selects its next member in round robin, connected or not. */
function sharedMatches(state: BrokerState, topic: string): { matches: Match[]; turns: BrokerState['turns'] } {
  const matches: Match[] = [];
  let { turns } = state;
  tableForEach(state.turns, (turn, key) => {
    const [group = '', filter = ''] = splitNames(key);
    if (!isMatch(filter, topic)) return;
    const session = tableGet(state.sessions, turn[0]!)!;
    const { qos } = session.subscriptions.find((one) => one.filter === filter && one.group === group)!;
    matches.push({ session, filter, group, qos });
    turns = tableSet(turns, key, [...turn.slice(1), session.client]);
  });
  return { matches, turns };
}

/**
 * A subscriber without a subscription misses the message, unless it has ended the subscription itself, or will get the
 * topic's retained message.
 */
function noteMissed(
  self: Process,
  state: BrokerState,
  message: Content & PublishFlags,
  matches: readonly Match[],
): void {
  const { topic, origin, number } = message;
  if (number === 0) return;
  const served = new Set(matches.map(({ group, session }) => group || session.node));
  const unsubscribed = new Set(
    tableValues(state.sessions).flatMap((each) => (each.hasUnsubscribed ? [each.node] : [])),
  );
  const nodes = self.peers.filter((node) => !served.has(node) && !unsubscribed.has(node));
  const missed = message.retain ? [] : readersOf(self, topic, nodes).filter((group) => !served.has(group));
  const form = served.size === 0 ? 'unroutable' : 'missed';
  for (const group of served.size + missed.length === 0 ? [topic] : missed) {
    self.note('broker.lose', { node: self.id, origin, number, group, form });
  }
}

/** Routes a message to all matching subscriptions, with the lower of the two QoS levels. */
export function route(self: Process, state: BrokerState, message: Content & PublishFlags): BrokerState {
  const content = contentOf(message);
  const { topic } = content;
  const kept = message.retain ? retain(self, state, content, message.qos) : state;
  const matches: Match[] = [];
  tableForEach(kept.sessions, (session) => {
    for (const { filter, group, qos } of session.subscriptions) {
      if (group === '' && isMatch(filter, topic)) matches.push({ session, filter, group, qos });
    }
  });
  const { matches: shared, turns } = sharedMatches(kept, topic);
  matches.push(...shared);
  noteMissed(self, kept, message, matches);
  let { sessions } = kept;
  for (const { session, group, qos } of withoutOverlaps(self, matches)) {
    const copy = { content, group: group || session.node, qos: Math.min(message.qos, qos), retain: false };
    sessions = tableSet(sessions, session.client, offer(self, tableGet(sessions, session.client)!, copy));
  }
  return { ...kept, sessions, turns };
}

/** A new member of a shared subscription has its turn after all others. */
export function withMember(
  turns: BrokerState['turns'],
  client: string,
  { filter, group }: Subscription,
): BrokerState['turns'] {
  const key = joinNames([group, filter]);
  return group === '' ? turns : tableSet(turns, key, [...(tableGet(turns, key) ?? []), client]);
}

/** Retains a topic's last message; an empty message deletes it (MQTT-3.3.1-5, 3.3.1-10). */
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

/** The retained messages that match a new subscription. A shared subscription gets none (MQTT 5, 4.8.2). */
export function retainedFor(
  self: Process,
  { retained }: BrokerState,
  before: Session,
  { filter, group, qos }: Subscription,
): Session {
  if (group !== '') return before;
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
