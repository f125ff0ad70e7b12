import type { UnitTrace, Tracer, Tracers } from '../../../core/model/presentation/tracer.ts';
import { holdsObject } from '../../../core/util/json-search.ts';
import { isObject, type Json } from '../../../core/util/json.ts';
import { splitNames } from '../../../core/util/names.ts';
import { keyOf } from '../../shared/folds/headline.ts';

const sequenceIn = (message: Json | undefined) => (isObject(message) ? message['sequence'] : undefined);

/** Follows an operation. Its client knows it by a number, a server by its sequence number, and the log by its entry. */
function trace(key: string, tracers: Tracers): UnitTrace {
  const [client, request] = splitNames(key);
  let sequence: Json | undefined = -1;
  let entry: UnitTrace | undefined;
  let queryEvent = -1;
  let valueRead: string | undefined;
  const namesIt = (fields: { readonly [name: string]: unknown }) =>
    fields['client'] === client && fields['sequence'] === sequence;
  return {
    read(notes, event, worldView) {
      const { input, process, effects } = event;
      const atClient = notes.filter(({ args }) => args['client'] === client && args['request'] === Number(request));
      const answer = atClient.find((note) => note.key === 'client.ok' && note.args['op'] === 'get');
      if (answer) valueRead = String(answer.args['text']);
      const invokes = notes.filter((note) => note.key === 'client.invoke');
      const ownAt = invokes.findIndex((note) => atClient.includes(note));
      if (ownAt >= 0) sequence = sequenceIn(effects.filter((effect) => effect.kind === 'send')[ownAt]?.message);
      const isProposed = input.kind === 'told' && input.layer === 'kv' && holdsObject(input.data, namesIt);
      const attempt = isProposed && process !== null ? tracers[process]?.trace('', tracers) : undefined;
      const added = attempt?.read(notes, event, worldView) ?? [];
      if (added.length > 0) entry = attempt;
      const inLog = added.length > 0 ? added : (entry?.read(notes, event, worldView) ?? []);
      if (notes.some((note) => note.key === 'kv.query' && namesIt(note.args))) queryEvent = event.event;
      const ofRead = event.cause === queryEvent ? notes.filter((note) => note.key.startsWith('raft.read')) : [];
      return [...atClient, ...ofRead, ...notes.filter(({ args }) => namesIt(args)), ...inLog];
    },
    carries(send, event, worldView) {
      if (event.process !== 'kv') return entry?.carries(send, event, worldView) ?? false;
      return (event.node === client || send.to === client) && sequenceIn(send.message) === sequence;
    },
    verdict: () =>
      valueRead ? { en: `It reads ${valueRead}, after {delay}.`, zh: `读到 ${valueRead}，用时 {delay}。` } : undefined,
    view: () => entry?.view?.(),
    label: () => entry?.label?.(),
    explain: (worldView, isDone) => (isDone ? null : (entry?.explain?.(worldView, isDone) ?? null)),
  };
}

export const kvTracer: Tracer = {
  trace,
  requests: (_node, _config, number) => [
    {
      verb: 'write',
      value: `x ← ${number}`,
      glyphs: ['client'],
      request: { kind: 'operation', operation: { op: 'put', key: 'x', value: String(number) } },
    },
    {
      verb: 'read',
      value: 'x',
      glyphs: ['client'],
      request: { kind: 'operation', operation: { op: 'get', key: 'x' } },
    },
  ],
  begins: (request, { key, args }) =>
    key === 'client.invoke' &&
    holdsObject(request, (asked) => ['op', 'key', 'value'].every((name) => (asked[name] ?? null) === args[name]))
      ? keyOf(String(args['client']), Number(args['request']))
      : undefined,
  roles: {
    'raft.read-index': 'obstacle',
    'raft.read-waits': 'obstacle',
    'client.waits': 'obstacle',
    'kv.expired': 'obstacle',
  },
  sentences: { 'kv.proposed': null },
};
