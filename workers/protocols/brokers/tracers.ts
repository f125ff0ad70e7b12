/** Follows a message through any of the brokers, to one group of its readers. */
import type { WorldView } from '../../core/model/invariant.ts';
import type { Send, TracedNote, Tracer, Tracers, UnitTrace } from '../../core/model/presentation/tracer.ts';
import { holdsObject } from '../../core/util/json-search.ts';
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { splitNames } from '../../core/util/names.ts';
import { HANDLING_FAILED, SERVICE } from '../shared/layers/application.ts';
import type { Config as RabbitConfig } from './rabbitmq/state.ts';
import type { Workload } from './workload.ts';

/** In these patterns of ZeroMQ, a producer asks and gets a reply. */
const verbOf = (pattern = '') => (['REQ/REP', 'DEALER/ROUTER'].includes(pattern) ? 'request' : 'publish');

/** Splits the key under which `delivery/headline.ts` counts a message into its number, its producer and its readers. */
function readKey(key: string) {
  const [number, origin = '', ...group] = splitNames(key.replace(/^backlog /, ''));
  return { number: Number(number), origin, group: group.join(' ').trim() };
}

/** The group for which a delivery is meant, where the message or its consumer names one. */
function readerOf({ message, to }: Send, protocol: string, worldView: WorldView): Json | undefined {
  const config = worldView.config(to, protocol) as (Workload & JsonObject) | undefined;
  if (!isObject(message) || !config?.consumers.includes(to)) return undefined;
  return message['queue'] || message['group'] || config['group.id'] || to;
}

function trace(protocol: string, key: string): UnitTrace {
  const { number, origin, group } = readKey(key);
  const namesIt = (fields: JsonObject) =>
    (fields['origin'] ?? fields['node']) === origin && fields['number'] === number;
  const isFor = (reader: unknown): boolean => !reader || group === '' || reader === group;
  /** The consumers that have it, and whether their service has given it up. */
  const isSkippedAt = new Map<unknown, boolean>();
  /** The broker that has it from its producer, and has not appended it: a connection's requests take turns. */
  let receiver: string | null = null;
  return {
    read(notes, { process, input, node }, worldView) {
      if (process === SERVICE && input.kind === 'told' && isSkippedAt.has(node) && holdsObject(input.data, namesIt)) {
        return [{ key: 'message.served', args: { node } }];
      }
      const skips = notes.filter((note) => note.key === HANDLING_FAILED && namesIt(note.args) && isSkippedAt.has(node));
      if (skips.length > 0) isSkippedAt.set(node, true);
      if (process !== protocol || node === null) return skips;
      if (input.kind === 'receive' && input.from === origin && holdsObject(input.message, namesIt)) receiver = node;
      // The note of an append is about a whole batch, and names none of its messages.
      const isStored = ({ key: note, args }: TracedNote): boolean =>
        note === 'kafka.append' &&
        node === receiver &&
        holdsObject(
          worldView.disk(node, protocol),
          (batch) => batch['base'] === args['offset'] && holdsObject(batch, namesIt),
        );
      const own = notes.filter((note) => isStored(note) || (namesIt(note.args) && isFor(note.args['group'])));
      if (own.some((note) => note.key === 'kafka.append')) receiver = null;
      // What follows its handling in the same event is about a duplicate. A client calls a skipped message handled too.
      const handledAt = own.findIndex((note) => note.key === 'broker.handle');
      if (own.some((note) => note.key === 'broker.deliver')) isSkippedAt.set(node, false);
      return handledAt < 0 ? own : own.slice(0, isSkippedAt.get(node) ? handledAt : handledAt + 1);
    },
    carries: (send, { process }, worldView) =>
      process === protocol && holdsObject(send.message, namesIt) && isFor(readerOf(send, protocol, worldView)),
    view: () => ({ kind: 'messages', id: origin, mark: number }),
  };
}

/** @param publish the request with which a producer publishes a message like those of its workload */
function brokerTracer<Config extends Workload & { readonly pattern?: string }>(
  protocol: string,
  publish: (key: string, config: Config) => JsonObject,
): Tracer<Config> {
  return {
    trace: (key) => trace(protocol, key),
    nameOf: (key) => JSON.stringify({ ...readKey(key), group: '' }),
    requests: (_node, config) => [
      { verb: verbOf(config.pattern), glyphs: ['producer'], request: publish(config.messageKeys[0] ?? '', config) },
    ],
    roles: {
      'broker.store': 'queue',
      'kafka.append': 'queue',
      'broker.return': 'queue',
      'broker.deliver': 'queue',
      'broker.work': 'work',
      'message.served': 'work',
      'broker.handle': 'wait',
      'broker.settle': 'wait',
      'broker.reject': 'obstacle',
      'broker.forget': 'obstacle',
      'broker.lose': 'obstacle',
      [HANDLING_FAILED]: 'obstacle',
      'rabbitmq.dead-letter': 'end',
    },
    sentences: { 'broker.settle': null, 'message.served': null },
  };
}

export const tracers: Tracers = {
  kafka: brokerTracer('kafka', (key) => ({ kind: 'send', key })),
  zeromq: brokerTracer('zeromq', (key) => ({ kind: 'send', key })),
  mqtt: brokerTracer('mqtt', (key) => ({ kind: 'publish', topic: key || 'data/%c', text: 'hello' })),
  rabbitmq: brokerTracer<RabbitConfig>('rabbitmq', (key, { exchange, consume, persistent }) => ({
    kind: 'publish',
    exchange,
    key: key || (exchange === '' ? consume[0]! : ''),
    persistent: persistent[0] ?? true,
  })),
};
