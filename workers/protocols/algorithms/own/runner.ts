/**
 * Calls an algorithm's functions, and finds the mistakes of beginners. Calls and results are JSON, and the file imports
 * only types: the same text runs beside a module and inside the sandbox, so both give the same events.
 */
import type { MistakeKind } from '../../../core/model/fault.ts';
import type { Interface } from '../../../core/model/protocol.ts';
import type { Json, JsonObject } from '../../../core/util/json.ts';
import type { ClientRequest, ProtocolDefinition, Self, States, Store } from './interface.ts';

export type HandlerName = 'start' | 'receive' | 'expire' | 'request' | 'linkChanged';

/** A node's context besides its input. It changes rarely, so the sandbox keeps it between calls. */
export type Known = {
  readonly state: Json;
  readonly config: JsonObject;
  readonly peers: readonly string[];
  readonly links: readonly Interface[];
};

export type Input = {
  readonly handler: HandlerName;
  readonly id: string;
  readonly now: number;
  readonly monotonic: number;
  readonly bugs: readonly string[];
  /** The handler's arguments after `self` and the state, or after the configuration. */
  readonly args: readonly Json[];
};

/** A handler's call on `self`, with its source line; 0 if lines are unknown. */
export type Action = readonly [
  method: 'send' | 'setTimer' | 'clearTimer' | 'persist' | 'note' | 'reply',
  line: number,
  ...args: Json[],
];

/** `stack` is that of the JavaScript error, if there was one. */
export type Mistake = {
  readonly kind: MistakeKind;
  readonly what: string;
  readonly line: number;
  readonly stack: string;
};
export type Result<Value> = { readonly value: Value } | { readonly mistake: Mistake };

/** `state` is absent where the handler has returned the state that it was given. */
export type Handled = { readonly state?: Json; readonly actions: readonly Action[]; readonly readsClock: boolean };

export type Group = 'invariants' | 'eventually' | 'sometimes' | 'metrics';

/** The functions that draw a state. */
export type Shown = 'label' | 'role' | 'arrows' | 'table';

export interface Runner {
  /** The definition as JSON, with `true` for each function. */
  describe(): Result<Json>;
  handle(input: Input, known: Known, random: (below: number) => number): Result<Handled>;
  /** The results of all functions of a group, by their names. */
  evaluate(group: Group, states: States<Json>, config: JsonObject): Result<JsonObject>;
  show(what: Shown | 'size', value: Json): Result<Json>;
}

/** The limits on loop iterations in one call, and on actions in one event. */
export const LOOPS_MAX = 1_000_000;
export const ACTIONS_MAX = 10_000;

/** The current source line and the count of loop iterations, as recorded by the instrumented code. */
export type Trace = { line: number; loops: number };

class MistakeError extends Error {
  readonly kind: MistakeKind;

  constructor(kind: MistakeKind, what: string) {
    super(what);
    this.kind = kind;
  }
}

/** The hooks that instrumented source calls: `loop` in each iteration, `at` before each call of a method of `self`. */
export function probesOf(trace: Trace) {
  return {
    at(line: number): void {
      trace.line = line;
    },
    loop(line: number): void {
      if (++trace.loops <= LOOPS_MAX) return;
      trace.line = line;
      throw new MistakeError('loop', String(LOOPS_MAX));
    },
  };
}

function kindOfValue(value: unknown): string {
  if (typeof value === 'object' && value !== null) return value.constructor?.name ?? 'object';
  return typeof value === 'number' ? String(value) : typeof value;
}

function isPlain(value: object): boolean {
  const prototype: unknown = Object.getPrototypeOf(value);
  return Array.isArray(value) || prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** The path and kind of the first part of a value that is not JSON; null if there is none. Freezes the value. */
function flawOf(value: unknown): string | null {
  if (value === null || typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)) return null;
  if (typeof value !== 'object' || !isPlain(value)) return `: ${kindOfValue(value)}`;
  if (Object.isFrozen(value)) return null;
  const parts: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
  for (let at = 0; at < parts.length; at++) {
    const flaw = flawOf(parts[at]);
    if (flaw !== null) return `.${parts === value ? at : Object.keys(value)[at]}${flaw}`;
  }
  Object.freeze(value);
  return null;
}

function assertJson(value: unknown, name: string): asserts value is Json {
  const flaw = flawOf(value);
  if (flaw !== null) throw new MistakeError('not-json', name + flaw);
}

/** The errors of V8, SpiderMonkey, JavaScriptCore and QuickJS for a change to a frozen object. */
const FROZEN = /read.?only|not extensible|non-writable|(cannot|could not|unable to) delete|non-configurable/i;

export function mistakeOf(error: unknown, { line }: Trace): Mistake {
  if (!(error instanceof Error)) return { kind: 'error', what: String(error), line, stack: '' };
  const isFrozen = error instanceof TypeError && FROZEN.test(error.message);
  const kind = error instanceof MistakeError ? error.kind : isFrozen ? 'changed' : 'error';
  const what = kind === 'error' ? `${error.name}: ${error.message}` : error.message;
  return { kind, what, line: kind === 'loop' ? line : 0, stack: error.stack ?? '' };
}

/** A handler's actions so far. */
type Doings = { readonly actions: Action[]; readsClock: boolean };

type Call = { readonly input: Input; readonly known: Known; readonly random: (below: number) => number };

function isClientRequest(request: { readonly client?: unknown; readonly sequence?: unknown } | undefined): boolean {
  return typeof request?.client === 'string' && typeof request.sequence === 'number';
}

function applyRequest(store: Store, request: ClientRequest): ReturnType<Self['apply']> {
  if (!isClientRequest(request)) throw new MistakeError('reply', 'apply');
  const { client, sequence, op, key, value, expected } = request;
  const { values = {}, sessions = {} } = store ?? {};
  const last = sessions[client];
  // A client ignores the answer to a request that it has given up.
  if (last && sequence <= last.sequence) return { store, answer: last.answer };
  const was = Object.hasOwn(values, key) ? values[key]! : null;
  const answer = { ok: op !== 'cas' || was === expected, value: was };
  const written = op !== 'get' && answer.ok ? { ...values, [key]: value } : values;
  return { store: { values: written, sessions: { ...sessions, [client]: { sequence, answer } } }, answer };
}

function selfOf({ input, known, random }: Call, trace: Trace, doings: Doings): Self {
  const { actions } = doings;
  const readClock = (time: number): number => {
    doings.readsClock = true;
    return time;
  };
  const act = (method: Action[0], ...args: (Json | undefined)[]): void => {
    if (actions.length >= ACTIONS_MAX) throw new MistakeError('flood', String(ACTIONS_MAX));
    actions.push([method, trace.line, ...args.map((arg) => arg ?? null)]);
  };
  return {
    id: input.id,
    get now() {
      return readClock(input.now);
    },
    get monotonic() {
      return readClock(input.monotonic);
    },
    peers: known.peers,
    get others() {
      return known.peers.filter((peer) => peer !== input.id);
    },
    links: known.links,
    config: known.config,
    bug: (name) => input.bugs.includes(name),
    random(below) {
      if (!Number.isSafeInteger(below) || below < 1) throw new MistakeError('random', String(below));
      return random(below);
    },
    send(to, message, link, background) {
      if (!known.peers.includes(to)) throw new MistakeError('unknown-node', JSON.stringify(to) ?? 'undefined');
      assertJson(message, 'message');
      act('send', to, message, link, background);
    },
    setTimer(timer, delay, background) {
      // A number below 10 µs was meant in milliseconds.
      const isTime =
        typeof delay === 'string'
          ? /^\d+(\.\d+)? ?(us|ms|s|min)$/.test(delay)
          : delay === 0 || (delay >= 10_000 && delay < 1e15);
      if (typeof timer !== 'string' || !isTime) throw new MistakeError('timer', `${timer}, ${String(delay)}`);
      act('setTimer', timer, delay, background);
    },
    clearTimer: (timer) => act('clearTimer', timer),
    persist(disk, synced = true) {
      assertJson(disk, 'disk');
      act('persist', disk, synced);
    },
    note: (key, args) => act('note', key, JSON.parse(JSON.stringify(args ?? {}))),
    apply: applyRequest,
    reply(request, answer = {}) {
      const isAnswer = typeof answer === 'object' && answer !== null;
      const fits = isAnswer && Object.keys(answer).every((key) => key === 'ok' || key === 'value');
      if (!isClientRequest(request) || !fits) throw new MistakeError('reply', 'reply');
      assertJson(request, 'request');
      const { ok = true, value = null } = answer;
      act('reply', request, { ok, value: typeof value === 'string' || value === null ? value : JSON.stringify(value) });
    },
    redirect(request, to) {
      if (!isClientRequest(request)) throw new MistakeError('reply', 'redirect');
      if (to && !known.peers.includes(to)) throw new MistakeError('unknown-node', JSON.stringify(to));
      assertJson(request, 'request');
      act('reply', request, { leader: to || null });
    },
  };
}

/** @param guarded runs a function of the algorithm inside the environment's guards */
export function createRunner<State, Message, Request>(
  definition: ProtocolDefinition<State, Message, Request>,
  trace: Trace = { line: 0, loops: 0 },
  guarded: <Value>(run: () => Value, self?: Self) => Value = (run) => run(),
): Runner {
  const attempt = <Value>(run: () => Value, self?: Self): Result<Value> => {
    trace.line = 0;
    trace.loops = 0;
    try {
      return { value: guarded(run, self) };
    } catch (error) {
      return { mistake: mistakeOf(error, trace) };
    }
  };
  return {
    describe: () =>
      attempt(() =>
        JSON.parse(JSON.stringify(definition, (_key, value) => (typeof value === 'function' ? true : value)) ?? 'null'),
      ),
    handle(input, known, random) {
      const doings: Doings = { actions: [], readsClock: false };
      const self = selfOf({ input, known, random }, trace, doings);
      return attempt(() => {
        const { handler, args } = input;
        // A handler's arguments are frozen, so that a mutation fails at its own line.
        for (const given of [known.state, known.config, known.peers, known.links, ...args]) flawOf(given);
        const first = handler === 'start' ? known.config : known.state;
        const state: unknown = Reflect.apply(definition[handler]!, definition, [self, first, ...args]);
        if (state === undefined) throw new MistakeError('no-return', handler);
        assertJson(state, 'state');
        return handler !== 'start' && state === known.state
          ? doings
          : { state, actions: doings.actions, readsClock: doings.readsClock };
      }, self);
    },
    evaluate: (group, states, config) =>
      attempt(() => {
        const results = Object.entries(definition[group] ?? {}).map(([name, read]) => {
          const result: unknown = read(states, config);
          if (result === undefined) throw new MistakeError('no-result', name);
          return [name, typeof result === 'object' && result !== null ? true : result];
        });
        return Object.fromEntries(results);
      }),
    show: (what, value) =>
      attempt(() => JSON.parse(JSON.stringify(definition[what]!(value as State & Message)) ?? 'null')),
  };
}

/**
 * While an algorithm runs, nondeterministic globals are refused, and `console.log` becomes a note.
 * @param world the global object
 */
export function guardOf(world: { [name: string]: unknown; Math: { random: unknown }; console: { log: unknown } }) {
  const refused = (kind: MistakeKind, name: string) =>
    function refuse(): never {
      throw new MistakeError(kind, name);
    };
  const stubs = {
    random: refused('chance', 'Math.random'),
    Date: Object.assign(refused('clock', 'Date'), { now: refused('clock', 'Date.now') }),
    setTimeout: refused('clock', 'setTimeout'),
    setInterval: refused('clock', 'setInterval'),
  };
  let current: Self | undefined;
  const log = (...parts: unknown[]): void =>
    current?.note(parts.map((part) => (typeof part === 'string' ? part : JSON.stringify(part))).join(' '));
  return <Value>(run: () => Value, self?: Self): Value => {
    const { Math: math, console: output, Date: date, setTimeout: timeout, setInterval: interval } = world;
    const [random, write] = [math.random, output.log];
    current = self;
    [math.random, output.log] = [stubs.random, log];
    [world['Date'], world['setTimeout'], world['setInterval']] = [stubs.Date, stubs.setTimeout, stubs.setInterval];
    try {
      return run();
    } finally {
      [math.random, output.log] = [random, write];
      [world['Date'], world['setTimeout'], world['setInterval']] = [date, timeout, interval];
    }
  };
}
