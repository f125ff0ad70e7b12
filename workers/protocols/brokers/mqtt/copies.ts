/** A client's copies of messages: under way to it, or waiting (MQTT 4.5, 4.6, 4.9). */
import { extended } from '../../../core/util/json.ts';
import { tableFirst, tableLast, tableRemove, tableSet, tableValues } from '../../../core/util/table.ts';
import { numberKey } from '../../shared/streams/message-id.ts';
import { publish, type Way } from './flow.ts';
import type { Copy, Process, Session } from './state.ts';

export function wayOf({ node, connection, version }: Session): Way {
  return { peer: node, connection: connection ?? 0, version };
}

/** Whether the accounts track the message. Retained messages and last wills report state, and do not count. */
export function isCounted({ content, retain }: Copy): boolean {
  return content.number > 0 && !retain;
}

export function aboutOf(self: Process, { content, group }: Copy) {
  return { node: self.id, origin: content.origin, number: content.number, group };
}

/** Each member of a shared subscription has its own queue, so the note names the member. */
export function aboutQueued(self: Process, { node }: Session, copy: Copy, waiting: number) {
  return extended(aboutOf(self, copy), copy.group === node ? { waiting } : { waiting, form: 'shared', member: node });
}

/** The length that counts against `max_queued_messages`. Contrary to its manual, mosquitto omits QoS 0. */
function lengthOf({ config }: Process, { queue }: Session): number {
  const isQuirk = config.mosquittoQuirks && config.queue_qos0_messages;
  return isQuirk ? tableValues(queue).filter(({ qos }) => qos > 0).length : queue.size;
}

/** Delivers a copy to a client at once, or queues it until the client has room or reconnects. */
export function offer(self: Process, session: Session, copy: Copy): Session {
  const { config } = self;
  const { connection, queue, sending, room } = session;
  const isOn = connection !== null;
  if (copy.qos === 0 && (isOn || !config.queue_qos0_messages)) {
    if (!isCounted(copy)) {
      if (isOn) publish(self, wayOf(session), sending, copy);
      return session;
    }
    if (!isOn) {
      self.note('broker.lose', { ...aboutOf(self, copy), form: 'away' });
      return session;
    }
    self.note(
      'broker.store',
      extended(aboutOf(self, copy), { waiting: queue.size, lasting: false, form: 'passed', to: session.node }),
    );
    publish(self, wayOf(session), sending, copy);
    self.note('broker.settle', aboutQueued(self, session, copy, queue.size));
    return session;
  }
  const most = config.max_queued_messages;
  // As in mosquitto, a connected client's limit also includes its in-flight window.
  if (most > 0 && lengthOf(self, session) >= most + (isOn ? room : 0)) {
    if (isCounted(copy)) self.note('broker.lose', { ...aboutOf(self, copy), form: 'full' });
    return session;
  }
  const queued = session.queued + 1;
  if (isCounted(copy)) {
    self.note('broker.store', extended(aboutQueued(self, session, copy, queue.size + 1), { lasting: false }));
  }
  return fill(self, { ...session, queued, queue: tableSet(queue, numberKey(queued), copy) });
}

/** Sends a client's queued messages, as far as the client has room for them. */
export function fill(self: Process, session: Session): Session {
  const { connection, room } = session;
  if (connection === null || session.queue.size === 0) return session;
  let { queue, sending } = session;
  while (queue.size > 0 && (sending.flight.size < room || tableFirst(queue)!.value.qos === 0)) {
    const { key, value: copy } = (self.bug('mqtt-newest-first') ? tableLast(queue) : tableFirst(queue))!;
    sending = publish(self, wayOf(session), sending, copy);
    queue = tableRemove(queue, key);
    if (copy.qos === 0 && isCounted(copy)) self.note('broker.settle', aboutQueued(self, session, copy, queue.size));
  }
  return { ...session, queue, sending };
}
