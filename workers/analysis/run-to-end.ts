/** One run from its start to its end, and what is said of it: for the command line and the library. */
import type { Kernel } from '../core/kernel/kernel.ts';
import type { TapeEvent } from '../core/model/event.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { SECOND } from '../core/model/time.ts';
import { InputError } from '../io/text/input-error.ts';

/** How far a run goes. */
export type End = {
  readonly until: number;
  readonly events: number;
  readonly atQuiescence: boolean;
  /** Events before which neither `until` nor quiescence ends the run. */
  readonly eventsMin?: number;
  /** Ends the run early; asked before each event. */
  readonly isReached?: () => boolean;
};

export type Visit = (event: TapeEvent) => void;

/** Events between two reports of progress. */
const SLICE = 256;

function progressText({ world }: Kernel, { events, until, atQuiescence }: End): string {
  const ofEvents = Number.isFinite(events) ? ` of ${events}` : '';
  const ofTime = Number.isFinite(until) && !atQuiescence ? ` of ${until / SECOND}` : '';
  return `${world.event}${ofEvents} events, ${(world.time / SECOND).toFixed(3)}${ofTime} s of virtual time`;
}

/**
 * Runs a kernel to its end, and yields after each slice of events how far the run has come.
 * @throws InputError when the run stopped itself
 */
export function* slices(kernel: Kernel, end: End, visit?: Visit): Generator<string> {
  const { world, setup } = kernel;
  while (world.event < end.events && !end.isReached?.()) {
    // Nothing is left to do but background work: it ends just before the event that makes the settling time full.
    const idle = end.atQuiescence && world.foreground === 0 && world.intervention === setup.interventions.length;
    const until = idle ? Math.min(end.until, world.lastForeground + kernel.settling - 1) : end.until;
    const event = kernel.step(world.event < (end.eventsMin ?? 0) ? Infinity : until);
    if (!event) break;
    visit?.(event);
    if (world.event % SLICE === 0) yield progressText(kernel, end);
  }
  if (kernel.halt) throw new InputError(kernel.halt.key, kernel.halt.args);
}

export function summaryOf(scenario: Scenario, kernel: Kernel, digest: string | null) {
  const { world, folds } = kernel;
  const { delayMeanMs, delayP50Ms, delayP99Ms, throughputPerS, reliability } = folds.headline(world)!;
  const parts = folds.parts(world);
  return {
    scenario: scenario.id,
    seed: scenario.seed,
    events: world.event,
    time: world.time,
    digest,
    violations: world.violations,
    losses: world.losses,
    headline: { delayMeanMs, delayP50Ms, delayP99Ms, throughputPerS, reliability },
    metrics: folds.metricValues(world),
    drops: world.drops,
    ...(parts[0] && { parts, bottleneck: parts[0].name }),
  };
}
