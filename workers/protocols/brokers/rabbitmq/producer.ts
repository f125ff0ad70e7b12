/** A producer: what it publishes at which time, and what it sends again because nobody has confirmed it. */
import { isObject, type Json } from '../../../core/util/json.ts';
import { tableGet, tableKeys, tableRemove, tableSet } from '../../../core/util/table.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import { keyed } from '../delivery/notes.ts';
import { keyAt, planPublish } from '../workload.ts';
import { isOpen, say } from './connection.ts';
import { tagKey } from './queueing.ts';
import type { ClientState, Config, Content, Process } from './state.ts';

/** The next message of its work. */
export function publishNext(self: Process, state: ClientState): ClientState {
  const number = state.number + 1;
  const content = contentOf(self.config, self.id, number);
  self.note('broker.publish', {
    node: self.id,
    number,
    to: state.link.broker,
    bytes: content.bytes,
    sure: self.config.confirms,
    ...keyed(content.key),
  });
  self.persist(number);
  planPublish(self, number);
  return sendWaiting(self, {
    ...state,
    number,
    unsent: [...state.unsent, { content, mandatory: self.config.mandatory, at: self.now, again: false }],
  });
}

function inTurn<Value>(values: readonly Value[], number: number): Value | undefined {
  return values[(number - 1) % values.length];
}

function contentOf(config: Config, origin: string, number: number): Content {
  const priority = inTurn(config.priority, number) ?? -1;
  const expiration = inTurn(config.expiration, number) ?? 0;
  const headers = inTurn((Array.isArray(config.headers) ? config.headers : []) as readonly Json[], number);
  const key = keyAt(config, number) || (config.exchange === '' ? config.consume[0]! : '');
  return {
    origin,
    number,
    bytes: config.messageBytes,
    exchange: config.exchange,
    key,
    persistent: inTurn(config.persistent, number) ?? true,
    ...(priority >= 0 && { priority }),
    ...(expiration > 0 && { expiration: Math.round(expiration / MILLISECOND) }),
    ...(isObject(headers) && { headers }),
  };
}

/** Sends what has to be sent, if the channel is open. Who wants no confirms forgets it then. */
export function sendWaiting(self: Process, state: ClientState): ClientState {
  if (!isOpen(state) || state.unsent.length === 0) return state;
  const { confirms } = self.config;
  let after: ClientState = { ...state, unsent: [] };
  for (const publication of state.unsent) {
    const published = after.published + 1;
    const { content, mandatory, again } = publication;
    if (again) self.note('broker.repeat', { node: self.id, number: content.number, to: state.link.broker });
    const unconfirmed = confirms ? tableSet(after.unconfirmed, tagKey(published), publication) : after.unconfirmed;
    after = say(self, { ...after, published, unconfirmed }, { kind: 'Publish', mandatory, confirms, ...content });
  }
  return after;
}

/** The broker answers for a publication, or for all up to it. */
export function confirmed(
  self: Process,
  state: ClientState,
  { kind, tag, multiple }: { readonly kind: 'Ack' | 'Nack'; readonly tag: number; readonly multiple: boolean },
): ClientState {
  const tags = multiple ? tableKeys(state.unconfirmed).filter((each) => each <= tagKey(tag)) : [tagKey(tag)];
  let { unconfirmed } = state;
  for (const each of tags) {
    const publication = tableGet(unconfirmed, each);
    if (!publication) continue;
    unconfirmed = tableRemove(unconfirmed, each);
    const said = {
      node: self.id,
      number: publication.content.number,
      took: Math.round((self.now - publication.at) / (MILLISECOND / 10)) / 10,
    };
    self.note(kind === 'Ack' ? 'broker.confirm' : 'rabbitmq.refused', said);
  }
  return { ...state, unconfirmed };
}
