/** What a short form says for availability: how often and how long things fail, and the share that is expected. */
import { objectIn, type Json, type JsonObject } from '../util/json.ts';
import { parseExpectation } from './expectation.ts';
import { readWithUnit, times, type Units } from './quantity.ts';

/** These run their course, and have no `for`. */
export const deployKinds = ['rolling-update', 'rolling-restart'] as const;
export const failureKinds = [
  'crash',
  'pause',
  'cut',
  'partition',
  'configure',
  'set-link',
  'stop',
  ...deployKinds,
] as const;
export type FailureKind = (typeof failureKinds)[number];

export const isDeploy = (kind: FailureKind): boolean => deployKinds.some((each) => each === kind);

/** An entry of `failures`. The times are seconds: a year has too many nanoseconds. */
export type StatedFailure = {
  readonly fault: FailureKind;
  readonly target: string;
  /** The entry as an event, without `every` and `for`. */
  readonly event: JsonObject;
  /** The mean time between two starts. */
  readonly everyS: number;
  /** Null for a deploy. */
  readonly forS: number | null;
};

const periods: Units = [
  ['y year years 年', 365 * 86_400],
  ['month months 月 个月', 30 * 86_400],
  ['w week weeks 周', 7 * 86_400],
  ['d day days 天', 86_400],
  ['hour hours 小时', 3600],
  ['minute minutes 分钟', 60],
  ['秒', 1],
  ...times(1),
];

/** Seconds; null unless the value is a positive time with its unit. */
export function readPeriod(written: Json | undefined): number | null {
  const seconds = typeof written === 'string' ? readWithUnit(written, periods) : null;
  return seconds !== null && seconds > 0 ? seconds : null;
}

export const itemsUnder = (document: JsonObject | undefined, key: string): readonly Json[] =>
  [document?.[key] ?? []].flat();

export function nameTarget(subject: Json | undefined, separator: string): string {
  if (Array.isArray(subject)) return subject.map((each) => nameTarget(each, separator)).join(separator);
  return typeof subject === 'string' ? subject : JSON.stringify(subject);
}

/** @param document a valid short form */
export function listStatedFailures(document: JsonObject | undefined): StatedFailure[] {
  return itemsUnder(document, 'failures').map((item) => {
    const { every, for: length, ...event } = objectIn(item);
    const fault = failureKinds.find((kind) => kind in event)!;
    const target = nameTarget(event[fault], fault === 'cut' || fault === 'set-link' ? '-' : ', ');
    return { fault, target, event, everyS: readPeriod(every)!, forS: readPeriod(length) };
  });
}

/** No single run can judge such an expectation, so it stays in the source, and out of the scenario's `expect`. */
export const isGoal = (expectation: string): boolean => parseExpectation(expectation)?.figure === 'availability';

export const listGoals = (document: JsonObject | undefined): string[] =>
  itemsUnder(document, 'expect')
    .filter((each) => typeof each === 'string')
    .filter(isGoal);
