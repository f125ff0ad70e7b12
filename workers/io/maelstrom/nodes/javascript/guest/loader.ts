/** `require` for the files of a program. */
import { builtin } from './builtins.ts';

export type Definition = {
  readonly name: string;
  /** File names by specifier. */
  readonly imports: { readonly [specifier: string]: string };
  /** What the file imports at its start. */
  readonly certain: readonly string[];
  readonly awaits: boolean;
  readonly args: readonly string[];
};

type Getters = readonly (readonly [name: string, get: () => unknown])[];
type File = Definition & {
  readonly wrapper: (...args: unknown[]) => () => unknown;
  module?: { exports: unknown };
  isAwaited?: boolean;
  getters?: Getters;
};

/** The main file comes first. */
export const files = new Map<string, File>();

export function define(json: string, wrapper: File['wrapper']): void {
  const definition: Definition = JSON.parse(json);
  files.set(definition.name, { ...definition, wrapper });
}

export const mainFile = (): File => files.values().next().value!;

function requireFrom(file: File, specifier: string): unknown {
  const imported = files.get(file.imports[specifier]!);
  if (imported && !imported.module) run(imported);
  if (imported) return imported.module!.exports;
  const ofNode = builtin(specifier);
  if (ofNode) return ofNode;
  throw Object.assign(new Error(`Cannot find module '${specifier}'`), { code: 'MODULE_NOT_FOUND', specifier });
}

function run(file: File): unknown {
  const module = (file.module = { exports: {} });
  const require = Object.assign((specifier: string) => requireFrom(file, specifier), { main: mainFile().module });
  const filename = `/${file.name}`;
  const dirname = filename.replace(/\/[^/]*$/, '') || '/';
  const meta = { url: `file://${filename}`, filename, dirname, main: file === mainFile() };
  const show = (getters: Getters): Getters => (file.getters = getters);
  return file.wrapper(module.exports, require, module, filename, dirname, meta, show).call(module.exports);
}

const importsOf = (file: File): File[] =>
  file.certain.flatMap((specifier) => files.get(file.imports[specifier]!) ?? []);

function mustWait(file: File, seen = new Set<File>()): boolean {
  if (seen.has(file)) return false;
  seen.add(file);
  return file.awaits || importsOf(file).some((imported) => mustWait(imported, seen));
}

/** `require` cannot wait. So what a file imports is run before the file, if any of it has a top-level `await`. */
async function runWaiting(file: File): Promise<void> {
  file.isAwaited = true;
  for (const imported of importsOf(file)) {
    if (imported.module || imported.isAwaited) continue;
    if (mustWait(imported)) await runWaiting(imported);
    else run(imported);
  }
  if (!file.module) await run(file);
}

export function runMain(): void {
  if (mustWait(mainFile())) void runWaiting(mainFile());
  else run(mainFile());
}
