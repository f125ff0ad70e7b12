/** Runs a scenario to its end and summarises the run, for the command line and the library. */
import type { Kernel } from '../core/kernel/kernel.ts';
import type { TapeEvent } from '../core/model/event.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { SECOND, type Nanoseconds } from '../core/model/time.ts';
import { defaultsOf } from '../core/model/setting.ts';
import { probeSettings } from '../protocols/routing/probe/settings.ts';
import { InputError } from '../io/text/input-error.ts';
import { judgeRun, publishedSummary } from './figures.ts';

/** The conditions that end a run. */
export type End = {
  readonly until: number;
  readonly events: number;
  readonly atQuiescence: boolean;
  /** Quiescence ends the run no sooner than this. */
  readonly notBefore?: Nanoseconds;
  /** Events before which neither `until` nor quiescence ends the run. */
  readonly eventsMin?: number;
  /** Ends the run early; asked before each event. */
  readonly isReached?: () => boolean;
};

/** Probes are background traffic, so a network may be quiescent before they are sent. An endless stream gets a second. */
function endOfProbes({ processes }: Scenario): Nanoseconds {
  const ends = processes.map(({ protocol, config }) => {
    if (protocol !== 'probe' || !config['from']) return 0;
    const { start, count, interval } = { ...defaultsOf(probeSettings, config), ...config };
    return start + count * interval + SECOND;
  });
  return Math.max(0, ...ends);
}

/** A run ends at its horizon or at quiescence. An `until` written in the scenario overrides both. */
export function usualEnd(scenario: Scenario): End {
  const atQuiescence = scenario.source?.document['until'] === undefined;
  return { until: scenario.horizon, events: Infinity, atQuiescence, notBefore: endOfProbes(scenario) };
}

/** The latest time of the next event. A quiescent run ends just before the settling time has elapsed. */
export function nextEventBy(kernel: Kernel, { until, atQuiescence, notBefore = 0 }: End): Nanoseconds {
  const { world, setup, settling } = kernel;
  const isIdle = atQuiescence && world.foreground === 0 && world.intervention === setup.interventions.length;
  return isIdle && !kernel.awaitsLiveness
    ? Math.min(until, Math.max(notBefore - 1, world.lastForeground + settling - 1))
    : until;
}

/**
 * The time at which a run that has ended is measured. While work is open, the clock runs on after the last event: work
 * that hangs makes no events.
 */
export function measuredAt(kernel: Kernel, end: End): Nanoseconds {
  const { world, folds, nextTime, halt, setup } = kernel;
  const by = nextTime === null ? end.until : nextEventBy(kernel, end);
  if (halt || (nextTime !== null && nextTime <= by) || !folds.isWaiting(world)) return world.time;
  return Math.max(world.time, Number.isFinite(by) ? by : setup.scenario.horizon);
}

export type Visit = (event: TapeEvent) => void;

/** Events between two reports of progress. */
const SLICE = 256;

function progressText({ world }: Kernel, { events, until, atQuiescence }: End): string {
  const ofEvents = Number.isFinite(events) ? ` of ${events}` : '';
  const ofTime = Number.isFinite(until) && !atQuiescence ? ` of ${until / SECOND}` : '';
  return `${world.event}${ofEvents} events, ${(world.time / SECOND).toFixed(3)}${ofTime} s of virtual time`;
}

/**
 * Runs a kernel to its end, and yields its progress after each slice of events.
 * @throws InputError when the run stopped itself
 */
export function* slices(kernel: Kernel, end: End, visit?: Visit): Generator<string> {
  const { world } = kernel;
  while (world.event < end.events && !end.isReached?.()) {
    const event = kernel.step(world.event < (end.eventsMin ?? 0) ? Infinity : nextEventBy(kernel, end));
    if (!event) break;
    visit?.(event);
    if (world.event % SLICE === 0) yield progressText(kernel, end);
  }
  if (kernel.halt) throw new InputError(kernel.halt.key, kernel.halt.args);
}

export function summaryOf(scenario: Scenario, kernel: Kernel, digest: string | null, end: End) {
  const { world, folds } = kernel;
  const time = measuredAt(kernel, end);
  const report = folds.report(world, time)!;
  const { headline, groups, outages } = report;
  const system = folds.system(world, 'whole', report);
  return {
    scenario: scenario.id,
    seed: scenario.seed,
    events: world.event,
    time: world.time,
    digest,
    violations: world.violations,
    losses: world.losses,
    unknown: kernel.undecided,
    sometimes: folds.checks.reached(world),
    headline: publishedSummary(headline),
    outages: outages.map(({ cause, hasStopped: _hasStopped, ...outage }) => ({ ...outage, after: cause?.id ?? null })),
    conditions: folds.conditions(world, time).map(({ part, text, from, to }) => ({ part, text: text.en, from, to })),
    groups: Object.fromEntries(groups.map((group) => [group.name, publishedSummary(group)])),
    metrics: folds.metricValues(world, time),
    drops: world.drops,
    ...(system && { parts: system.parts, places: system.places }),
    bottleneck: system?.limit?.name ?? null,
    ...(system?.limit?.instance !== undefined && { bottleneckInstance: system.limit.instance }),
    expectations: judgeRun(kernel, time),
  };
}
