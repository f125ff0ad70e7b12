/** Node's built-in modules. */
import { assert, isDeepStrictEqual, strict } from './assert.ts';
import { crypto } from './crypto.ts';
import { end, partial } from './failure.ts';
import { TextDecoder, TextEncoder } from './globals.ts';
import { library, type Emitter } from './host.ts';
import { format, inspect } from './inspect.ts';
import { console, performance, process } from './process.ts';
import { createInterface, iterate, stderr, stdin, stdout } from './stdio.ts';
import { PROMISIFIED, timerPromises, timers } from './timers.ts';

type Callback = (...args: unknown[]) => unknown;

const util = {
  format: (...args: unknown[]) => format(args),
  formatWithOptions: (_options: unknown, ...args: unknown[]) => format(args),
  inspect: Object.assign((value: unknown) => inspect(value), {
    custom: Symbol.for('nodejs.util.inspect.custom'),
    defaultOptions: {},
  }),
  promisify: (original: Callback) =>
    Reflect.get(original, PROMISIFIED) ??
    function (this: unknown, ...args: unknown[]) {
      return new Promise((resolve, reject) =>
        original.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value))),
      );
    },
  inherits: (child: Callback, parent: Callback) => void Object.setPrototypeOf(child.prototype, parent.prototype),
  deprecate: (original: Callback) => original,
  debuglog: () => () => {},
  isDeepStrictEqual,
  TextDecoder,
  TextEncoder,
};

/** Many nodes log into a file, so what is written there goes to the log. */
const outputOf = (file: unknown): typeof stdout => (file === 1 || file === '/dev/stdout' ? stdout : stderr);

function write(file: unknown, data: { length: number }, ...rest: unknown[]): number {
  outputOf(file).write(data, rest.at(-1));
  return data.length;
}

type StreamOptions = { readonly fd?: number; readonly encoding?: string };
const fs = {
  ...Object.fromEntries(
    ['write', 'writeFile', 'appendFile'].flatMap((name) => [
      [name, write],
      [`${name}Sync`, write],
    ]),
  ),
  createWriteStream: (file: unknown, options?: StreamOptions) => outputOf(options?.fd ?? file),
  createReadStream(file: unknown, options?: StreamOptions) {
    if (options?.fd !== 0 && file !== '/dev/stdin') end('missing', `fs.createReadStream(${inspect(file)})`);
    return typeof options === 'string' || options?.encoding ? stdin.setEncoding() : stdin;
  },
};

const path = {
  sep: '/',
  basename: (file: string, ending = '') =>
    file.slice(file.lastIndexOf('/') + 1, file.endsWith(ending) ? file.length - ending.length : undefined),
  dirname: (file: string) => file.replace(/\/?[^/]*$/, '') || (file.startsWith('/') ? '/' : '.'),
  extname: (file: string) => /(?<=[^/])\.[^./]*$/.exec(file)?.[0] ?? '',
  join(...parts: string[]) {
    const names: string[] = [];
    for (const name of parts.join('/').split('/')) {
      if (name === '..' && names.length > 0 && names.at(-1) !== '..') names.pop();
      else if (name !== '' && name !== '.') names.push(name);
    }
    return (parts[0]?.startsWith('/') ? '/' : '') + names.join('/') || '.';
  },
  resolve: (...parts: string[]): string =>
    path.join(
      '/',
      ...parts.slice(
        Math.max(
          0,
          parts.findLastIndex((part) => part.startsWith('/')),
        ),
      ),
    ),
};

const events = Object.assign(library('events'), {
  on: (emitter: Emitter, event: string) => iterate(emitter, event, (args) => args),
  defaultMaxListeners: 0,
});

/** The package lacks the constants, which loggers such as pino read when they are loaded. */
const buffer = Object.assign(library('buffer'), {
  constants: { MAX_LENGTH: 2 ** 31 - 1, MAX_STRING_LENGTH: 2 ** 29 - 24 },
});

const some = {
  crypto,
  fs,
  path,
  util,
  timers,
  'timers/promises': timerPromises,
  readline: { createInterface, promises: { createInterface } },
  'readline/promises': { createInterface },
  module: { createRequire: () => builtin },
  os: { EOL: '\n', hostname: () => 'localhost', platform: () => process.platform },
  perf_hooks: { performance },
  tty: { isatty: () => false },
  url: {
    fileURLToPath: (url: string) => url.replace('file://', ''),
    pathToFileURL: (file: string) => ({ href: `file://${file}` }),
  },
  worker_threads: { isMainThread: true },
};

const LACKING =
  /^(async_hooks|child_process|cluster|dgram|dns|fs|https?|http2|net|querystring|stream|string_decoder|tls|v8|vm|zlib)(\/|$)/;

const modules = new Map<string, object>(
  Object.entries({ assert, 'assert/strict': strict, buffer, console, events, process }),
);

/** @returns nothing if Node has no such module */
export function builtin(specifier: string): object | undefined {
  const name = specifier.replace(/^node:/, '');
  if (!modules.has(name) && (Object.hasOwn(some, name) || LACKING.test(name) || name !== specifier)) {
    // As an ES module, so that `import * as` takes it whole, and does not copy the members that it has.
    const members = { ...Reflect.get(some, name), ['__esModule']: true };
    modules.set(name, (members.default = partial(name, members)));
  }
  return modules.get(name);
}
