/** A runner for an algorithm in the sandbox. Only JSON text crosses the boundary, and only changed values. */
import * as v from 'valibot';
import { CodeStopped } from '../../core/model/fault.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { isObject, type Json } from '../../core/util/json.ts';
import type { Handled, Known, Mistake, Result, Runner } from '../../protocols/algorithms/own/runner.ts';
// oxlint-disable-next-line import/default -- Vite gives the file's text
import runnerSource from '../../protocols/algorithms/own/runner.ts?raw';
import { PARAMETERS, toCommonJs, type Compiled } from './compile.ts';
import { Engine, type Handle } from './engine.ts';
import { compiledQuickJs } from './quickjs.ts';
import type { Watchdog } from './watchdog.ts';

/** The longest answer in characters: a state with the messages of its event. */
export const ANSWER_MAX = 2_000_000;

/** Inside the sandbox: creates the runner, and keeps each node's data. */
const GUEST = `(exported, draw) => {
  const { parse, stringify } = JSON;
  const random = (below) => +draw(below);
  const trace = { line: 0, loops: 0 };
  const nodes = new Map();
  const netsplit = { defineProtocol: (definition) => definition, MILLISECOND: ${MILLISECOND}, SECOND: ${SECOND} };
  const require = (name) => {
    if (name !== 'netsplit') throw new Error(\`only 'netsplit' can be imported here, not '\${name}'\`);
    return netsplit;
  };
  globalThis.console = { log() {} };
  for (const name of ['performance', 'WeakRef', 'FinalizationRegistry', 'queueMicrotask']) delete globalThis[name];
  const guarded = exported.guardOf(globalThis);
  const update = (id, changed) => Object.assign(nodes.get(id) ?? nodes.set(id, {}).get(id), changed);
  let runner;
  const methods = {
    handle(input, changed) {
      const known = update(input.id, changed);
      const result = runner.handle(input, known, random);
      if (result.value?.state !== undefined) known.state = result.value.state;
      return result;
    },
    evaluate: (group, changed, config) =>
      runner.evaluate(group, Object.fromEntries(changed.map(([id, own]) => [id, update(id, own).state])), config),
    describe: () => runner.describe(),
    show: (what, value) => runner.show(what, value),
  };
  return (text, load) => {
    if (load) {
      const exports = {};
      try {
        guarded(() => load(exports, require, exported.probesOf(trace)));
      } catch (error) {
        const mistake = exported.mistakeOf(error, trace);
        if (mistake.kind === 'error') throw error;
        return stringify({ mistake });
      }
      runner = exported.createRunner(exports.default, trace, guarded);
    }
    const [method, ...args] = parse(text);
    return stringify(methods[method](...args));
  };
}`;

const DAMAGED = 'the code has damaged its environment';

/** The guest's answer is untrusted. */
function isMistake(value: unknown): boolean {
  return v.is(v.object({ kind: v.string(), what: v.string(), line: v.number(), stack: v.string() }), value);
}

/** Converts errors that the guest cannot catch, and errors while the file is loaded. */
function mistakeOf(error: unknown): Mistake {
  if (!(error instanceof Error) || error instanceof CodeStopped) throw error;
  const mistake = { what: `${error.name}: ${error.message}`, line: 0, stack: error.stack ?? '' };
  return {
    ...mistake,
    kind: /interrupted/.test(mistake.what) ? 'steps' : /out of memory/.test(mistake.what) ? 'memory' : 'error',
  };
}

/** @returns the runner, or the mistake that the file has made while it was loaded */
export async function sandboxedRunner({ body, file }: Compiled, watchdog: Watchdog): Promise<Result<Runner>> {
  let random = (_below: number): number => 0;
  const engine = new Engine(await compiledQuickJs(), {
    call: (_name, below) => String(random(Math.max(1, Math.floor(Number(below)) || 1))),
    wallClock: () => 0n,
    hasFailed: () => false,
    watchdog,
    guest: 'function',
  });
  const exported = engine.evaluate(
    `((exports) => {${toCommonJs(runnerSource, 'runner')}\nreturn exports})({})`,
    'runner',
  );
  const guest = engine.call(engine.evaluate(GUEST, 'runner'), exported, engine.hostFunction('random'));
  /** The values last sent to the guest for each node. */
  const sent = new Map<string, { -readonly [Key in keyof Known]?: Json }>();

  function call<Value>(request: readonly unknown[], load?: () => Handle): Result<Value> {
    engine.resetSteps(load !== undefined);
    try {
      const answer = engine.call(guest, engine.newString(JSON.stringify(request)), ...(load ? [load()] : []));
      const isText = engine.isString(answer);
      if (!isText) engine.free(answer);
      const json = isText ? engine.takeString(answer) : 'null';
      if (json.length > ANSWER_MAX) throw new Error('out of memory');
      const result: Result<Value> & Json = JSON.parse(json);
      if (!isObject(result)) throw new Error(DAMAGED);
      if ('mistake' in result && !isMistake(result.mistake)) throw new Error(DAMAGED);
      return result;
    } catch (error) {
      sent.clear();
      return { mistake: mistakeOf(error) };
    }
  }

  function changed(id: string, known: Partial<Known>): Partial<Known> {
    const had = sent.get(id) ?? {};
    sent.set(id, { ...had, ...known });
    return Object.fromEntries(Object.entries(known).filter(([key, value]) => Reflect.get(had, key) !== value));
  }

  const loaded = call(['describe'], () => engine.evaluate(`(function (${PARAMETERS.join()}) {${body}\n})`, file));
  if ('mistake' in loaded) return loaded;
  return {
    value: {
      describe: () => call(['describe']),
      handle(input, known, draws) {
        random = draws;
        const result = call<Handled>(['handle', input, changed(input.id, known)]);
        const state = 'value' in result ? result.value.state : undefined;
        if (state !== undefined) sent.get(input.id)!.state = state;
        random = () => 0;
        return result;
      },
      evaluate: (group, states, config) =>
        call(['evaluate', group, Object.entries(states).map(([id, state]) => [id, changed(id, { state })]), config]),
      show: (what, value) => call(['show', what, value]),
    },
  };
}
