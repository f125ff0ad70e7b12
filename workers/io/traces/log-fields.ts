/** The status and the duration in an entry of a JSON log, under whatever names its writer has chosen. */
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import type { Json } from '../../core/util/json.ts';
import { lookUp } from '../../core/util/names.ts';
import { listFields, valueOf } from '../scenarios/access-log.ts';
import { spelledDuration, unitOf } from '../text/spelled-time.ts';

/** The fields with their paths in words: `http.response.statusCode` is `http response status code`. */
function listWorded(entry: Json): (readonly [words: string, value: string])[] {
  const worded = listFields(entry).map(([path, value]) => {
    const words = path.replace(/([a-z])([A-Z])/g, '$1 $2').replace(/[\W_]+/g, ' ');
    return [words.trim().toLowerCase(), value] as const;
  });
  // What a proxy has seen of its upstream is not what its client got.
  return worded.filter(([words]) => !/\b(upstream|origin|backend|target)\b/.test(words));
}

const STATUS = /\b(status|statuscode|(status|response|http|result) code)$|^(code|response|status int)$/;

/** Empty if the entry has none. Many logs also call their level `status`, so only a status of HTTP counts. */
export function readStatus(entry: Json): string {
  const found = listWorded(entry).find(([words, value]) => STATUS.test(words) && /^([1-5]\d\d|0{1,3})\b/.test(value));
  return found ? String(Number.parseInt(found[1], 10)) : '';
}

const DURATION =
  /\b(?:duration|latency|elapsed(?: time)?|took|time taken|(?:request|response) ?time)(?: in)?(?: (\w+))?$/;
const UNIT_WORDS: { readonly [word: string]: string } = { millis: 'ms', micros: 'us', nanos: 'ns' };

/** The unit of a bare number where a format defines it: nginx, Elastic, Traefik, Caddy and Envoy. */
function findUsualUnit(words: string, entry: Json): number | null {
  const has = (key: string): boolean => valueOf(entry, [key]) !== undefined;
  if (words.endsWith('request time')) return SECOND;
  if (words === 'event duration' || has('Duration')) return 1;
  if (words !== 'duration') return null;
  return has('ts') ? SECOND : has('start_time') ? MILLISECOND : null;
}

/** NaN if the entry has none. `guessed` names a field whose unit nothing shows, and that is read as milliseconds. */
export function readDuration(entry: Json): { readonly duration: number; readonly guessed?: string } {
  const found = listWorded(entry).flatMap(([words, value]) => {
    const [name, word] = DURATION.exec(words) ?? [];
    const named = word === undefined ? null : unitOf(lookUp(UNIT_WORDS, word) ?? word);
    if (name === undefined || value === '' || (word !== undefined && named === null)) return [];
    if (Number.isNaN(Number(value))) return { duration: spelledDuration(value, null) ?? NaN };
    const unit = named === null ? findUsualUnit(words, entry) : Number(named);
    return { duration: Number(value) * (unit ?? MILLISECOND), ...(unit === null && { guessed: words }) };
  });
  const valid = found.filter(({ duration }) => Number.isFinite(duration));
  return valid.find((each) => !('guessed' in each)) ?? valid[0] ?? { duration: NaN };
}
