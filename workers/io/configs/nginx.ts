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
import { wholeNumberOf, type Imported } from './imported.ts';

type Directive = { readonly name: string; readonly args: readonly string[]; readonly block: Directive[] };

/** A comment, a quoted text, punctuation, or a word, which may hold `${NAME}`. */
const TOKEN = /#.*|"[^"\\]*(?:\\[^][^"\\]*)*"|'[^'\\]*(?:\\[^][^'\\]*)*'|[{};]|(?:\$\{\w+\}|[^\s{};])+/g;
const DEPTH_MAX = 50;

function parse(text: string): readonly Directive[] {
  const open: Directive[][] = [[]];
  let words: string[] = [];
  const wrong = (offset: number) => fileError('config.nginx-syntax', placesIn(text)(offset));
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token === ';' || token === '{') {
      const directive = { name: words[0] ?? '', args: words.slice(1), block: [] };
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

const SERVER_PARAMETERS = ['weight', 'max_fails', 'fail_timeout', 'max_conns', 'slow_start', 'backup', 'down'];
/** Each of the modules that pass requests on has these directives, with its own name before them. */
const MODULE = /^(proxy|fastcgi|uwsgi|scgi|grpc)_/;
const MODULE_DIRECTIVES = /^(pass|(read|connect|next_upstream)_timeout|next_upstream(_tries)?)$/;

const TRIES_MAX = 100;

/** The failures that the words of `proxy_next_upstream` stand for; `on` is that of a `stream` block. */
const conditions = new Map([
  ['error', ['refused', 'reset']],
  ['timeout', ['connect-timeout', 'timeout']],
  ['on', ['refused', 'connect-timeout']],
]);

function parametersOf({ args }: Directive): ReadonlyMap<string, string> {
  return new Map(args.slice(1).map((word) => [word.replace(/=.*/s, ''), word.replace(/^[^=]*=?/, '')]));
}

/** What holds where requests are first passed to the upstream. */
function proxySettings(upstream: string, all: readonly Placed[]): readonly Mapped[] {
  const pass = all.find(
    ({ directive: { name, args } }) =>
      name.replace(MODULE, '') === 'pass' && args[0]?.replace(/^\w+:\/\//, '').split(/[/$]/)[0] === upstream,
  );
  const prefix = pass?.directive.name.replace(/pass$/, '') ?? 'proxy_';
  const said = (key: string) => pass?.around.flat().findLast(({ name }) => name === prefix + key)?.args;
  const time = (setting: string, key: string, usual: string): Mapped => [
    setting,
    proxyTime(said(key)?.[0] ?? usual, 's'),
    prefix + key,
  ];
  const words = said('next_upstream') ?? ['error', 'timeout'];
  const named = words.flatMap((word) => conditions.get(word) ?? word.replace(/^http_/, ''));
  const tries = wholeNumberOf(said('next_upstream_tries')?.[0] ?? '0');
  const retrying: readonly Mapped[] = [
    ['retries', tries === null ? null : Math.min(tries || TRIES_MAX, TRIES_MAX) - 1, `${prefix}next_upstream_tries`],
    ['retryOn', failures.filter((failure) => named.includes(failure)), ''],
    ['retryWrites', words.includes('non_idempotent'), ''],
    time('retryTime', 'next_upstream_timeout', '0'),
  ];
  return [
    time('timeout', 'read_timeout', '60s'),
    time('connectTimeout', 'connect_timeout', '60s'),
    ...(words.includes('off') || tries === 1 ? [['retries', 0, ''] as const] : retrying),
  ];
}

function serverFrom(parameters: ReadonlyMap<string, string>): Server {
  const role = parameters.has('down') ? 'draining' : parameters.has('backup') ? 'backup' : 'primary';
  return { weight: wholeNumberOf(parameters.get('weight')) || 1, role };
}

function backendOf({ args: [name = ''], block }: Directive, all: readonly Placed[], leftOut: string[]): Backend {
  const servers = block.filter((directive) => directive.name === 'server').map(parametersOf);
  if (servers.some((server) => server.has('server'))) throw fileError('config.nginx-semicolon', { name });
  const unread = [
    ...servers.flatMap((server) => [...server.keys()].filter((key) => !SERVER_PARAMETERS.includes(key))),
    ...block.filter((directive) => directive.name !== 'server' && !policyOf(directive)).map((each) => each.name),
    ...servers.flatMap((server) => (wholeNumberOf(server.get('weight') ?? '1') ? [] : ['weight'])),
  ];
  leftOut.push(...unread.filter(isKeyword).map((word) => `${name}: ${word}`));
  const counts = (key: string, usual: string) => servers.map((server) => wholeNumberOf(server.get(key) ?? usual));
  const times = (key: string, usual: string) => servers.map((server) => proxyTime(server.get(key) ?? usual, 's'));
  const settings: readonly Mapped[] = [
    ['policy', block.map(policyOf).findLast(Boolean) ?? 'smooth-wrr', ''],
    ['maxFails', perServer(counts('max_fails', '1')), 'max_fails'],
    ['failTimeout', perServer(times('fail_timeout', '10s')), 'fail_timeout'],
    serverLimits(counts('max_conns', '0'), 'max_conns'),
    ['slowStart', common(times('slow_start', '0')), 'slow_start'],
    ...proxySettings(name, all),
  ];
  return { name, like: 'nginx', servers: servers.map(serverFrom), settings };
}

const isKeyword = (word: string): boolean => /^[a-z][a-z_]{1,40}2?$/.test(word);

export function importNginx(text: string): Imported {
  const all = flattened(parse(text));
  const directives = all.map(({ directive }) => directive);
  const leftOut: string[] = [];
  const backends = directives.filter(({ name }) => name === 'upstream').map((each) => backendOf(each, all, leftOut));
  const isRead = (name: string): boolean =>
    [...CONTEXTS, 'upstream'].includes(name) || MODULE_DIRECTIVES.test(name.replace(MODULE, ''));
  const others = directives.map(({ name }) => name).filter((name) => isKeyword(name) && !isRead(name));
  return importBackends(backends, 'upstream', [...leftOut, ...others]);
}
