/** The protocols of algorithms that are given as text. Loaded only for a scenario that has `code`. */
import type { ProtocolEntry, Registry } from '../../core/model/protocol.ts';
import type { Result, Runner } from '../../protocols/algorithms/own/runner.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import { InputError } from '../text/input-error.ts';
import { compile, type Compiled } from './compile.ts';
import { ownProtocolOf, withOwn } from './load.ts';
import { Watchdog, watchers } from './watchdog.ts';

/** The name in error messages for a source without a file. */
const UNNAMED = 'code';
/** The most sources whose protocols are cached: each has a sandbox of a few megabytes. */
const KEPT_MAX = 8;
/** A Maelstrom node also holds the transcripts of its last runs, of up to hundreds of megabytes. */
const NODES_KEPT_MAX = 3;

type Loader = (compiled: Compiled) => Result<Runner> | Promise<Result<Runner>>;
type Origin = { readonly file: string; readonly load?: Loader };

const origins = new Map<string, Origin>();

/** Makes a protocol of a source. */
export type ProtocolLoader = (source: string, builtin: Registry) => Promise<ProtocolEntry>;

const kept = new Map<string, { readonly load: ProtocolLoader; readonly entry: Promise<ProtocolEntry> }>();

// A source that was stopped gets a new engine when it is requested again.
watchers.add(({ code }, isStopped) => isStopped && kept.delete(code));

/**
 * Names a source's file, for its errors. With `load` the source does not run in the sandbox: only the command line
 * gives one, for the file that the user has named. Nothing in a scenario, a recording or a link leads here with one.
 */
export function declareOrigin(source: string, origin: Origin): void {
  origins.set(source, origin);
  kept.delete(source);
}

async function loadAlgorithm(source: string, builtin: Registry): Promise<ProtocolEntry> {
  const { file, load } = origins.get(source) ?? { file: UNNAMED };
  const compiled = compile(source, file);
  const runner = load
    ? await load(compiled)
    : await (await import('./sandboxed.ts')).sandboxedRunner(compiled, new Watchdog(source, file));
  return ownProtocolOf(runner, compiled, builtin, compiled.body);
}

/** A run of stopped code ends at its first event, so that it can still be opened with the editor. */
function withoutStart(entry: ProtocolEntry): ProtocolEntry {
  const start = (): never => {
    throw new InputError('code.stopped');
  };
  return { ...entry, protocol: { ...entry.protocol, start }, warnings: () => [] };
}

/**
 * All protocols, and last the one that the source defines.
 * @throws InputError with the line of the error, or if the user has not agreed to run the source
 */
export async function registryWith(
  source: string,
  catalog: Catalog,
  load: ProtocolLoader = loadAlgorithm,
): Promise<Registry> {
  const permission = (await catalog.mayRun?.(source)) ?? true;
  if (permission === false) throw new InputError('code.consent', { code: source });
  if (permission === 'stopped-loading') throw new InputError('code.stopped');
  const builtin = await catalog.registry();
  const known = kept.get(source);
  const entry = known?.load === load ? known.entry : load(source, builtin);
  kept.delete(source);
  kept.set(source, { load, entry });
  const most = load === loadAlgorithm ? KEPT_MAX : NODES_KEPT_MAX;
  for (const old of [...kept.keys()].slice(0, -most)) kept.delete(old);
  entry.catch(() => kept.delete(source));
  return withOwn(builtin, permission === 'stopped' ? withoutStart(await entry) : await entry);
}
