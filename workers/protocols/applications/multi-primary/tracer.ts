import type { UnitTrace, Tracer } from '../../../core/model/presentation/tracer.ts';
import { isObject } from '../../../core/util/json.ts';
import { splitNames } from '../../../core/util/names.ts';
import { writeIn } from '../../shared/tracers/requests.ts';
import type { Dot, Message } from './state.ts';
import { knows } from './versions.ts';

/** Follows a write. Its `dot` is its node and count; each replicated cart whose vector clock covers that carries it. */
function trace(key: string): UnitTrace {
  const [client, number] = splitNames(key);
  const reached = new Set<unknown>();
  let dot: Dot | undefined;
  const carriesWrite = (message: Message, to: unknown): boolean =>
    dot !== undefined && !reached.has(to) && message.kind === 'Replicate' && knows(message.clock, dot);
  return {
    read(notes, { node, input }) {
      const own = notes.filter(
        ({ args }) => (args['client'] ?? args['node']) === client && args['number'] === Number(number),
      );
      const count = own.find(({ args }) => 'count' in args)?.args['count'];
      if (count && node !== null) dot = { node, count: Number(count) };
      const arrives = input.kind === 'receive' && carriesWrite(input.message as Message, node);
      if (count || arrives) reached.add(node);
      return arrives ? notes.filter((note) => own.includes(note) || 'from' in note.args) : own;
    },
    carries: ({ message, to }, { node }) =>
      isObject(message) &&
      (node === client || to === client ? message['number'] === Number(number) : carriesWrite(message as Message, to)),
    // A conflict can still undo a write that is confirmed.
    continuesAfterOutcome: () => true,
  };
}

export const multiPrimaryTracer: Tracer = {
  trace,
  requests: () => [{ verb: 'write', glyphs: ['shopper'], request: { kind: 'write' } }],
  losses: { 'multi-primary.kept': writeIn, 'multi-primary.removed': writeIn },
  roles: { 'multi-primary.busy': 'refusal', 'multi-primary.give-up': 'end' },
};
