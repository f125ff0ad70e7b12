/** Bundles a JavaScript or TypeScript program and all its imports into one text. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import { exports as exportsOf, imports as importsOf, type Package } from 'resolve.exports';
import { bundle, isBundle, type BundledFile } from '../../io/maelstrom/nodes/javascript/bundle.ts';
import { moduleOf } from '../../io/maelstrom/nodes/javascript/module.ts';
import { fileError } from '../../io/text/file-error.ts';
import { InputError } from '../../io/text/input-error.ts';

const ENDINGS = ['', '.js', '.ts', '.json', '.mjs', '.cjs', '.mts', '.cts'];

const isFile = (file: string): boolean => existsSync(file) && statSync(file).isFile();

function packageAt(folder: string): (Package & { readonly main?: string }) | undefined {
  const file = path.join(folder, 'package.json');
  try {
    return isFile(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
  } catch (error) {
    throw new InputError('code.syntax', { place: file, line: 1, what: (error as Error).message });
  }
}

/** As Node finds a file or a folder, and as TypeScript finds `a.ts` for `a.js`. */
function fileAt(target: string): string | undefined {
  const withEndings = (stem: string): string[] => ENDINGS.map((ending) => stem + ending);
  const main = packageAt(target)?.main;
  return [
    ...withEndings(target),
    target.replace(/js$/, 'ts'),
    ...(main ? [main, `${main}/index`] : []).flatMap((entry) => withEndings(path.join(target, entry))),
    ...withEndings(path.join(target, 'index')),
  ].find(isFile);
}

const foldersAbove = (folder: string): string[] =>
  folder === path.dirname(folder) ? [folder] : [folder, ...foldersAbove(path.dirname(folder))];

/** Resolves a package's `exports` or `imports`. A package may offer only one of `require` and `import`. */
function mapped(
  folder: string,
  lookUp: (options: { require: boolean }) => readonly string[] | void,
  isEsModule: boolean,
) {
  for (const require of [!isEsModule, isEsModule]) {
    try {
      const [target] = lookUp({ require }) ?? [];
      if (target) return fileAt(path.join(folder, target));
    } catch {
      // The map has no entry under these conditions.
    }
  }
  return undefined;
}

function resolve(specifier: string, from: string, isEsModule: boolean): string | undefined {
  if (/^(\.|\/)/.test(specifier)) return fileAt(path.resolve(path.dirname(from), specifier));
  const folders = foldersAbove(path.dirname(from));
  if (specifier.startsWith('#')) {
    const own = folders.find(packageAt);
    return own && mapped(own, (options) => importsOf(packageAt(own)!, specifier, options), isEsModule);
  }
  const [name = ''] = /^(@[^/]+\/)?[^/]+/.exec(specifier) ?? [];
  const root = folders.map((folder) => path.join(folder, 'node_modules', name)).find(existsSync);
  if (!root) return undefined;
  const found = packageAt(root);
  const entry = `.${specifier.slice(name.length)}`;
  if (!found?.exports) return fileAt(path.join(root, entry));
  return mapped(root, (options) => exportsOf(found, entry, options), isEsModule);
}

/** @throws InputError for a syntax error, or an import that is not there */
export function gather(main: string, args: readonly string[]): string {
  const first = realpathSync(main);
  const nameOf = (file: string): string => path.relative(path.dirname(first), file).replaceAll(path.sep, '/');
  const files: BundledFile[] = [];
  // The set grows during iteration.
  const found = new Set([first]);
  for (const file of found) {
    const [name, text] = [nameOf(file), readFileSync(file, 'utf8')];
    if (file === first && isBundle(text)) return text;
    const module = moduleOf(text, name);
    const imports = module.imports.flatMap(({ specifier, line, isCertain }) => {
      if (isBuiltin(specifier)) return [];
      const target = resolve(specifier, file, module.isEsModule);
      if (!target && isCertain) throw fileError('node.import', { place: `${name}:${line}`, specifier });
      // A native addon is left out, so the sandbox reports it as missing.
      if (!target || target.endsWith('.node')) return [];
      found.add(realpathSync(target));
      return [[specifier, nameOf(realpathSync(target))] as const];
    });
    files.push({
      name,
      text,
      ...(imports.length > 0 && { imports: Object.fromEntries(imports) }),
      ...(file === first && args.length > 0 && { args: [...args] }),
    });
  }
  return bundle(files);
}
