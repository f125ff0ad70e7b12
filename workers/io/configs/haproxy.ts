/** The `backend` and `listen` sections of an HAProxy configuration (docs.haproxy.org, "Configuration Manual"). */
import { common, importBackends, proxyTime, type Backend, type Mapped } from './backends.ts';
import { wholeNumberOf, type Imported } from './imported.ts';

type Line = readonly string[];
/** `lines` begin with those that the section inherits from its `defaults`. */
type Section = { readonly kind: string; readonly name: string; readonly lines: Line[] };

const SECTIONS =
  /^(global|defaults|frontend|backend|listen|resolvers|peers|userlist|mailers|cache|program|ring|http-errors|log-forward|fcgi-app|crt-store|traces|acme)$/;
/** A comment, or a word with its quoted and escaped parts. */
const WORD = /#.*|(?:"[^"]*"|'[^']*'|\\.|[^\s#])+/g;

function sectionsOf(text: string): readonly Section[] {
  const sections: Section[] = [];
  for (const line of text.split(/\r\n?|\n/)) {
    const words = (line.match(WORD) ?? []).filter((word) => !word.startsWith('#'));
    const [kind = '', name = '', from, source] = words;
    if (SECTIONS.test(kind)) {
      const isSource = (other: Section): boolean =>
        other.kind === 'defaults' && (from !== 'from' || other.name === source);
      const inherits = kind === 'backend' || kind === 'listen' || from === 'from';
      sections.push({ kind, name, lines: inherits ? [...(sections.findLast(isSource)?.lines ?? [])] : [] });
    } else if (words.length > 0) {
      sections.at(-1)?.lines.push(words);
    }
  }
  return sections;
}

/** The word after the last such keyword. */
const after = (words: Line, keyword: string): string | undefined =>
  words.includes(keyword) ? words[words.lastIndexOf(keyword) + 1] : undefined;
const isOn = (words: Line, on: string, off: string): boolean => words.lastIndexOf(on) > words.lastIndexOf(off);

const TEMPLATE_MAX = 1000;

/** The options of each server, after those of `default-server`. */
function serversOf(lines: readonly Line[]): readonly Line[] {
  let usual: Line = [];
  return lines.flatMap(([keyword, ...words]) => {
    if (keyword === 'default-server') usual = [...usual, ...words];
    if (keyword === 'server') return [[...usual, ...words.slice(2)]];
    if (keyword !== 'server-template') return [];
    const [first = 1, last] = (words[1] ?? '').split('-').map((number) => wholeNumberOf(number) ?? 1);
    const length = Math.min(TEMPLATE_MAX, last === undefined ? first : last - first + 1);
    return Array.from({ length }, () => [...usual, ...words.slice(3)]);
  });
}

/** Null for an algorithm that is not simulated, such as `first`. */
function policyOf(algorithm: string, isConsistent: boolean): string | null {
  if (algorithm === 'roundrobin' || algorithm === 'static-rr') return 'smooth-wrr';
  if (algorithm === 'leastconn') return 'weighted-least-connections';
  if (algorithm === 'random(1)') return 'weighted-random';
  if (/^random(\(2\))?$/.test(algorithm)) return 'power-of-two';
  if (/^(source|uri|url_param|hash|hdr\(.*\))$/.test(algorithm)) return isConsistent ? 'ring-hash' : 'source-hash';
  return null;
}

function serverSettings(servers: readonly Line[]): readonly Mapped[] {
  const count = (key: string, usual: string) =>
    common(servers.map((words) => wholeNumberOf(after(words, key) ?? usual)));
  const time = (key: string, usual: string) =>
    common(servers.map((words) => proxyTime(after(words, key) ?? usual, 'ms')));
  const ifGiven = (mapped: Mapped): Mapped[] => (servers.some((words) => words.includes(mapped[2])) ? [mapped] : []);
  const checked = servers.filter((words) => isOn(words, 'check', 'no-check')).length;
  const checks: readonly Mapped[] = [
    ['healthInterval', checked === servers.length ? time('inter', '2s') : null, 'check inter'],
    ['unhealthyAfter', count('fall', '3'), 'fall'],
    ['healthyAfter', count('rise', '2'), 'rise'],
  ];
  const limits = servers.map((words) => wholeNumberOf(after(words, 'maxconn')) || null);
  return [
    ...(checked > 0 ? checks : [['healthInterval', 0, ''] as const]),
    ...ifGiven(['slowStart', time('slowstart', '0'), 'slowstart']),
    // What exceeds the servers' limits waits at the proxy.
    ...ifGiven([
      'connectionsMax',
      limits.includes(null) ? null : limits.reduce<number>((sum, limit) => sum + limit!, 0),
      'maxconn',
    ]),
  ];
}

/** Options of a server that bear on its requests. The other words of its line may be secrets, and are not named. */
const UNREAD_OPTIONS =
  /^(backup|disabled|ssl|agent-check|observe|on-error|on-marked-down|minconn|maxqueue|fastinter|downinter|track|send-proxy(-v2)?|resolvers)$/;
const READ_KEYWORDS =
  /^(server|server-template|default-server|balance|hash-type|timeout server|cookie|stick|stick-table|mode|option httpchk)$/;

function keywordOf([first = '', second = '']: Line): string {
  const keyword = first === 'option' || first === 'timeout' ? `${first} ${second}` : first;
  return /^[a-z.][a-z .-]{1,40}$/.test(keyword) ? keyword : '…';
}

function backendOf({ name, lines }: Section, leftOut: string[]): Backend {
  const said = (keyword: string): Line | undefined => lines.findLast((line) => keywordOf(line) === keyword);
  const listed = serversOf(lines);
  const takesRequests = (words: Line): boolean =>
    !isOn(words, 'backup', 'no-backup') && !isOn(words, 'disabled', 'enabled') && after(words, 'weight') !== '0';
  const servers = listed.filter(takesRequests);
  const weights = listed.map((words) => wholeNumberOf(after(words, 'weight') ?? '1'));
  const unread = [
    ...listed.flat().filter((word) => UNREAD_OPTIONS.test(word)),
    ...(weights.every(Boolean) ? [] : ['weight']),
  ];
  leftOut.push(...unread.map((word) => `${name}: ${word}`));
  const timeout = said('timeout server');
  const settings: readonly Mapped[] = [
    ['policy', policyOf(said('balance')?.[1] ?? 'roundrobin', said('hash-type')?.[1] === 'consistent'), 'balance'],
    ...serverSettings(servers),
    ...(timeout ? [['timeout', proxyTime(timeout[2], 'ms'), 'timeout server'] as const] : []),
    ...((said('cookie') ?? said('stick')) ? [['sticky', true, ''] as const] : []),
  ];
  return { name, weights: servers.map((words) => wholeNumberOf(after(words, 'weight')) ?? 1), settings };
}

export function importHaproxy(text: string): Imported {
  const sections = sectionsOf(text);
  const proxies = sections.filter(({ kind }) => kind === 'backend' || kind === 'listen');
  const leftOut: string[] = [];
  const backends = proxies.map((section) => backendOf(section, leftOut));
  const keywords = proxies
    .flatMap(({ lines }) => lines.map(keywordOf))
    .filter((keyword) => !READ_KEYWORDS.test(keyword));
  const others = sections.map(({ kind }) => kind).filter((kind) => !['backend', 'listen', 'defaults'].includes(kind));
  return importBackends(backends, 'backend', [...leftOut, ...keywords, ...others]);
}
