/** The access log of a web server: the common and the combined format, or an object of JSON a line. */
import { isObject, type Json } from '../../core/util/json.ts';
import { fileError } from '../text/file-error.ts';
import { shown } from '../text/input-error.ts';
import { spelledTime } from '../text/spelled-time.ts';

/** When a request came (ns since 1970), and from whom. */
export type Access = { readonly at: bigint; readonly client: string; readonly line: number };

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const LOCAL_TIME = /^\[?(\d\d)\/(\w{3})\/(\d{4})[: ](\d\d:\d\d:\d\d(?:\.\d+)?) ?([+-]\d{4})?\]?$/;

/** The client, two fields about its user, the time and the request. A virtual host or a prefix may come first. */
const COMMON = /(?:^|\s)(\S+) \S+ \S+ \[(\d\d\/\w{3}\/\d{4}[^\]]*|\d{4}-\d\d-\d\d[^\]]*)\] (?:\S+ )?"/;

/** As nginx, Caddy, Traefik, Envoy, Elastic's schema and the logs of clouds name them; the best first. */
const TIME_KEYS = [
  'start_time',
  'StartUTC',
  'msec',
  'ts',
  '@timestamp',
  'timestamp',
  'time',
  'time_iso8601',
  'time_local',
];
const CLIENT_KEYS = ['key', 'client_ip', 'clientip', 'remote_addr', 'remote_ip', 'remoteIp', 'ClientHost', 'ip'];

export const linesOf = (text: string, most?: number): readonly string[] => text.split(/\r\n?|\n/, most);

const DEPTH_MAX = 4;

/** An entry's texts and numbers with their dotted paths, the outer ones first. */
export function listFields(entry: Json, prefix = '', depth = 1): (readonly [path: string, value: string])[] {
  const members = isObject(entry) && depth <= DEPTH_MAX ? Object.entries(entry) : [];
  return [
    ...members.flatMap(([key, value]) =>
      typeof value === 'string' || typeof value === 'number' ? [[prefix + key, String(value)] as const] : [],
    ),
    ...members.flatMap(([key, value]) => (isObject(value) ? listFields(value, `${prefix}${key}.`, depth + 1) : [])),
  ];
}

/** The first of these keys, at any level of an entry. */
export function valueOf(entry: Json, keys: readonly string[]): string | undefined {
  const fields = listFields(entry);
  return keys.map((key) => fields.find(([path]) => path === key || path.endsWith(`.${key}`))).find(Boolean)?.[1];
}

function fieldsOf(line: string): { readonly time: string | undefined; readonly client: string | undefined } {
  if (!line.trimStart().startsWith('{')) {
    const [, client, time] = COMMON.exec(line.slice(0, 1000)) ?? [];
    return { time, client };
  }
  try {
    const entry = JSON.parse(line) as Json;
    return { time: valueOf(entry, TIME_KEYS), client: valueOf(entry, CLIENT_KEYS) };
  } catch {
    return { time: undefined, client: undefined };
  }
}

function instantIn(time: string): bigint | null {
  const [, day, month = '', year, clock, zone = ''] = LOCAL_TIME.exec(time) ?? [];
  const number = String(MONTHS.indexOf(month) + 1).padStart(2, '0');
  return spelledTime(day ? `${year}-${number}-${day}T${clock}${zone}` : time, null)?.at ?? null;
}

export function isAccessLog(text: string): boolean {
  return linesOf(text, 5).some((line) => fieldsOf(line).time !== undefined);
}

const SECOND = 1_000_000_000n;

export const isInWholeSeconds = (accesses: readonly Access[]): boolean =>
  accesses.every(({ at }) => at % SECOND === 0n);

/** A log in whole seconds would make a burst of each second, so the requests of one second are spread over it. */
function spread(accesses: readonly Access[]): readonly Access[] {
  if (!isInWholeSeconds(accesses)) return accesses;
  const counts = new Map<bigint, bigint>();
  const places = accesses.map(({ at }) => {
    const before = counts.get(at) ?? 0n;
    counts.set(at, before + 1n);
    return before;
  });
  return accesses.map((one, index) => ({ ...one, at: one.at + (places[index]! * SECOND) / counts.get(one.at)! }));
}

/** @throws InputError that names the line */
export const readAccessLog = (text: string): readonly Access[] => spread(listAccesses(text));

/** With the times as they are written. @throws InputError that names the line */
export function listAccesses(text: string): readonly Access[] {
  return linesOf(text).flatMap((written, index) => {
    if (/^\s*(#|$)/.test(written)) return [];
    const { time = '', client = '' } = fieldsOf(written);
    const at = instantIn(time);
    if (at === null) throw fileError('trace.access', { line: index + 1, found: shown(written) });
    return [{ at, client, line: index + 1 }];
  });
}
