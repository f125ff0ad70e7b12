/** The kernel's handlers for an algorithm: they carry out its actions, and write each step's caption. */
import type { Notes } from '../../../core/model/note.ts';
import type { AnyProtocol, Self } from '../../../core/model/protocol.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { STORE } from '../../shared/layers/served-store.ts';
import { TCP_HEADERS } from '../../shared/packets/header-sizes.ts';
import { jsonSize } from '../../shared/packets/json-size.ts';
import { changesOf, describeChanges, rememberChange, textOf } from './changes.ts';
import { durationOf } from './description.ts';
import { valueOf, type Program } from './program.ts';
import type { Action, HandlerName } from './runner.ts';

type Process = Self<Json, Json, string>;

/** IPv4 20, UDP 8. */
const DATAGRAM_HEADERS = 28;
const NOTE_MAX = 300;
const BYTES_MAX = 100_000_000;
/** The maximum number of receivers that a caption names. */
const NAMED_MAX = 6;

/** A message's label: its `kind` or `type`, or else its text. */
export function kindOf(message: Json | undefined): string {
  const kind = isObject(message) ? (message['kind'] ?? message['type']) : message;
  return typeof kind === 'string' ? kind.slice(0, 40) : textOf(message ?? null);
}

/** A client's request by its operation and key: `put x`. */
function requestText(request: Json | undefined): string {
  const { op, key } = isObject(request) ? request : {};
  return typeof op === 'string' && typeof key === 'string' ? `${op} ${key}`.slice(0, 40) : kindOf(request);
}

function noted(self: Process, { texts }: Program, key: string, args: Json): void {
  const slots: JsonObject = { node: self.id, ...(isObject(args) && args) };
  const { en, zh } = texts.get(key) ?? { en: key, zh: key };
  const filled = (template: string): string =>
    template
      .replace(/\{(\w+)\}/g, (slot, name: string) => (Object.hasOwn(slots, name) ? textOf(slots[name]!) : slot))
      .slice(0, NOTE_MAX);
  self.note('own.note', { node: self.id, key: key.slice(0, NOTE_MAX), en: filled(en), zh: filled(zh) });
}

function carryOut(
  self: Process,
  program: Program,
  [method, line, first = null, second = null, third, fourth]: Action,
): void {
  if (method === 'persist') return self.persist(first, second !== false);
  if (method === 'reply') return self.tell(STORE, { request: first, answer: second });
  const name = typeof first === 'string' ? first : textOf(first);
  switch (method) {
    case 'send':
      return self.send(name, second, typeof third === 'string' ? third : undefined, fourth === true);
    case 'setTimer': {
      const delay = durationOf(second);
      const kind = delay === null ? 'timer' : program.has.has('expire') ? null : 'no-expire';
      if (kind !== null) throw program.errorOf({ kind, what: name, line, stack: '' }, 'setTimer');
      return self.setTimer(name, delay!, third === true);
    }
    case 'clearTimer':
      return self.clearTimer(name);
    case 'note':
      return noted(self, program, name, second);
  }
}

/** The receivers, each with its kinds of messages if these differ: `n1 (Echo)`. */
function receiversOf(sends: readonly Action[]): readonly string[] {
  const kinds = new Map<string, Set<string>>();
  for (const [, , to, message] of sends) {
    const name = textOf(to ?? null);
    kinds.set(name, (kinds.get(name) ?? new Set<string>()).add(kindOf(message)));
  }
  const all = new Set(sends.map((send) => kindOf(send[3])));
  if ([...kinds.values()].every(({ size }) => size === all.size)) return [...kinds.keys()];
  return [...kinds].map(([to, own]) => `${to} (${[...own].slice(0, NAMED_MAX).join(', ')})`);
}

/** The default caption. `lines` has the source line of each message that the step sends, in order. */
function stepOf(
  node: string,
  handler: HandlerName,
  [first, second]: readonly Json[],
  actions: readonly Action[],
  changes: string,
): Notes['own.step'] {
  const sends = actions.filter(([method]) => method === 'send');
  const receivers = receiversOf(sends);
  return {
    node,
    handler,
    from: handler === 'receive' && typeof first === 'string' ? first : null,
    input:
      handler === 'request'
        ? requestText(first)
        : kindOf(handler === 'receive' ? second : handler === 'start' ? '' : first),
    sent: [...new Set(sends.map((send) => kindOf(send[3])))].slice(0, NAMED_MAX).join(', '),
    to: receivers.length > NAMED_MAX ? [...receivers.slice(0, NAMED_MAX), '…'] : receivers,
    changes: changes || '–',
    lines: sends.map(([, line]) => String(line)),
    form: `${handler === 'linkChanged' ? 'link' : handler}${sends.length > 0 ? '-sends' : ''}`,
  };
}

function handled(self: Process, program: Program, handler: HandlerName, state: Json, args: readonly Json[]): Json {
  const { id, now, monotonic, peers, links, config } = self;
  const input = { handler, id, now, monotonic, args, bugs: [...program.bugs.keys()].filter((name) => self.bug(name)) };
  const known = { state, peers, links, config: isObject(config) ? config : {} };
  const result = program.runner.handle(input, known, (below) => self.random(below));
  const { state: next = state, actions, readsClock } = valueOf(program, result, handler);
  if (readsClock) self.dependOnClock?.();
  for (const action of actions) carryOut(self, program, action);
  if (self.isUnwatched) {
    // Checks and metrics need only the key.
    self.note('own.step', {} as Notes['own.step']);
    return next;
  }
  const isChanged = handler !== 'start' && next !== state;
  if (isChanged) rememberChange(next, changesOf(state, next));
  self.note('own.step', stepOf(id, handler, args, actions, isChanged ? describeChanges(state, next) : ''));
  return next;
}

function sizeOf(program: Program, message: Json): number {
  if (!program.has.has('size')) return jsonSize(message);
  const size = valueOf(program, program.runner.show('size', message), 'size');
  if (typeof size === 'number' && Number.isInteger(size) && size >= 0 && size <= BYTES_MAX) return size;
  throw program.errorOf({ kind: 'definition', what: 'size', line: 0, stack: '' }, 'size');
}

export function protocolOf(program: Program): AnyProtocol {
  const { name, has, overTcp, settling } = program;
  return {
    name,
    behaviour: 1,
    header: overTcp ? TCP_HEADERS : DATAGRAM_HEADERS,
    settling: () => settling,
    size: (message) => sizeOf(program, message),
    start: (self, _config, disk) => handled(self, program, 'start', null, disk === undefined ? [] : [disk]),
    receive: (self, state, from, message) => handled(self, program, 'receive', state, [from, message]),
    expire: (self, state, timer) => handled(self, program, 'expire', state, [timer]),
    ...(has.has('request') && {
      request: (self, state, request) => handled(self, program, 'request', state, [request]),
      told: (self, state, layer, data) => (layer === STORE ? handled(self, program, 'request', state, [data]) : state),
    }),
    ...(has.has('linkChanged') && {
      linkChanged: (self, state, link, up) => handled(self, program, 'linkChanged', state, [link, up]),
    }),
  };
}
