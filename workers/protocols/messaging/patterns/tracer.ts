import type { WorldView } from '../../../core/model/invariant.ts';
import type { UnitTrace, Tracer } from '../../../core/model/presentation/tracer.ts';
import { holdsObject } from '../../../core/util/json-search.ts';
import { splitNames } from '../../../core/util/names.ts';
import { stateOf } from '../../shared/folds/access.ts';
import { KEY_SEPARATOR, labelOf, messageIdIn } from '../../shared/streams/message-id.ts';
import { patterns } from './protocol.ts';
import type { Config } from './state.ts';

const FINISHED = ['patterns.acknowledged', 'patterns.answered'];
const AT_RECEIVER = [
  'patterns.handle',
  'patterns.next',
  'patterns.handled',
  'patterns.wait',
  'patterns.full',
  'patterns.hold',
];

/** Adds a first step to the trace `sent` if the sender holds the message back. One that is never sent has only that. */
function withHold(sender: string, sent?: UnitTrace): UnitTrace {
  let hasBegun = false;
  return {
    carries: () => false,
    ...sent,
    read(notes, event, worldView) {
      const own = sent?.read(notes, event, worldView) ?? [];
      if (hasBegun || event.node !== sender) return own;
      const { due = 0, begun = 0 } = stateOf(patterns, worldView, sender) ?? {};
      hasBegun = own.length > 0 || due > begun;
      return hasBegun && own.length === 0 ? [{ key: 'message.unsent', args: { node: sender } }] : own;
    },
  };
}

/** The way of a message to one of its receivers. */
function trace(key: string): UnitTrace {
  const [name = '', receiver] = splitNames(key, KEY_SEPARATOR);
  if (name.startsWith('unsent ')) return withHold(splitNames(name)[1]!);
  const id = messageIdIn(name);
  const isOtherSubscriber = (node: unknown, worldView: WorldView): boolean => {
    if (typeof node !== 'string' || node === receiver) return false;
    const config = worldView.config(node, 'patterns') as Config | undefined;
    return config?.pattern === 'publish-subscribe' && config.receivers.includes(node);
  };
  return withHold(id.origin, {
    read: (notes, { node, input }, worldView) =>
      notes.filter(({ key: note, args }) => {
        const origin = note === 'patterns.reply' ? node : (args['origin'] ?? node);
        if (origin !== id.origin || args['message'] !== labelOf(id)) return false;
        // A sender that gives up writes the same note as one that gets its answer.
        if (FINISHED.includes(note)) return input.kind === 'receive';
        if (AT_RECEIVER.includes(note)) return node === receiver;
        return ![node, args['to']].some((each) => isOtherSubscriber(each, worldView));
      }),
    carries: ({ message, to }, { node, process }, worldView) =>
      process === 'patterns' &&
      ![node, to].some((end) => isOtherSubscriber(end, worldView)) &&
      holdsObject(
        message,
        ({ origin, topic, number }) => origin === id.origin && topic === id.topic && number === id.number,
      ),
    view: () => ({ kind: 'messages', mark: id.number }),
  });
}

export const patternsTracer: Tracer<Config> = {
  trace,
  nameOf: (key) => splitNames(key, KEY_SEPARATOR)[0]!,
  requests: (node, { senders }) => (senders.includes(node) ? [{ verb: 'publish', request: { kind: 'send' } }] : []),
  roles: {
    'message.unsent': 'hold',
    'patterns.wait': 'queue',
    'patterns.hold': 'queue',
    'patterns.handle': 'work',
    'patterns.next': 'work',
    'patterns.handled': 'wait',
    'patterns.full': 'obstacle',
    'patterns.late': 'obstacle',
  },
  sentences: {
    'message.unsent': {
      en: '{node} holds it back until it hears back about earlier messages.',
      zh: '前面的消息还没有结果，{node} 暂不发送它。',
    },
    'patterns.known': null,
  },
};
