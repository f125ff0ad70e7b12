/** The settings of a part that may be more than a number: a time of work, a rate, and the count of instances. */
import { isTraced } from '../../../core/model/trace.ts';
import { readQuantity } from '../../../core/model/quantity.ts';
import { isObject, type Json, type JsonObject } from '../../../core/util/json.ts';
import { defaultsOf, type Range } from '../../../core/model/setting.ts';
import { meanOfPercentiles, type Percentile } from '../../../protocols/shared/measured-times.ts';
import { autoscalingSettings, basicScalingSettings, partKinds } from '../../../protocols/systems/parts/kinds.ts';
import { itemsOf, omitted, type Path, type Reader } from './reader.ts';
import { readNumber, readSettings } from './values.ts';

const POINTS_MAX = 2000;

export const workRange = partKinds.service.settings['work'] as Range;
export const rateRange = partKinds.clients.settings['rate'] as Range;

/** `p50`, `p99.9` and `p999` as shares; `min`, `median` and `max` too. */
export function shareOfPercentile(key: string): number | undefined {
  const named = new Map([
    ['min', 0],
    ['median', 0.5],
    ['max', 1],
  ]).get(key);
  const digits = /^p(\d{1,2}(?:\.\d+)?|9{3,5}|100)$/.exec(key)?.[1];
  if (digits === undefined) return named;
  return /^9{3,}$/.test(digits) ? Number(`0.${digits}`) : Number(`${digits}e-2`);
}

function readPercentiles(reader: Reader, given: JsonObject, path: Path): readonly Percentile[] {
  return Object.entries(given).flatMap(([key, value]) => {
    const share = shareOfPercentile(key);
    if (share === undefined) {
      return (
        reader.unknownKey([...path, key], ['p50', 'p90', 'p99', 'p99.9', 'min', 'max', 'histogram', 'cumulative']) ?? []
      );
    }
    return [{ share, time: readNumber(reader, workRange, value, [...path, key]) ?? 0 }];
  });
}

/** Buckets by their upper bounds. With `isCumulative` each count includes those below, as in Prometheus. */
function readHistogram(
  reader: Reader,
  given: Json | undefined,
  path: Path,
  isCumulative: boolean,
): readonly Percentile[] {
  const buckets = Object.entries(reader.object(given, path)).map(([bound, count]) => ({
    time: /^\+?inf(inity)?$/i.test(bound) ? Infinity : (readNumber(reader, workRange, bound, [...path, bound]) ?? 0),
    count: readNumber(reader, { type: 'number', minimum: 0 }, count, [...path, bound]) ?? 0,
  }));
  let sum = 0;
  const sums = buckets
    .toSorted((a, b) => a.time - b.time)
    .map(({ time, count }) => ({ time, sum: (sum = isCumulative ? count : sum + count) }));
  if (sums.some((bucket, at) => bucket.sum < (sums[at - 1]?.sum ?? 0))) reader.report(path, 'short.cumulative');
  const bounded = sums.filter(({ time }) => time < Infinity);
  return sum === 0
    ? []
    : [{ share: 0, time: 0 }, ...bounded.map((bucket) => ({ share: bucket.sum / sum, time: bucket.time }))];
}

/** A mean, percentiles or a histogram. @returns `work`, and `percentiles` unless the time is a mean */
export function readWork(reader: Reader, value: Json, path: Path): JsonObject {
  if (!isObject(value)) return { work: readNumber(reader, workRange, value, path) ?? 0 };
  const errors = reader.findings.length;
  const form = ['histogram', 'cumulative'].find((key) => key in value);
  const read = form
    ? readHistogram(reader, reader.fields(value, path, [form])[form], [...path, form], form === 'cumulative')
    : readPercentiles(reader, value, path);
  if (reader.findings.length > errors) return {};
  const percentiles = read.toSorted((a, b) => a.share - b.share);
  if (percentiles.length > POINTS_MAX) {
    reader.report(path, 'value.too-many', { count: read.length, maximum: POINTS_MAX });
  } else if (new Set(read.map(({ share }) => share)).size < 2) reader.report(path, 'short.two-percentiles');
  else if (percentiles.some(({ time }, at) => time < (percentiles[at - 1]?.time ?? 0))) {
    reader.report(path, 'short.percentiles-fall');
  } else return { work: meanOfPercentiles(percentiles), percentiles };
  return {};
}

/** Points `{ at, rate }`. @returns the `curve`, and its highest `rate` */
export function readCurve(reader: Reader, value: Json, path: Path): JsonObject {
  const items = itemsOf(value, path);
  if (items.length === 0) return reader.report(path, 'value.too-few') ?? {};
  if (items.length > POINTS_MAX) {
    return reader.report(path, 'value.too-many', { count: items.length, maximum: POINTS_MAX }) ?? {};
  }
  const curve = items.map(([item, at]) => {
    const given = reader.fields(item, at, ['at', 'rate']);
    const read = (key: string, range: Range): number =>
      (key in given
        ? readNumber(reader, range, given[key], [...at, key])
        : reader.report([...at, key], 'value.missing')) ?? 0;
    return { at: read('at', { type: 'duration' }), rate: read('rate', rateRange) };
  });
  const early = curve.findIndex(({ at }, index) => at < (curve[index - 1]?.at ?? 0));
  if (early >= 0) reader.report(items[early]![1], 'short.curve-order');
  return { rate: Math.max(...curve.map(({ rate }) => rate)), curve };
}

/** `{ min, max, target, … }`. @returns `autoscaling`, and its highest `count` */
export function readAutoscaling(reader: Reader, value: JsonObject, path: Path): JsonObject {
  const { target } = value;
  const rate = typeof target === 'string' ? readQuantity(target, 'rate') : null;
  const isRate = rate !== null && rate > 0;
  const given = readSettings(reader, autoscalingSettings, isRate ? omitted(value, ['target']) : value, path, null);
  const rules = { ...defaultsOf(basicScalingSettings), ...given, ...(isRate && { target: rate }), isRate };
  if (!('max' in value)) reader.report([...path, 'max'], 'value.missing');
  else if (rules.max < rules.min) {
    reader.report([...path, 'max'], 'settings.minimum', { found: rules.max, minimum: rules.min });
  }
  return { count: rules.max, autoscaling: rules };
}

/** Requests in one line, each a time and perhaps a key: `0s; 1.5s shop/buy`. */
export function readRequests(reader: Reader, text: string, path: Path): JsonObject {
  const trace = text.split(';').map((entry) => {
    const [, written = '', key] = /^(\S*)(?:\s+(.+))?$/s.exec(entry.trim()) ?? [];
    const time = readQuantity(written, 'duration') ?? -1;
    return key === undefined ? time : { time, key };
  });
  return trace.every(isTraced) ? { trace } : (reader.report(path, 'short.requests') ?? {});
}
