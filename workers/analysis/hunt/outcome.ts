/** Runs a hunt's run to its end, and reports its outcome. */
import type { HuntOutcome } from '../../core/contract/types.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Liveness } from '../../core/kernel/liveness.ts';
import type { World } from '../../core/kernel/world.ts';
import type { AddressedIntervention } from '../../core/model/intervention.ts';
import type { ViolationPlace } from '../../core/model/invariant.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { judgeRun } from '../figures.ts';
import { measuredAt, nextEventBy, usualEnd } from '../run-to-end.ts';
import type { Rule } from './aimed-faults.ts';

/** The outcome of a run, and its interventions grouped by fault, each with its repair. */
export type Trial = {
  readonly outcome: HuntOutcome;
  readonly faults: readonly (readonly AddressedIntervention[])[];
  /** The rule of each aimed fault, by the id of the fault's first intervention. */
  readonly aimedBy?: ReadonlyMap<string, Rule>;
};

export const hasFailed = ({ result }: HuntOutcome): boolean => result === 'violation' || result === 'halted';

/** Runs to the horizon or to rest, or until `over`. */
export function runOn(kernel: Kernel, horizon: Nanoseconds, over: (world: World) => boolean): void {
  const { world, setup } = kernel;
  while (!over(world)) {
    // With only background work left, the run ends and is checked when the settling time has elapsed.
    const idle = world.foreground === 0 && world.intervention === setup.interventions.length;
    if (!kernel.step(idle ? Math.min(horizon, world.lastForeground + kernel.settling - 1) : horizon)) break;
  }
  // A seed whose liveness was never checked proves nothing, so the run continues to a verdict.
  const isOpen = (property: Liveness): boolean => property.undecided(world, kernel.nextTime ?? Infinity) === 'early';
  for (const property of kernel.folds.checks.liveness) {
    while (!over(world) && isOpen(property) && kernel.step(property.decidedBy(world)));
  }
}

/** The first violation of a run that has ended, or else its first missed expectation, under the expectation's text. */
export function firstFailure(kernel: Kernel): ViolationPlace | undefined {
  const { world, setup, halt } = kernel;
  if (world.violations[0] || halt || !setup.scenario.expect) return world.violations[0];
  // Expectations are checked where `run` ends, which may be after the quiescence at which a hunt stops.
  const end = usualEnd(setup.scenario);
  while (kernel.step(nextEventBy(kernel, end)));
  const time = measuredAt(kernel, end);
  const missed = judgeRun(kernel, time).find(({ met }) => !met);
  return world.violations[0] ?? (missed && { invariant: missed.text, event: world.event - 1, time: world.time });
}

/**
 * How a run has ended: it was `finished`; it was `cut` short on purpose, so liveness and expectations are not judged; or
 * it was given up in a `storm` of messages.
 */
export type Ending = 'finished' | 'cut' | 'storm';

export function outcomeOf(kernel: Kernel, ending: Ending): HuntOutcome {
  const { world, halt, setup } = kernel;
  const reached = Object.entries(kernel.folds.checks.reached(world)).flatMap(([name, time]) =>
    time === null ? [] : name,
  );
  const said = { seed: setup.seed, events: world.event, ...(reached.length > 0 && { reached }) };
  const violation = ending === 'finished' ? firstFailure(kernel) : world.violations[0];
  const details = world.violations[0] && { args: world.violations[0].args };
  if (violation) return { ...said, result: 'violation', ...placeOf(violation), ...details };
  if (halt) return { ...said, result: 'halted', problem: halt };
  const undecided = kernel.undecided.find(({ why }) => ending !== 'cut' || why === 'budget');
  const open = undecided?.invariant ?? kernel.folds.checks.invariants[0]?.name ?? setup.scenario.expect?.[0];
  if (ending === 'storm' && open !== undefined) return { ...said, result: 'unknown', invariant: open, why: 'budget' };
  return undecided ? { ...said, result: 'unknown', ...undecided } : { ...said, result: 'fine' };
}

function placeOf({ invariant, event, time }: ViolationPlace): ViolationPlace {
  return { invariant, event, time };
}
