/** The `upstream` blocks of an nginx configuration (nginx.org/en/docs/http/ngx_http_upstream_module.html). */
import { placesIn } from '../text/decode.ts';
import { fileError } from '../text/file-error.ts';
import { failures } from '../../protocols/balancing/public.ts';
import {
  common,
  importBackends,
  perServer,
  proxyTime,
  serverLimits,
  type Backend,
  type Mapped,
  type Server,
} from './backends.ts';
import { Field, wholeNumberOf } from './field.ts';
import { limitTo, type Imported, type Omission } from './imported.ts';

type Directive = Readonly<{ name: string; args: readonly string[]; block: Directive[]; field: Field }>;

/** A comment, a quoted text, punctuation, or a word, which may hold `${NAME}`. */
const TOKEN = /#.*|"[^"\\]*(?:\\[^][^"\\]*)*"|'[^'\\]*(?:\\[^][^'\\]*)*'|[{};]|(?:\$\{\w+\}|[^\s{};])+/g;
const DEPTH_MAX = 50;

/** Directives without effect: names, addresses, files, logs and headers. */
const HARMLESS =
  /^(listen|server_name|server_tokens|user|pid|\w*log\w*|(default_)?types?\w*|charset|root|index|ssl_certificate\w*|\w+_header|fastcgi_param|zone)$/;

const asKeyword = (word: string): string => (/^([a-z][a-z_]{1,40}|http_?\d{1,3})$/.test(word) ? word : '…');

function parse(text: string): readonly Directive[] {
  const open: Directive[][] = [[]];
  let words: string[] = [];
  const wrong = (offset: number) => fileError('config.nginx-syntax', placesIn(text)(offset));
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token === ';' || token === '{') {
      const [name = '', ...args] = words;
      const directive = { name, args, block: [], field: new Field(asKeyword(name), '') };
      open.at(-1)!.push(directive);
      if (token === '{' && open.push(directive.block) > DEPTH_MAX) throw wrong(index);
      words = [];
    } else if (token === '}') {
      // A server without its semicolon must not vanish. Blocks of Lua need none.
      if (open.length === 1 || words[0] === 'server') throw wrong(index);
      open.pop();
      words = [];
    } else if (!token.startsWith('#')) {
      words.push(token.replace(/^(["'])([^]*)\1$/, '$2'));
    }
  }
  if (open.length > 1) throw wrong(text.length);
  return open[0]!;
}

/** Other blocks, such as `map`, hold data, whose keys may be secrets. */
const CONTEXTS = ['events', 'http', 'stream', 'server', 'location', 'if'];

/** A directive, and the directives of the blocks around it, the innermost last. */
type Placed = { readonly directive: Directive; readonly around: readonly (readonly Directive[])[] };

function flattened(block: readonly Directive[], outer: Placed['around'] = []): readonly Placed[] {
  const around = [...outer, block];
  return block.flatMap((directive) => [
    { directive, around },
    ...(CONTEXTS.includes(directive.name) ? flattened(directive.block, around) : []),
  ]);
}

function policyOf({ name, args }: Directive): string | undefined {
  if (name === 'least_conn') return 'least-connections';
  if (name === 'ip_hash' || name === 'hash') return args.includes('consistent') ? 'ring-hash' : 'rehash';
  if (name === 'random') return args[0] === 'two' ? 'power-of-two' : 'weighted-random';
  return undefined;
}

/** Each upstream module has these directives, with its own name as the prefix. */
const MODULE = /^(proxy|fastcgi|uwsgi|scgi|grpc)_/;

const TRIES_MAX = 100;

/** The failures that the words of `proxy_next_upstream` stand for; `on` is that of a `stream` block. */
const conditions = new Map([
  ['error', ['refused', 'reset']],
  ['timeout', ['connect-timeout', 'timeout']],
  ['on', ['refused', 'connect-timeout']],
]);

/**
 * Timeouts and retries.
 * @param said reads the words after a directive, which is named without its module's `prefix`
 */
export function failoverSettings(
  said: (key: string) => readonly string[] | undefined,
  prefix: string,
  leftOut: Omission[],
): readonly Mapped[] {
  const time = (setting: string, key: string, usual: string): Mapped => [
    setting,
    proxyTime(said(key)?.[0] ?? usual, 's'),
    prefix + key,
  ];
  const words = said('next_upstream') ?? ['error', 'timeout'];
  const causes = (word: string) =>
    failures.filter((one) => conditions.get(word)?.includes(one) ?? word === `http_${one}`);
  const unknown = words.filter((word) => causes(word).length === 0 && word !== 'off' && word !== 'non_idempotent');
  leftOut.push(...unknown.map((word) => ({ name: `${prefix}next_upstream`, owner: asKeyword(word) })));
  const triesName = `${prefix}next_upstream_tries`;
  const tries = wholeNumberOf(said('next_upstream_tries')?.[0] ?? '0');
  const retrying: readonly Mapped[] = [
    ['retries', tries === null ? null : limitTo(TRIES_MAX, tries || TRIES_MAX, triesName, leftOut) - 1, triesName],
    ['retryOn', failures.filter((failure) => words.flatMap(causes).includes(failure)), ''],
    ['retryWrites', words.includes('non_idempotent'), ''],
    time('retryTime', 'next_upstream_timeout', '0'),
  ];
  return [
    time('timeout', 'read_timeout', '60s'),
    time('connectTimeout', 'connect_timeout', '60s'),
    ...(words.includes('off') || tries === 1 ? [['retries', 0, ''] as const] : retrying),
  ];
}

/** The settings in effect at the first directive that passes requests to the upstream. */
function proxySettings(upstream: string, all: readonly Placed[], leftOut: Omission[]): readonly Mapped[] {
  const pass = all.find(
    ({ directive: { name, args } }) =>
      name.replace(MODULE, '') === 'pass' && args[0]?.replace(/^\w+:\/\//, '').split(/[/$]/)[0] === upstream,
  );
  pass?.directive.field.read();
  const prefix = pass?.directive.name.replace(/pass$/, '') ?? 'proxy_';
  const said = (key: string) => {
    const found = pass?.around.flat().filter(({ name }) => name === prefix + key) ?? [];
    for (const { field } of found) field.read();
    return found.at(-1)?.args;
  };
  return failoverSettings(said, prefix, leftOut);
}

function parametersOf({ args }: Directive): Field {
  const pairs = args.slice(1).map((word) => word.split('='));
  return Field.group(pairs.map(([key = '', value = '']) => new Field(asKeyword(key), value)));
}

function serverFrom(parameters: Field): Server {
  const [isDown, isBackup] = ['down', 'backup'].map((flag) => parameters.at(flag).text() !== undefined);
  const weight = parameters.at('weight').parse((text) => wholeNumberOf(text) || null) ?? 1;
  return { weight, role: isDown ? 'draining' : isBackup ? 'backup' : 'primary' };
}

function backendOf({ args: [name = ''], block }: Directive, all: readonly Placed[], leftOut: Omission[]): Backend {
  const servers = block.filter((directive) => directive.name === 'server').map(parametersOf);
  if (servers.some((server) => server.at('server').value !== undefined)) {
    throw fileError('config.nginx-semicolon', { name });
  }
  const values = (key: string, usual: string) => servers.map((server) => server.at(key).text() ?? usual);
  const counts = (key: string, usual: string) => values(key, usual).map(wholeNumberOf);
  const times = (key: string, usual: string) => values(key, usual).map((time) => proxyTime(time, 's'));
  const settings: readonly Mapped[] = [
    ['policy', block.map(policyOf).findLast(Boolean) ?? 'smooth-wrr', ''],
    ['maxFails', perServer(counts('max_fails', '1')), 'max_fails'],
    ['failTimeout', perServer(times('fail_timeout', '10s')), 'fail_timeout'],
    serverLimits(counts('max_conns', '0'), 'max_conns'),
    ['slowStart', common(times('slow_start', '0')), 'slow_start'],
    ...proxySettings(name, all, leftOut),
  ];
  const backend: Backend = { name, like: 'nginx', servers: servers.map(serverFrom), settings };
  const others = block.filter((directive) => directive.name !== 'server' && !policyOf(directive));
  leftOut.push(...servers.flatMap((server) => server.listUnread(HARMLESS, name)), ...listUnread(others, name));
  return backend;
}

function listUnread(directives: readonly Directive[], owner?: string): readonly Omission[] {
  return Field.group(directives.map(({ field }) => field)).listUnread(HARMLESS, owner);
}

export function importNginx(text: string): Imported {
  const all = flattened(parse(text));
  const directives = all.map(({ directive }) => directive);
  const leftOut: Omission[] = [];
  const backends = directives.filter(({ name }) => name === 'upstream').map((each) => backendOf(each, all, leftOut));
  const others = directives.filter(({ name }) => name === 'if' || ![...CONTEXTS, 'upstream'].includes(name));
  return importBackends(backends, 'upstream', [...leftOut, ...listUnread(others)]);
}
