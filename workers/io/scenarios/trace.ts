/**
 * Request traces: one time per line, or a CSV table with the column `time`, and optionally `key` and `work`. A number
 * without a unit is seconds. Empty lines, and lines that begin with #, are skipped.
 */
import { HOUR, TIME_MAX, type Nanoseconds } from '../../core/model/time.ts';
import { tracedTime, type Traced } from '../../core/model/trace.ts';
import { fileError } from '../text/file-error.ts';
import { InputError, shown } from '../text/input-error.ts';
import { nearest } from '../text/nearest.ts';
import { hasDecimalComma, isAmbiguous, plainCharacters, withPoint } from '../text/numeral.ts';
import { spelledDuration, spelledTime, unitOf, type Spelled } from '../text/spelled-time.ts';
import { tableIn, type Row } from '../text/table.ts';
import { isAccessLog, readAccessLog } from './access-log.ts';
import type { Warning } from './warnings.ts';
import { maskUrls } from '../text/secrets.ts';

const COLUMNS = ['time', 'key', 'work'] as const;

/** A column's index, and the unit that its name gives: `time (ms)`. */
type Named = { readonly at: number; readonly unit: bigint | null };

function columnOf(name: string): { readonly column: string; readonly unit: bigint | null } {
  const plain = plainCharacters(name).toLowerCase();
  const [, column = plain, unitName = ''] = /^(.+?)[\s_/([]+([a-zµμ]+)[)\]]?$/u.exec(plain) ?? [];
  const unit = unitOf(unitName);
  return unit === null ? { column: plain, unit } : { column, unit };
}

/** The fallback name of the column `time`. */
const TIMESTAMP = 'timestamp';

function isHeader(fields: readonly string[]): boolean {
  return fields.some((field) => ['time', TIMESTAMP].includes(columnOf(field).column));
}

/** The indexes of the known columns. Others are ignored, unless one looks like a misspelling of a missing column. */
function columnsOf({ fields, line }: Row): ReadonlyMap<string, Named> {
  const found = fields.map((field, at) => ({ at, ...columnOf(field) }));
  const hasTime = found.some(({ column }) => column === 'time');
  const named = found.map((item) => (!hasTime && item.column === TIMESTAMP ? { ...item, column: 'time' } : item));
  const columns = new Map<string, Named>();
  for (const { column, at, unit } of named) {
    if (!COLUMNS.some((known) => known === column)) continue;
    if (columns.has(column)) throw fileError('trace.header', { line, found: shown(fields.join(',')) });
    columns.set(column, { at, unit });
  }
  const missing = COLUMNS.filter((known) => !columns.has(known));
  for (const { column, at } of named) {
    const meant = columns.has(column) ? null : nearest(column, missing);
    if (meant !== null) {
      throw fileError('trace.column-nearest', { line, found: shown(fields[at]), known: COLUMNS, nearest: meant });
    }
  }
  return columns;
}

/**
 * Normalises the cells that are times to use a decimal point.
 * @returns the reader of a cell. It throws an InputError if a comma could be a decimal or a thousands separator
 */
function numbersIn(rows: readonly Row[], columns: readonly Named[]): (text: string, line: number) => string {
  const decimalComma = rows.some(({ fields }) =>
    columns.some(({ at }) => hasDecimalComma(plainCharacters(fields[at] ?? ''))),
  );
  return (text, line) => {
    const cell = plainCharacters(text);
    if (!decimalComma && isAmbiguous(cell)) throw fileError('trace.comma', { line, found: shown(text) });
    return withPoint(cell, decimalComma);
  };
}

/** A spreadsheet stores a date as the days since 1900. These are the years 2000 to 2099, and the longest run. */
const SERIAL_DATES = { first: 36_526, last: 73_050, spread: 104 };

/** @throws InputError for bare numbers that may as well be a spreadsheet's dates as seconds */
function checkNotSerial(cells: readonly { readonly text: string; readonly line: number }[], unit: bigint | null): void {
  if (unit !== null) return;
  const first = Number(cells[0]?.text);
  const isNear = ({ text }: { readonly text: string }): boolean =>
    Math.abs(Number(text) - first) <= SERIAL_DATES.spread;
  if (first >= SERIAL_DATES.first && first <= SERIAL_DATES.last && cells.every(isNear)) {
    throw fileError('trace.serial', { line: cells[0]!.line, found: shown(cells[0]!.text) });
  }
}

/** Converts the times written in a trace to simulated time. */
class Clock {
  /** Dates are counted from the first one that comes, until the earliest is known. */
  #first: (Spelled & { readonly text: string }) | null = null;
  #earliest = Infinity;
  #isOfDay = true;

  /** @throws InputError for an invalid time, or one of another kind than the first */
  time(spelled: Spelled | null, text: string, line: number): Nanoseconds {
    if (spelled === null) throw fileError('trace.time', { line, found: shown(text) });
    this.#first ??= { ...spelled, text };
    const isDate = this.#first.from === '1970';
    if ((spelled.from === '1970') !== isDate) {
      throw fileError('trace.mixed', { line, found: shown(text), first: shown(this.#first.text) });
    }
    if (spelled.from !== 'midnight') this.#isOfDay = false;
    const time = Number(isDate ? spelled.at - this.#first.at : spelled.at);
    if (Math.abs(time) > TIME_MAX) {
      throw fileError('trace.late', { line, found: shown(text), first: shown(this.#first.text) });
    }
    this.#earliest = Math.min(this.#earliest, time);
    return time;
  }

  /** Where the run starts: dates, and times of day later than the first hour, count from the first request. */
  get start(): Nanoseconds {
    return this.#first?.from === '1970' || (this.#isOfDay && this.#earliest >= HOUR) ? this.#earliest : 0;
  }
}

/** `#DIV/0!`, `#N/A`: a spreadsheet's value for a failed formula. */
function isCellError(text: string): boolean {
  return /^#[A-Z]+([!?]|\/(0!|A))$/.test(text);
}

/** The requests of a table. */
function tabled(header: Row, rows: readonly Row[], clock: Clock): Traced[] {
  const columns = columnsOf(header);
  const [time, key, work] = [columns.get('time')!, columns.get('key'), columns.get('work')];
  const numberIn = numbersIn(rows, work ? [time, work] : [time]);
  const requests: Traced[] = [];
  const times: { text: string; line: number }[] = [];
  for (const { fields, line } of rows) {
    const [first = ''] = fields;
    const text = fields[time.at] ?? '';
    if (fields.every((field) => field === '') || /^#\s/.test(first)) continue;
    const spelled = spelledTime(numberIn(text, line), time.unit);
    if (spelled === null && first.startsWith('#') && !isCellError(text)) continue;
    if (fields.slice(header.fields.length).some((field) => field !== '')) {
      throw new InputError('trace.fields', { line, found: fields.length, expected: header.fields.length });
    }
    times.push({ text: numberIn(text, line), line });
    const worked = work ? (fields[work.at] ?? '') : '';
    const duration = worked === '' ? null : spelledDuration(numberIn(worked, line), work?.unit ?? null);
    if (worked !== '' && duration === null) throw fileError('trace.work', { line, found: shown(worked) });
    requests.push(
      request(clock.time(spelled, text, line), key ? (fields[key.at] ?? '').normalize('NFC') : '', duration),
    );
  }
  checkNotSerial(times, time.unit);
  return requests;
}

function request(time: Nanoseconds, key: string, work: Nanoseconds | null): Traced {
  return key === '' && work === null ? time : { time, ...(key !== '' && { key }), ...(work !== null && { work }) };
}

/** The requests of a list: a time a line, or all in one line. */
function listed(text: string, clock: Clock): Traced[] {
  const requests: Traced[] = [];
  const times: { text: string; line: number }[] = [];
  let lines = 0;
  /** Without their units these may as well be a time and something else, or a number with a decimal comma. */
  let several: Row | null = null;
  for (const [at, row] of text.split(/\r\n?|\n/).entries()) {
    const plain = plainCharacters(row.replace(/^\uFEFF/, ''));
    if (plain === '' || plain.startsWith('#')) continue;
    const line = at + 1;
    const fields = plain
      .split(/[,;\t]/)
      .map((field) => field.trim())
      .filter((field) => field !== '');
    if (lines === 0 && /^[a-z"]/i.test(plain)) throw headerError({ fields, line });
    lines += 1;
    if (fields.length > 1 && !fields.every((field) => /[a-z]$/i.test(field))) several ??= { fields, line };
    if (several && lines > 1) {
      throw fileError('trace.no-header', { line: several.line, found: shown(several.fields.join(',')) });
    }
    for (const field of fields) requests.push(clock.time(spelledTime(field, null), field, line));
    for (const field of fields) times.push({ text: field, line });
  }
  checkNotSerial(times, null);
  return requests;
}

/** The error for a header without a time column. */
function headerError({ fields, line }: Row): InputError {
  const wrong = fields.map((field) => columnOf(field).column).find((name) => nearest(name, ['time']) !== null);
  if (wrong !== undefined) {
    return fileError('trace.column-nearest', { line, found: shown(wrong), known: COLUMNS, nearest: 'time' });
  }
  return fileError('trace.header', { line, found: shown(fields.join(',')) });
}

/** Renames each key that may be a secret. Distinct keys stay distinct, which is all that a run needs. */
function withMaskedKeys(requests: readonly Traced[], mask: (key: string) => string): Traced[] {
  const names = new Map<string, string>();
  return requests.map((item) => {
    if (typeof item === 'number' || item.key === undefined || mask(item.key) === item.key) return item;
    if (!names.has(item.key)) names.set(item.key, `${mask(item.key)} ${names.size + 1}`);
    return { ...item, key: names.get(item.key)! };
  });
}

/** Instead of the client's address or host name, a log may have a user's name or an API key. */
const maskClient = (client: string): string =>
  /^([\d.:]+|[\da-fA-F.[\]]*:[\da-fA-F.:[\]]*|[a-z][a-z\d-]{0,14}|([a-z\d-]+\.)+[a-z]+|-)$/.test(client)
    ? client
    : 'client';

/** A line about the columns of a table that are not read, if it has any. */
export function traceWarnings(text: string): Warning[] {
  const [header] = isAccessLog(text) ? [] : (tableIn(text, isHeader) ?? []);
  const used = header ? [...columnsOf(header).values()].map(({ at }) => at) : [];
  const names = (header?.fields ?? [])
    .filter((name, at) => name !== '' && !used.includes(at))
    .map((name) => shown(name));
  return names.length === 0 ? [] : [{ key: 'warning.trace-columns', args: { names: names.slice(0, 20) } }];
}

function requestsIn(text: string, clock: Clock): Traced[] {
  if (isAccessLog(text)) {
    const accesses = readAccessLog(text).map(({ at, client, line }) => {
      const date = new Date(Number(at / 1_000_000n)).toJSON();
      return request(clock.time({ at, from: '1970' }, date, line), client, null);
    });
    return withMaskedKeys(accesses, maskClient);
  }
  const [header, ...rows] = tableIn(text, isHeader) ?? [];
  return withMaskedKeys(header ? tabled(header, rows, clock) : listed(text, clock), maskUrls);
}

/**
 * The requests of a trace, in the order of their times. A blank text is a setting that was cleared.
 * @throws InputError that names the line, or says that there is no request
 */
export function readTrace(text: string): readonly Traced[] {
  const clock = new Clock();
  const requests = requestsIn(text, clock);
  if (requests.length === 0 && text.trim() !== '') throw fileError('trace.empty');
  const { start } = clock;
  const counted =
    start === 0
      ? requests
      : requests.map((item) => (typeof item === 'number' ? item - start : { ...item, time: item.time - start }));
  return counted.sort((a, b) => tracedTime(a) - tracedTime(b));
}
