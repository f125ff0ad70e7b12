/** Topic names and topic filters (MQTT 4.7), and shared subscriptions (MQTT 5, 4.8.2). */
import type { Subscription } from './state.ts';

const SHARE = '$share/';

/** Parses a filter into a subscription; null if it is invalid, which closes the connection. */
export function subscriptionOf(text: string, qos: number): Subscription | null {
  if (!text.startsWith(SHARE)) return isFilter(text) ? { filter: text, group: '', qos } : null;
  const slash = text.indexOf('/', SHARE.length);
  const [group, filter] = [text.slice(SHARE.length, slash), text.slice(slash + 1)];
  return slash > SHARE.length && !/[+#]/.test(group) && isFilter(filter) ? { filter, group, qos } : null;
}

/** A wildcard is a whole level, and `#` the last one. */
function isFilter(filter: string): boolean {
  const levels = filter.split('/');
  return (
    filter !== '' &&
    levels.every((level, at) => !/[+#]/.test(level) || level === '+' || (level === '#' && at === levels.length - 1))
  );
}

export function isTopic(topic: string): boolean {
  return topic !== '' && !/[+#]/.test(topic);
}

/** Topics that begin with `$` are the broker's own: a wildcard at the first level does not match them. */
export function isMatch(filter: string, topic: string): boolean {
  if (topic.startsWith('$') && !filter.startsWith('$')) return false;
  let [at, place] = [0, 0];
  for (;;) {
    const end = ending(filter, at);
    const level = filter.slice(at, end);
    if (level === '#') return true;
    // `a/#` also matches `a`.
    if (place > topic.length) return false;
    const stop = ending(topic, place);
    if (level !== '+' && level !== topic.slice(place, stop)) return false;
    [at, place] = [end + 1, stop + 1];
    if (at > filter.length) return place > topic.length;
  }
}

/** The end index of the topic level that begins at `from`. */
function ending(text: string, from: number): number {
  const slash = text.indexOf('/', from);
  return slash < 0 ? text.length : slash;
}

/** Replaces `%c` with the client's name, as in mosquitto's access lists. */
export function topicFor(pattern: string, client: string): string {
  return pattern.split('%c').join(client);
}
