/** An algorithm's file on the command line. Only the file that the user names runs as a module; any other is sandboxed. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { compileFunction } from 'node:vm';
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';
import { compile, PARAMETERS, type Compiled } from '../../io/code/compile.ts';
import { directRunner, guarded } from '../../io/code/module.ts';
import { declareOrigin } from '../../io/code/sources.ts';
import { decodeText } from '../../io/text/encoding.ts';
import { InputError } from '../../io/text/input-error.ts';
import * as netsplit from '../../protocols/algorithms/own/interface.ts';
import { mistakeOf, probesOf, type Result, type Runner, type Trace } from '../../protocols/algorithms/own/runner.ts';

/** How the threads of a hunt or a sweep learn which file the user has named. */
const NAMED = 'netsplit: the named algorithm';

/** The definition is not validated yet: `describe` of its runner does that. */
type Exports = { default?: netsplit.ProtocolDefinition<unknown, unknown, unknown> };

/** `netsplit` is this program, installed or not. The file's own files may be TypeScript too, and packages are Node's. */
function run({ body, file }: Compiled, trace: Trace, loaded: Map<string, Exports>): Exports {
  const exports: Exports = {};
  loaded.set(file, exports);
  const fromNode = createRequire(file);
  const require = (name: string): unknown => {
    if (name === 'netsplit') return netsplit;
    if (!name.startsWith('.') || name.endsWith('.json')) return fromNode(name);
    const other = fromNode.resolve(/\.[cm]?[jt]s$/.test(name) ? name : `${name}${path.extname(file)}`);
    return loaded.get(other) ?? run(compile(decodeText(readFileSync(other)), other), trace, loaded);
  };
  compileFunction(body, [...PARAMETERS], { filename: file })(exports, require, probesOf(trace));
  return exports;
}

function load(compiled: Compiled): Result<Runner> {
  const trace = { line: 0, loops: 0 };
  try {
    return { value: directRunner(guarded(() => run(compiled, trace, new Map())).default!, trace) };
  } catch (error) {
    if (error instanceof InputError || !(error instanceof Error)) throw error;
    const mistake = mistakeOf(error, trace);
    return { mistake: { ...mistake, what: mistake.what.split('\n', 1)[0]! } };
  }
}

/** From now on this source runs as a module, in this thread and in those that it starts. */
export function trust(file: string, source: string): void {
  const named = { file: path.resolve(file), source };
  declareOrigin(source, { file: named.file, load });
  setEnvironmentData(NAMED, named);
}

/** In a thread: trusts what the main thread trusts. */
export function inheritTrust(): void {
  const named: unknown = getEnvironmentData(NAMED);
  if (typeof named === 'object' && named !== null && 'file' in named && 'source' in named) {
    trust(String(named.file), String(named.source));
  }
}
