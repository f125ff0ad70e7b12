/** The oracle for availability: one plain run, in which a system's failures come at random as ordinary events. */
import { kernelOf } from '../../../analysis/runs/run.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { expandShort } from '../../../io/scenarios/short/expand.ts';
import { registry } from '../../../protocols/registry.ts';
import type { Random } from '../../conformance/suite.ts';

export const RUN_S = 7200;
/** No failure lies so near the run's start or end: the system settles first, and recovers last. */
const [FIRST_S, LAST_S] = [30, RUN_S - 120];
const SCHEDULES = 2000;

/** One thing that fails by itself, exactly so many times in a run. */
export type Source = {
  readonly times: number;
  /** For a deploy, the time that it needs at most. */
  readonly forS: number;
  /** Events without their times. Another source may have some of them too, as a region and one of its instances do. */
  readonly events: readonly JsonObject[];
  readonly isDeploy?: true;
};

type Span = readonly [from: number, to: number];

/** Every placing of the failures in which they do not overlap is equally likely. */
function drawSpans({ times, forS }: Source, random: Random): Span[] {
  const freeMs = 1000 * (LAST_S - FIRST_S - times * forS);
  const gaps = Array.from({ length: times }, () => random(freeMs) / 1000).sort((a, b) => a - b);
  return gaps.map((gap, at) => [FIRST_S + gap + at * forS, FIRST_S + gap + (at + 1) * forS]);
}

const intersect = (some: readonly Span[], others: readonly Span[]): Span[] =>
  some.flatMap(([a, b]) =>
    others.flatMap(([c, d]): Span[] => (a < d && c < b ? [[Math.max(a, c), Math.min(b, d)]] : [])),
  );

/** How far the times in which two or three sources are down together are from those of an endless run. */
function distanceFromExpected(sources: readonly Source[], schedule: readonly Span[][]): number {
  const extend = (spans: readonly Span[], expectedS: number, last: number, size: number): number =>
    sources.reduce((distance, { times, forS }, at) => {
      if (at <= last) return distance;
      const [shared, wantedS] = [intersect(spans, schedule[at]!), (expectedS * times * forS) / RUN_S];
      const errorS = shared.reduce((sum, [from, to]) => sum + to - from, -wantedS);
      return distance + errorS ** 2 / wantedS + (size < 3 ? extend(shared, wantedS, at, size + 1) : 0);
    }, 0);
  return extend([[0, RUN_S]], RUN_S, -1, 1);
}

/** A few long failures overlap by luck, so each source is drawn again and again, and the more typical draw is kept. */
function drawSchedule(sources: readonly Source[], random: Random): Span[][] {
  let schedule = sources.map((source) => drawSpans(source, random));
  let distance = distanceFromExpected(sources, schedule);
  for (let draw = 0; draw < SCHEDULES; draw++) {
    const at = draw % sources.length;
    const other = schedule.with(at, drawSpans(sources[at]!, random));
    const otherDistance = distanceFromExpected(sources, other);
    if (otherDistance < distance) [schedule, distance] = [other, otherDistance];
  }
  return schedule;
}

function unite(spans: readonly Span[]): Span[] {
  const united: Span[] = [];
  for (const [from, to] of spans.toSorted(([a], [b]) => a - b)) {
    const last = united.at(-1);
    if (last && from <= last[1]) united[united.length - 1] = [last[0], Math.max(last[1], to)];
    else united.push([from, to]);
  }
  return united;
}

/** What two sources hold down is repaired when both have ended. */
function drawEvents(sources: readonly Source[], random: Random): JsonObject[] {
  const schedule = drawSchedule(sources, random);
  const written = (seconds: number): string => `${Math.round(1000 * seconds)}ms`;
  return [...new Set(sources.flatMap(({ events }) => events.map((event) => JSON.stringify(event))))].flatMap((key) => {
    const own = sources.filter(({ events }) => events.some((event) => JSON.stringify(event) === key));
    return unite(own.flatMap((source) => schedule[sources.indexOf(source)]!)).map(([from, to]) => ({
      ...(JSON.parse(key) as JsonObject),
      at: written(from),
      ...(!own[0]!.isDeploy && { for: written(to - from) }),
    }));
  });
}

/** @returns each group's share of work that is not on time. Without a name it is all clients */
export function runLong(design: JsonObject, sources: readonly Source[], random: Random): Map<string, number> {
  const document = { ...design, seed: 1 + random(1_000_000), events: drawEvents(sources, random), until: `${RUN_S}s` };
  const { scenario } = expandShort(document, registry);
  const kernel = kernelOf({ scenario, registry }, scenario.interventions, {
    isUnwatched: true,
    skipsSelfTests: true,
    metrics: [],
  });
  while (kernel.step(RUN_S * SECOND));
  if (kernel.halt) throw new Error(JSON.stringify(kernel.halt));
  const { headline, groups } = kernel.folds.report(kernel.world, RUN_S * SECOND)!;
  return new Map([...groups, { ...headline, name: '' }].map(({ name, onTime }) => [name, 1 - onTime!]));
}
