/** Nodes in JavaScript and TypeScript. The program is compiled once, and each node begins as a copy of that engine. */
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import type { Json } from '../../../../core/util/json.ts';
import type {
  NodeFailure,
  NodeInput,
  NodeInstance,
  NodeOutput,
  NodeProgram,
} from '../../../../protocols/maelstrom/node.ts';
import { compiledQuickJs, MEMORY_MAX } from '../../../code/quickjs.ts';
import { InputError } from '../../../text/input-error.ts';
import { Output, randomBlock, wallClockOffset } from '../environment.ts';
import { unbundle } from './bundle.ts';
import { Engine, type Handle, type Snapshot } from '../../../code/engine.ts';
import type { Definition } from './guest/loader.ts';
import { moduleOf } from './module.ts';
import { HOST_FUNCTIONS, runtimeText } from './runtime.ts';
import { CodeStopped } from '../../../../core/model/fault.ts';
import { Watchdog } from '../../../code/watchdog.ts';

/** The longest program with its packages, in characters. */
export const PROGRAM_LENGTH_MAX = 8_000_000;

/** The functions of guest/main.ts. */
type Entries = { readonly [Name in 'start' | 'input' | 'next' | 'rejected' | 'variables']: Handle };
type Template = {
  readonly module: WebAssembly.Module;
  readonly snapshot: Snapshot;
  readonly entries: Entries;
  readonly files: readonly string[];
  readonly watchdog: Watchdog;
};

const hashes = new Map(Object.entries({ md5, sha1, sha256, sha512 }));
const OUT_OF_MEMORY: NodeFailure = { kind: 'memory', what: `${MEMORY_MAX / 1024 / 1024} MiB` };
const KINDS = ['exit', 'missing', 'exception'] as const;

function hashOf(request: string): string | undefined {
  const [algorithm = '', hex = ''] = request.split(' ');
  const hash = hashes.get(algorithm);
  return hash && bytesToHex(hash(hexToBytes(hex)));
}

/** The innermost stack frame in the author's own files. */
function placeIn(stack: string, files: readonly string[]): string | undefined {
  const frames = [...stack.matchAll(/(?:\(|at )([^(\n]+):(\d+):\d+\)?$/gm)];
  const [, file, line] = frames.find(([, name]) => files.includes(name!) && !name!.includes('node_modules/')) ?? [];
  return file && `${file}:${line}`;
}

/** @param report the kind, the message and the stack, with a NUL between them */
function failureOf(report: string, files: readonly string[]): NodeFailure {
  const [said, what = '', stack = ''] = report.split('\0');
  if (what === 'InternalError: out of memory') return OUT_OF_MEMORY;
  const place = placeIn(stack, files);
  return {
    kind: KINDS.find((kind) => kind === said) ?? 'exception',
    what: what.slice(0, 300),
    ...(place && { place }),
  };
}

class JavaScriptNode implements NodeInstance {
  private engine: Engine | undefined;
  private readonly output = new Output();
  private readonly template: Template;
  private readonly seed: number;
  private hasStarted = false;
  private isRunning = false;
  private now = 0;

  constructor(template: Template, seed: number) {
    this.template = template;
    this.seed = seed;
    const offset = wallClockOffset(seed);
    const host = {
      call: (name: string, argument: string) => this.answer(name, argument),
      wallClock: () => offset + BigInt(Math.floor(this.now)),
      hasFailed: () => this.isRunning && this.output.failure !== undefined,
      watchdog: template.watchdog,
      guest: 'process' as const,
    };
    this.engine = new Engine(template.module, host, template.snapshot);
  }

  step(input: NodeInput): NodeOutput {
    const { engine, output } = this;
    if (!engine || output.failure) return output.take(null);
    this.now = input.now;
    this.isRunning = true;
    engine.resetSteps();
    let timer = Infinity;
    try {
      timer = this.run(engine, input);
    } catch (error) {
      if (error instanceof CodeStopped) throw error;
      if (engine.isOutOfSteps) output.fail({ kind: 'never-rests', what: '' });
      if (!engine.isOutOfMemory) output.fail(failureOf(`exception\0${(error as Error).message}`, []));
    }
    if (engine.isOutOfMemory) output.fail(OUT_OF_MEMORY);
    this.isRunning = false;
    return output.take(Number.isFinite(timer) ? Math.max(Math.ceil(timer), input.now) : null);
  }

  variables(): { readonly [name: string]: Json } {
    const { engine } = this;
    if (!engine) return {};
    engine.resetSteps();
    try {
      return { ...JSON.parse(engine.takeString(engine.call(this.template.entries.variables))) };
    } catch (error) {
      if (error instanceof CodeStopped) throw error;
      // The program has run out of memory, or replaced a global that the runtime needs.
      return {};
    }
  }

  dispose(): void {
    this.engine = undefined;
  }

  private run(engine: Engine, { now, line }: NodeInput): number {
    const { start, input } = this.template.entries;
    if (!this.hasStarted) {
      this.hasStarted = true;
      engine.free(engine.call(start, engine.newNumber(now), engine.newString(bytesToHex(randomBlock(this.seed, 0)))));
      this.settle(engine);
      if (this.output.failure) return Infinity;
    }
    const time = engine.newNumber(now);
    const timer = engine.takeNumber(
      line === undefined ? engine.call(input, time) : engine.call(input, time, engine.newString(line)),
    );
    return timer < 0 ? this.settle(engine) : timer;
  }

  /** Runs Node's event loop until nothing is due. @returns the time of the next timer */
  private settle(engine: Engine): number {
    const { next, rejected } = this.template.entries;
    while (!this.output.failure) {
      engine.runJobs();
      if (engine.rejections.size > 0) {
        const unhandled = [...engine.rejections.values()];
        engine.rejections.clear();
        for (const { reason, promise } of unhandled) engine.free(engine.call(rejected, reason, promise));
        continue;
      }
      const timer = engine.takeNumber(engine.call(next));
      if (timer >= 0) return timer;
    }
    return Infinity;
  }

  private answer(name: string, argument: string): string | undefined {
    if (name === 'hash') return hashOf(argument);
    if (name === 'stdout' || name === 'stderr') this.output.write(name, argument);
    else this.output.fail(failureOf(argument, this.template.files));
    return undefined;
  }
}

/** A syntax error's `line` counts in the whole bundle, where an editor marks it. */
function placed<Value>(offset: number, compile: () => Value): Value {
  try {
    return compile();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.key, { ...error.args, line: Number(error.args['line']) + offset });
  }
}

/** @throws InputError with the line of a syntax error */
export async function javaScriptProgram(code: string, file: string): Promise<NodeProgram> {
  if (code.length > PROGRAM_LENGTH_MAX) throw new InputError('code.too-long', { maximum: PROGRAM_LENGTH_MAX });
  const files = unbundle(code, file);
  const module = await compiledQuickJs();
  const watchdog = new Watchdog(code, files[0]?.name ?? file);
  const engine = new Engine(module, {
    call: () => undefined,
    wallClock: () => 0n,
    hasFailed: () => false,
    watchdog,
    guest: 'process',
  });
  const hostFunctions = HOST_FUNCTIONS.map((name) => engine.hostFunction(name));
  const exported = engine.call(engine.evaluate(runtimeText(), 'node:internal'), ...hostFunctions);
  const entry = (name: string): Handle => engine.call(exported, engine.newString(name));
  const define = entry('define');
  for (const { name, text, offset, imports = {}, args = [] } of files) {
    const { body, awaits, imports: found } = placed(offset, () => moduleOf(text, name));
    const certain = found.filter(({ isCertain }) => isCertain).map(({ specifier }) => specifier);
    const definition: Definition = { name, imports, args, awaits, certain };
    const parameters = 'exports, require, module, __filename, __dirname, __meta, __show';
    try {
      // Two functions, so that the file may declare a `__dirname` of its own.
      const wrapper = engine.evaluate(`((${parameters}) => ${awaits ? 'async ' : ''}function () {${body}\n})`, name);
      engine.free(engine.call(define, engine.newString(JSON.stringify(definition)), wrapper));
    } catch (error) {
      throw new InputError('code.syntax', { place: name, line: offset + 1, what: (error as Error).message });
    }
  }
  const entries = {
    start: entry('start'),
    input: entry('input'),
    next: entry('next'),
    rejected: entry('rejected'),
    variables: entry('variables'),
  };
  const template = { module, watchdog, entries, snapshot: engine.snapshot(), files: files.map(({ name }) => name) };
  return { create: (seed) => new JavaScriptNode(template, seed) };
}
