import type { TapeEvent } from '../../../core/model/event.ts';
import type { UnitTrace, TracedNote, Tracer } from '../../../core/model/presentation/tracer.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { holdsObject } from '../../../core/util/json-search.ts';
import { isObject, type Json } from '../../../core/util/json.ts';
import { balancerRoles, queued } from '../../shared/tracers/requests.ts';
import { spanOf } from './trace.ts';

function callOf(message: Json): string | null {
  const { client, request } = isObject(message) ? message : {};
  return typeof client === 'string' && typeof request === 'number' ? spanOf(client, request) : null;
}

function markRetry(note: TracedNote): TracedNote {
  const { form, ...args } = note.args;
  return note.key === 'service.call' && form === 'again' ? { ...note, key: 'request.retries', args } : note;
}

/** Renames notes about parallel `callees` to `fan-out.*`, so that their calls, work and answers are one step each. */
function markFanOut(notes: readonly TracedNote[], callees: ReadonlySet<unknown>): TracedNote[] {
  return notes.map(({ key, args, copy }) => {
    const callee =
      key === 'service.call' ? args['to'] : ['service.work', 'service.answer'].includes(key) && args['node'];
    return { key: callees.has(callee) && !args['form'] ? key.replace('service', 'fan-out') : key, args, copy };
  });
}

/** The callee of a failed call, or of one that a balancer retries. */
function findFailedCallee({ key, args }: TracedNote) {
  if (key === 'balance.retry') return args['target'];
  return key === 'service.return' && args['form'] && args['form'] !== 'miss' ? args['to'] : undefined;
}

/** Adds a note for each failed call that does not end the request, as before a retry, a fallback or the next step. */
function markGoingOn(notes: readonly TracedNote[]): readonly TracedNote[] {
  if (notes.some(({ key }) => key === 'service.refuse' || key === 'service.fail')) return notes;
  const callees = notes.flatMap((note) => findFailedCallee(note) ?? []);
  return [...callees.map((to) => ({ key: 'request.goes-on', args: { to } })), ...notes];
}

/** The call that a note is about. That of an answer is named only by the response that follows it. */
function callOfNote({ key, args }: TracedNote, { effects }: TapeEvent): string | null {
  if (typeof args['span'] === 'string') return args['span'];
  if (key !== 'service.answer' && key !== 'service.refuse') return callOf(args);
  const at = effects.findIndex((effect) => effect.kind === 'note' && effect.args === args);
  return callOf(effects.slice(at).find((effect) => effect.kind === 'send')?.message ?? null);
}

/** Names each copy of a request at a node by the call that has brought it there. */
class Copies {
  /** By a caller and its open call. The late answer to a call that it has given up belongs to none of its copies. */
  readonly #parents = new Map<string, string>();

  ofCall(call: string | null, node: NodeId | null): string | undefined {
    return call === null ? undefined : (this.#parents.get(`${node} ${call}`) ?? call);
  }

  mark(note: TracedNote, event: TapeEvent): TracedNote {
    const { parent } = note.args;
    const call = callOfNote(note, event);
    const copy = typeof parent === 'string' ? parent : this.ofCall(call, event.node);
    if (note.key === 'service.call') this.#parents.set(`${event.node} ${call}`, copy!);
    if (note.key === 'service.return') this.#parents.delete(`${event.node} ${call}`);
    return { ...note, copy };
  }
}

/** Follows the request with the trace id `key`. Notes and calls name that id, but a response names only its call. */
function trace(key: string): UnitTrace {
  const calls = new Set<string | null>();
  const calledTogether = new Set<unknown>();
  const copies = new Copies();
  const namesIt = (value: Json): boolean => holdsObject(value, (fields) => fields['trace'] === key);
  const carries = (message: Json): boolean => calls.has(callOf(message));
  return {
    read(notes, event) {
      const { process, node, effects } = event;
      if (process !== 'service') return [];
      for (const effect of effects) {
        if (effect.kind === 'send' && namesIt(effect.message)) calls.add(callOf(effect.message));
      }
      const named = notes
        .filter(({ args }) => namesIt(args) || carries(args))
        .map((note) => markRetry(copies.mark(note, event)));
      const made = named.filter((note) => note.key === 'service.call');
      if (made.length > 1) for (const { args } of made) calledTogether.add(args['to']);
      const own = markFanOut(markGoingOn(named), calledTogether);
      const publishes = effects.some((effect) => effect.kind === 'tell' && namesIt(effect.data));
      return publishes ? [...own, { key: 'request.publishes', args: { node } }] : own;
    },
    carries: ({ message }) => carries(message),
    copyOf: (message, node) => (carries(message) ? copies.ofCall(callOf(message), node) : undefined),
  };
}

export const serviceTracer: Tracer = {
  trace,
  requests: () => [{ verb: 'request', glyphs: ['clients'], request: { kind: 'ask' } }],
  roles: {
    ...balancerRoles,
    'service.queue': 'queue',
    'service.pool-wait': 'queue',
    'service.work': 'work',
    'service.pool': 'wait',
    'service.call': 'wait',
    'service.cache': 'wait',
    'service.answer': 'wait',
    'fan-out.call': 'wait',
    'fan-out.work': 'work',
    'fan-out.answer': 'wait',
    'request.publishes': 'wait',
    'request.retries': 'retry',
    'request.goes-on': 'fallback',
    'service.undo': 'wait',
    'service.undo-failed': 'obstacle',
    'service.connect': 'obstacle',
    'service.refuse': 'obstacle',
    'service.unpublished': 'obstacle',
    'service.breaker-refuses': 'obstacle',
  },
  sentences: {
    'service.queue': queued,
    'service.work': { en: '{node} works on it.', zh: '{node} 开始处理它。' },
    'fan-out.call': { en: '{node} calls {to+} in parallel.', zh: '{node} 并行调用 {to+}。' },
    'fan-out.work': { en: '{node+} {node+:works|work} on it.', zh: '{node+} 开始处理它。' },
    'fan-out.answer': { en: '{node+} {node+:answers|answer}.', zh: '{node+} 返回响应。' },
    'service.done': { en: 'The answer reaches {node}.', zh: '响应回到 {node}。' },
    'request.publishes': { en: '{node} publishes a message.', zh: '{node} 发布一条消息。' },
    'request.retries': { en: '{node} retries its call to {to+}.', zh: '{node} 重试对 {to+} 的调用。' },
    'request.goes-on': null,
    'service.request': null,
    'service.return': null,
    'service.pool': null,
    'service.saga': null,
  },
};
