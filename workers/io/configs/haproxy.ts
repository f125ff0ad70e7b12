/** The `backend` and `listen` sections of an HAProxy configuration (docs.haproxy.org, "Configuration Manual"). */
import { failures } from '../../protocols/balancing/public.ts';
import { common, importBackends, proxyTime, serverLimits, type Backend, type Mapped, type Server } from './backends.ts';
import { Field, wholeNumberOf } from './field.ts';
import type { Imported, Omission } from './imported.ts';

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

/** The options of a server that have no value after them. */
const FLAG =
  /^(no-.*|force-.*|send-proxy.*|check(-ssl|-send-proxy|-via-socks4)?|agent-check|backup|disabled|enabled|ssl(-reuse)?|(non-)?stick|tfo|tls-tickets|allow-0rtt)$/;

/** Keywords without effect: addresses, logs, statistics, headers, certificates, and the process's own set-up. */
const HARMLESS =
  /^(bind|mode|description|id|log.*|stats|errorfile|option (\w+log|dontlognull|forwardfor)|cookie|stick-table|default_backend|daemon|user|group|chroot|pidfile|ssl-.*|c(a|rt)-(base|file)|crt)$/;

const asKeyword = (word: string): string => (/^[a-z.][a-z ._-]{1,40}(-v2)?$/.test(word) ? word : '…');

function optionsOf(words: Line): Field {
  const options: Field[] = [];
  for (let at = 0; at < words.length; at++) {
    const name = words[at]!;
    options.push(new Field(asKeyword(name), FLAG.test(name) ? '' : (words[++at] ?? '')));
  }
  return Field.group(options);
}

/** Reads the fields of these names. The last one overrides those before it, such as the defaults. */
function readLast(outer: Field, ...names: readonly string[]): Field | undefined {
  const found = outer.children.filter(({ name }) => names.includes(name));
  for (const field of found) field.read();
  return found.at(-1);
}

const after = (server: Field, option: string): string | undefined => readLast(server, option)?.text();
const isOn = (server: Field, on: string, off: string): boolean => readLast(server, on, off)?.name === on;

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

/** The last line of a section with this keyword. */
type Said = (keyword: string) => Line | undefined;

/** Null for an algorithm that is not simulated, such as `rdp-cookie`. */
function policyOf(algorithm: string, isConsistent: boolean): string | null {
  if (algorithm === 'roundrobin') return 'fast-wrr';
  if (['static-rr', 'leastconn', 'first'].includes(algorithm)) return algorithm;
  if (algorithm === 'random(1)') return 'weighted-random';
  if (/^random(\(\d+\))?$/.test(algorithm)) return 'power-of-two';
  if (/^(source|uri|url_param|hash|hdr\(.*\))$/.test(algorithm)) return isConsistent ? 'ring-hash' : 'source-hash';
  return null;
}

function policySettings(said: Said): readonly Mapped[] {
  const algorithm = said('balance')?.[1] ?? 'roundrobin';
  const policy = policyOf(algorithm, said('hash-type')?.[1] === 'consistent');
  const draws = policy === 'power-of-two' ? wholeNumberOf(/\d+/.exec(algorithm)?.[0] ?? '2') : 2;
  const factor = wholeNumberOf(said('hash-balance-factor')?.[1] ?? '0');
  return [
    ['policy', policy, 'balance'],
    ['choices', draws, 'balance'],
    ['loadBound', factor && factor / 100, 'hash-balance-factor'],
    ['sticky', (said('cookie') ?? said('stick')) !== undefined, ''],
  ];
}

/** The words after `option NAME`; undefined where the option is off. */
function optionIn(said: Said, name: string): Line | undefined {
  const line = said(`option ${name}`);
  return line?.[0] === 'option' ? line.slice(2) : undefined;
}

/** The failures that the words of `retry-on` stand for, besides status codes. */
const conditions = new Map([
  ['conn-failure', ['refused', 'connect-timeout']],
  ['empty-response', ['reset']],
  ['response-timeout', ['timeout']],
  ['all-retryable-errors', failures.filter((failure) => failure !== '429')],
]);

function retrySettings(said: Said, leftOut: Omission[]): readonly Mapped[] {
  const retries = wholeNumberOf(said('retries')?.[1] ?? '3');
  if (retries === 0) return [['retries', 0, '']];
  const named = (said('retry-on')?.slice(1) ?? ['conn-failure']).flatMap((word) => conditions.get(word) ?? word);
  const unknown = named.filter((word) => word !== 'none' && failures.every((failure) => failure !== word));
  leftOut.push(...unknown.map((word) => ({ name: `retry-on ${/^\d{3}$/.test(word) ? word : asKeyword(word)}` })));
  const [interval = '-1'] = optionIn(said, 'redispatch') ?? ['0'];
  const redispatch: readonly Mapped[] = [
    ['retryAt', 'other', ''],
    ['redispatch', /^-?\d{1,3}$/.test(interval) ? Number(interval) + 0 : null, 'option redispatch'],
  ];
  return [
    ['retries', retries, 'retries'],
    ['retryOn', failures.filter((failure) => named.includes(failure)), ''],
    ...(interval === '0' ? [] : redispatch),
  ];
}

function timeoutSetting(said: Said, setting: string, name: string): Mapped {
  return [setting, proxyTime(said(`timeout ${name}`)?.[2] ?? '0', 'ms'), `timeout ${name}`];
}

function checkSettings(said: Said, servers: readonly Field[]): readonly Mapped[] {
  const checked = servers.filter((words) => isOn(words, 'check', 'no-check'));
  if (checked.length === 0) return [['healthInterval', 0, '']];
  const values = (key: string, usual: string) => checked.map((words) => after(words, key) ?? usual);
  const closes = values('on-marked-down', '').map((action) => Number(action === 'shutdown-sessions'));
  return [
    // A balancer checks all of its servers or none.
    ...(checked.length < servers.length ? [['healthInterval', null, 'no-check'] as const] : []),
    ['healthInterval', common(values('inter', '2s').map((time) => proxyTime(time, 'ms'))), 'check inter'],
    ['healthCheck', optionIn(said, 'httpchk') ? 'http' : 'tcp', ''],
    timeoutSetting(said, 'healthTimeout', 'check'),
    ['unhealthyAfter', common(values('fall', '3').map(wholeNumberOf)), 'fall'],
    ['healthyAfter', common(values('rise', '2').map(wholeNumberOf)), 'rise'],
    ['closeOnDown', common(closes) === null ? null : closes[0] === 1, 'on-marked-down'],
  ];
}

/** `no option NAME` has the keyword of `option NAME`. */
function keywordOf(line: Line): string {
  const [first = '', second = ''] = line[0] === 'no' ? line.slice(1) : line;
  return asKeyword(first === 'option' || first === 'timeout' ? `${first} ${second}` : first);
}

/** A field's value is the index of its line. */
function fieldOf({ lines }: Section): Field {
  return Field.group(lines.map((line, at) => new Field(keywordOf(line), at)));
}

function serverFrom(options: Field): Server {
  const weight = wholeNumberOf(after(options, 'weight') ?? '1');
  const [isDisabled, isBackup] = [isOn(options, 'disabled', 'enabled'), isOn(options, 'backup', 'no-backup')];
  return { weight: weight || 1, role: weight === 0 || isDisabled ? 'draining' : isBackup ? 'backup' : 'primary' };
}

function backendOf(section: Section, leftOut: Omission[]): Backend {
  const { name, lines } = section;
  const field = fieldOf(section);
  const said: Said = (keyword) => lines[readLast(field, keyword)?.count() ?? -1];
  readLast(field, 'server', 'server-template', 'default-server');
  const servers = serversOf(lines).map(optionsOf);
  const counts = (key: string, usual: string) => servers.map((options) => wholeNumberOf(after(options, key) ?? usual));
  if (counts('weight', '1').includes(null)) leftOut.push({ name: 'weight', owner: name });
  const settings: readonly Mapped[] = [
    ...policySettings(said),
    timeoutSetting(said, 'timeout', 'server'),
    timeoutSetting(said, 'connectTimeout', 'connect'),
    ...retrySettings(said, leftOut),
    ...checkSettings(said, servers),
    ['slowStart', common(servers.map((options) => proxyTime(after(options, 'slowstart') ?? '0', 'ms'))), 'slowstart'],
    ['allBackups', optionIn(said, 'allbackups') !== undefined, ''],
    serverLimits(counts('maxconn', '0'), 'maxconn'),
    timeoutSetting(said, 'queueTimeout', 'queue'),
  ];
  const backend: Backend = { name, like: 'haproxy', servers: servers.map(serverFrom), settings };
  leftOut.push(...[field, ...servers].flatMap((each) => each.listUnread(HARMLESS, name)));
  return backend;
}

export function importHaproxy(text: string): Imported {
  const leftOut: Omission[] = [];
  const backends = sectionsOf(text).flatMap((section) => {
    const { kind, name } = section;
    if (kind === 'backend' || kind === 'listen') return backendOf(section, leftOut);
    if (kind === 'global' || kind === 'frontend') leftOut.push(...fieldOf(section).listUnread(HARMLESS, name || kind));
    else if (kind !== 'defaults') leftOut.push({ name: kind });
    return [];
  });
  return importBackends(backends, 'backend', leftOut);
}
