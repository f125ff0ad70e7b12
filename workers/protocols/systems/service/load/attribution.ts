/** Attributes each failed request to the place where it failed, and waiting time, by sampling, to where requests wait. */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { SystemTimes } from '../../../../core/model/presentation/system.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { joinNames } from '../../../../core/util/names.ts';
import { emptyTable, tableForEach, tableGet, tableSet, type Table } from '../../../../core/util/table.ts';
import { configOf } from '../../../shared/folds/access.ts';
import { service } from '../protocol.ts';
import { FailureTracer, isFailure, type Causes } from './failures.ts';
import { Locator, SAMPLES_A_WINDOW, type RequestSite } from './locate.ts';

/** The waiting time and the failures that are counted at one place. `failedAt`: the time of the latest failure. */
export type SiteTotal = RequestSite & {
  readonly time: Nanoseconds;
  readonly failed: number;
  readonly failedAt: Nanoseconds;
};

export type Attribution = {
  readonly byPlace: Table<SiteTotal>;
  readonly sampledAt: Nanoseconds;
  /** The first event at which the next sample may be taken. */
  readonly nextEvent: number;
  /** The place where most calls of the last sample were waiting. */
  readonly held: RequestSite | null;
  readonly causes: Causes;
};

export const noAttribution: Attribution = {
  byPlace: emptyTable(),
  sampledAt: 0,
  nextEvent: 0,
  held: null,
  causes: emptyTable(),
};

const CALLS_A_SAMPLE = 8;

/** @param time how long requests have waited at the place; null for a failure */
function attribute(
  byPlace: Table<SiteTotal>,
  place: RequestSite,
  now: Nanoseconds,
  time: Nanoseconds | null,
): Table<SiteTotal> {
  const { part, node, reason, caller, via, blocked } = place;
  const key = joinNames([node, caller ?? '', reason, via[0] ?? '', via.at(-1) ?? '']);
  const before = tableGet(byPlace, key) ?? { time: 0, failed: 0, failedAt: 0, blocked: null };
  // Built field by field: a spread that adds keys would cost a slow system a twentieth of its run time.
  return tableSet(byPlace, key, {
    part,
    node,
    reason,
    caller,
    via,
    blocked: blocked ?? before.blocked,
    time: before.time + (time ?? 0),
    failed: before.failed + Number(time === null),
    failedAt: time === null ? now : before.failedAt,
  });
}

export function totalsInPeriod({
  first,
  last,
}: Record<'first' | 'last', { readonly siteTotals: Table<SiteTotal> }>): readonly SiteTotal[] {
  const totals: SiteTotal[] = [];
  tableForEach(last.siteTotals, (now, key) => {
    const { time = 0, failed = 0 } = tableGet(first.siteTotals, key) ?? {};
    totals.push({ ...now, time: now.time - time, failed: now.failed - failed });
  });
  return totals;
}

/** Attributes the time since the last sample to the current place of each call of a client or consumer, or async call. */
export function sample(before: Attribution, locator: Locator, event = 0): Attribution {
  const { worldView, time } = locator;
  let { byPlace } = before;
  let held: RequestSite | null = null;
  let most = 0;
  for (const node of worldView.nodes) {
    const config = configOf(service, worldView, node);
    const isOrigin = config?.consumes || config?.clients.includes(node);
    if (!isOrigin && !config?.calls.some(({ async = config.async }) => async)) continue;
    const calls = locator.contents(node).calls.filter(({ job }) => isOrigin || job === 0);
    const stride = Math.max(1, calls.length / CALLS_A_SAMPLE);
    for (let at = stride / 2; at < calls.length; at += stride) {
      const place = locator.ofCall(node, calls[Math.floor(at)]!);
      byPlace = attribute(byPlace, place, time, stride * (time - before.sampledAt));
      if (place.reason !== 'usual' && stride > most) [held, most] = [place, stride];
    }
  }
  return { byPlace, sampledAt: time, nextEvent: event + locator.eventsToWait, held, causes: before.causes };
}

export function attributeEvent(
  before: Attribution,
  event: TapeEvent,
  worldView: WorldView,
  times: SystemTimes,
): Attribution {
  const isDue = event.event >= before.nextEvent && event.time >= before.sampledAt + times.window / SAMPLES_A_WINDOW;
  const hasFailed = event.effects.some(isFailure);
  if (!isDue && !hasFailed) return before;
  const locator = new Locator(worldView, event.time, times);
  const sampled = isDue ? sample(before, locator, event.event) : before;
  if (!hasFailed) return sampled;
  const tracer = new FailureTracer(sampled, event, locator);
  const byPlace = tracer.trace().reduce((table, place) => attribute(table, place, event.time, null), sampled.byPlace);
  return { ...sampled, byPlace, causes: tracer.causes };
}
