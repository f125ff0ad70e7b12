/** The status and the duration in an entry of a JSON log, under whatever names its writer has chosen. */
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import type { Json } from '../../core/util/json.ts';
import { lookUp } from '../../core/util/names.ts';
import { listFields, valueOf } from '../scenarios/access-log.ts';
import { spelledDuration, unitOf } from '../text/spelled-time.ts';

/** Words that name the request itself, or only hold fields. With any other, as in `db_duration`, a field is of a part of it. */
const OF_THE_REQUEST =
  /^(http|request|response|req|res|resp|event|total|access|log|json|msg|message|data|fields|attributes|payload|downstream|edge|elb|sc|client|server)$/;

/**
 * The fields of the request itself whose names end in a pattern, those with the shortest names first. A name is its path
 * in words: `http.response.statusCode` is `http response status code`.
 */
function findFields(entry: Json, pattern: RegExp) {
  const found = listFields(entry).flatMap(([path, value]) => {
    const spaced = path.replace(/([a-z])([A-Z])/g, '$1 $2').replace(/[\W_]+/g, ' ');
    const words = spaced.trim().toLowerCase();
    const match = pattern.exec(words);
    const before = words.slice(0, match?.index).split(' ').filter(Boolean);
    return match && before.every((word) => OF_THE_REQUEST.test(word)) ? { words, value, match, before } : [];
  });
  return found.sort((a, b) => a.before.length - b.before.length);
}

const STATUS = /\b(status|statuscode|(status|response|http|result) code)$|^(code|response|status int)$/;

/** Empty if the entry has none. Many logs also call their level `status`, so only a status of HTTP counts. */
export function readStatus(entry: Json): string {
  const found = findFields(entry, STATUS).find(({ value }) => /^([1-5]\d\d|0{1,3})\b/.test(value));
  return found ? String(Number.parseInt(found.value, 10)) : '';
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
  const found = findFields(entry, DURATION).flatMap(({ words, value, match: [, word] }) => {
    const named = word === undefined ? null : unitOf(lookUp(UNIT_WORDS, word) ?? word);
    if (value === '' || (word !== undefined && named === null)) return [];
    if (Number.isNaN(Number(value))) return { duration: spelledDuration(value, null) ?? NaN };
    const unit = named === null ? findUsualUnit(words, entry) : Number(named);
    return { duration: Number(value) * (unit ?? MILLISECOND), ...(unit === null && { guessed: words }) };
  });
  const valid = found.filter(({ duration }) => Number.isFinite(duration));
  return valid.find((each) => !('guessed' in each)) ?? valid[0] ?? { duration: NaN };
}
