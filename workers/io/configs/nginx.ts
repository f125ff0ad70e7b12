/** The `upstream` blocks of an nginx configuration (nginx.org/en/docs/http/ngx_http_upstream_module.html). */
import { placesIn } from '../text/decode.ts';
import { InputError } from '../text/input-error.ts';
import { common, importBackends, proxyTime, type Backend, type Mapped } from './backends.ts';
import { wholeNumberOf, type Imported } from './imported.ts';

type Directive = { readonly name: string; readonly args: readonly string[]; readonly block: Directive[] };

/** A comment, a quoted text, punctuation, or a word, which may hold `${NAME}`. */
const TOKEN = /#.*|"[^"\\]*(?:\\[^][^"\\]*)*"|'[^'\\]*(?:\\[^][^'\\]*)*'|[{};]|(?:\$\{\w+\}|[^\s{};])+/g;
const DEPTH_MAX = 50;

function parse(text: string): readonly Directive[] {
  const open: Directive[][] = [[]];
  let words: string[] = [];
  const wrong = (offset: number) => new InputError('config.nginx-syntax', placesIn(text)(offset));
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
  if (name === 'least_conn') return 'weighted-least-connections';
  if (name === 'ip_hash' || name === 'hash') return args.includes('consistent') ? 'ring-hash' : 'source-hash';
  if (name === 'random') return args[0] === 'two' ? 'power-of-two' : 'weighted-random';
  return undefined;
}

const SERVER_PARAMETERS = ['weight', 'max_fails', 'max_conns', 'slow_start'];
const PROXY_DIRECTIVES = ['proxy_read_timeout', 'proxy_next_upstream_tries'];

function parametersOf({ args }: Directive): ReadonlyMap<string, string> {
  return new Map(args.slice(1).map((word) => [word.replace(/=.*/s, ''), word.replace(/^[^=]*=?/, '')]));
}

/** What holds where requests are first passed to the upstream. */
function proxySettings(upstream: string, servers: number, all: readonly Placed[]): readonly Mapped[] {
  const passes = ({ directive: { name, args } }: Placed): boolean =>
    name === 'proxy_pass' && args[0]?.replace(/^\w+:\/\//, '').split(/[/$]/)[0] === upstream;
  const inScope = all.find(passes)?.around.flat() ?? [];
  const said = (wanted: string): string | undefined => inScope.findLast(({ name }) => name === wanted)?.args[0];
  const tries = said('proxy_next_upstream') === 'off' ? 1 : wholeNumberOf(said('proxy_next_upstream_tries') ?? '0');
  return [
    ['timeout', proxyTime(said('proxy_read_timeout') ?? '60s', 's'), 'proxy_read_timeout'],
    ['retries', tries === null ? null : Math.min(tries || servers, servers) - 1, 'proxy_next_upstream_tries'],
    ['retryBudget', 0, ''],
  ];
}

function backendOf({ args: [name = ''], block }: Directive, all: readonly Placed[], leftOut: string[]): Backend {
  const listed = block.filter((directive) => directive.name === 'server').map(parametersOf);
  if (listed.some((server) => server.has('server'))) throw new InputError('config.nginx-semicolon', { name });
  const servers = listed.filter((server) => !server.has('backup') && !server.has('down'));
  const unread = [
    ...listed.flatMap((server) => [...server.keys()].filter((key) => !SERVER_PARAMETERS.includes(key))),
    ...block.filter((directive) => directive.name !== 'server' && !policyOf(directive)).map((each) => each.name),
    ...servers.flatMap((server) => (wholeNumberOf(server.get('weight') ?? '1') ? [] : ['weight'])),
  ];
  leftOut.push(...unread.filter(isKeyword).map((word) => `${name}: ${word}`));
  const count = (key: string, usual: string) =>
    common(servers.map((server) => wholeNumberOf(server.get(key) ?? usual)));
  const time = (key: string, usual: string) =>
    common(servers.map((server) => proxyTime(server.get(key) ?? usual, 's')));
  const ifGiven = (mapped: Mapped): Mapped[] => (servers.some((server) => server.has(mapped[2])) ? [mapped] : []);
  const settings: readonly Mapped[] = [
    ['policy', block.map(policyOf).findLast(Boolean) ?? 'smooth-wrr', ''],
    // nginx sends no health checks: it counts failed requests. A balancer part ejects too few servers to stand for that.
    ['healthInterval', 0, ''],
    ...(servers.length > 1 && count('max_fails', '1') !== 0 ? [['ejectAfter', null, 'max_fails'] as const] : []),
    ...ifGiven(['requestsMax', count('max_conns', '0'), 'max_conns']),
    ...ifGiven(['slowStart', time('slow_start', '0'), 'slow_start']),
    ...proxySettings(name, servers.length, all),
  ];
  return { name, weights: servers.map((server) => wholeNumberOf(server.get('weight')) || 1), settings };
}

const isKeyword = (word: string): boolean => /^[a-z][a-z_]{1,40}2?$/.test(word);

export function importNginx(text: string): Imported {
  const all = flattened(parse(text));
  const directives = all.map(({ directive }) => directive);
  const leftOut: string[] = [];
  const backends = directives.filter(({ name }) => name === 'upstream').map((each) => backendOf(each, all, leftOut));
  const read = [...CONTEXTS, ...PROXY_DIRECTIVES, 'upstream', 'proxy_pass'];
  const others = directives.map(({ name }) => name).filter((name) => isKeyword(name) && !read.includes(name));
  return importBackends(backends, 'upstream', [...leftOut, ...others]);
}
