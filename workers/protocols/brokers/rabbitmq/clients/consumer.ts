/** A consumer handles one message at a time, unless it has an application. Other deliveries wait in its `line`. */
import { extended } from '../../../../core/util/json.ts';
import { MILLISECOND } from '../../../../core/model/time.ts';
import type { Consumed } from '../../../shared/layers/application.ts';
import { timeFor } from '../../workload.ts';
import { say } from './connection.ts';
import type { ClientState, Config, Content, Message, Process } from '../state.ts';
import { inTurn, publish, type Draft } from './producer.ts';

/** A consumer's entry in a per-consumer list; the last entry applies to the remaining consumers. */
export function ownOf({ consumers }: Config, node: string, values: readonly string[]): string {
  return values[Math.min(consumers.indexOf(node), values.length - 1)]!;
}

/** The message that a consumer publishes after handling one: the next step of a pipeline, or an RPC reply. */
export function sequelOf(
  config: Config,
  node: string,
  { replyTo }: Pick<Content, 'replyTo'>,
): Omit<Draft, 'persistent'> | null {
  const key = ownOf(config, node, config.forwardTo);
  if (key !== '') return { exchange: config.forwardExchange, key, ...(replyTo !== undefined && { replyTo }) };
  return replyTo === undefined ? null : { exchange: '', key: replyTo };
}

export function receiveDelivery(
  self: Process,
  state: ClientState,
  message: Extract<Message, { kind: 'Deliver' }>,
): ClientState {
  const { origin, number, attempt, queue } = message;
  self.note('broker.deliver', { node: self.id, origin, number, group: queue, attempt, waiting: state.line.length });
  return beginWork(self, { ...state, line: [...state.line, message] });
}

/** Without acknowledgements the prefetch means nothing. */
export function hasOldPrefetch({ config }: Process, { prefetch }: ClientState): boolean {
  return prefetch !== null && prefetch !== config.prefetch && !config['no-ack'];
}

/** Starts on the next message if the consumer is free. A manually driven client does nothing by itself. */
function beginWork(self: Process, state: ClientState): ClientState {
  const { application, concurrency } = self.config;
  const next = state.line[state.begun];
  const isFree = state.begun < (application === '' ? 1 : concurrency);
  if (!next || !isFree || state.part !== 'consumer' || hasOldPrefetch(self, state)) return state;
  // Without acknowledgements nobody would get the waiting messages again, so a stopping consumer handles them.
  if (state.isStopping && !self.config['no-ack']) return state;
  const { origin, number, attempt, queue } = next;
  if (application === '') {
    const takes = timeFor(self, origin, number);
    self.note('broker.work', { node: self.id, origin, number, group: queue, attempt, takes: takes / MILLISECOND });
    self.setTimer('handled', takes);
  } else self.tell(application, { kind: 'message', origin, number, key: next.key } satisfies Consumed);
  return { ...state, begun: state.begun + 1 };
}

/**
 * Acknowledges a handled message, or rejects one that failed.
 * @param at the message's place in the line
 */
export function finishWork(self: Process, state: ClientState, at = 0): ClientState {
  const done = state.line[at];
  if (!done) return state;
  const line = state.line.toSpliced(at, 1);
  const { origin, number, attempt, tag, queue, connection } = done;
  const { poison, requeue } = self.config;
  const isPoison = poison.includes(number);
  const named = { node: self.id, origin, number, group: queue, attempt };
  if (isPoison) self.note('broker.reject', { ...named, ...(requeue && { form: 'requeue' }) });
  else self.note('broker.handle', extended(named, { waiting: line.length }));
  let after: ClientState = { ...state, line, begun: state.begun - 1, handled: state.handled + (isPoison ? 0 : 1) };
  // A delivery can only be acknowledged over the channel that brought it.
  const isOwed = connection === state.link.connection && !self.config['no-ack'];
  const sequel = isPoison ? null : sequelOf(self.config, self.id, done);
  const awaitsConfirm = isOwed && sequel !== null && acknowledgesAfterConfirm(self.config);
  if (sequel) {
    const draft = { ...sequel, persistent: inTurn(self.config.persistent, state.number + 1) ?? true };
    after = publish(self, after, draft, {
      mandatory: self.config.mandatory,
      ...(awaitsConfirm && { cause: { tag, connection } }),
    });
  }
  const said = isPoison
    ? ({ kind: 'Nack', tag, multiple: false, requeue } as const)
    : ({ kind: 'Ack', tag, multiple: false } as const);
  return beginWork(self, isOwed && !awaitsConfirm ? say(self, after, said) : after);
}

/** Such a consumer requeues a delivery when the broker nacks the message published for it. */
export function acknowledgesAfterConfirm(config: Process['config']): boolean {
  return config.confirms && config.acknowledge === 'after-confirm' && !config['no-ack'];
}
