/** The run up to the time of the failures, which each thread computes once, and that run's course without any. */
import type { FailureTrial, TrialTerms } from '../../core/contract/weak-spots.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { sumOutages } from '../../core/model/work/outages.ts';
import { forkKernel, type Runnable } from '../runs/run.ts';
import { packetsOf } from './equivalents.ts';
import { LENGTHS } from './lengths.ts';
import { runUntil, startKernel, watchPeriod } from './period.ts';
import { withSpareNodes } from './system/faults.ts';

/** What happens without a failure, in the time of one. */
export type Usual = Pick<TrialTerms, 'work' | 'writesRepeated' | 'writesUnpublished' | 'conditions'> & {
  readonly delayP99Ms: number | null;
  readonly outage: Nanoseconds;
  /** The links that carry no packet. */
  readonly idleLinks: readonly string[];
};

/** One run without a failure serves all lengths of trials. It runs on when a longer one is asked for. */
class HealthyRun {
  readonly #measured = new Map<Nanoseconds, Usual>();
  readonly #waiting: (readonly [Nanoseconds, () => Usual])[];

  /** @param kernel paused just before `from` */
  constructor(kernel: Kernel, from: Nanoseconds, deadline: Nanoseconds) {
    const packetsBefore = kernel.world.links.map(packetsOf);
    this.#waiting = LENGTHS.map((length) => {
      const { recorder, finish } = watchPeriod(kernel, { from, to: from + length }, deadline);
      const measure = (): Usual => {
        const [found, end, { folds, world }] = [finish(), from + length + deadline, kernel];
        const idle = world.links.filter((link, at) => packetsOf(link) === packetsBefore[at]);
        return {
          ...found,
          work: recorder.read(end),
          conditions: folds.conditions(world, end),
          outage: sumOutages(runUntil(kernel, end).outages, from, end),
          idleLinks: idle.map(({ spec }) => spec.id),
        };
      };
      return [length, measure];
    });
  }

  /** @param length one of `LENGTHS` */
  read(length: Nanoseconds): Usual {
    while (!this.#measured.has(length)) {
      const [next, measure] = this.#waiting.shift()!;
      this.#measured.set(next, measure());
    }
    return this.#measured.get(length)!;
  }
}

type Settled = { readonly kernel: Kernel; healthy: HealthyRun | undefined };
type Start = Pick<FailureTrial, 'interventions' | 'updated'>;

/** The settled runs of the latest trials. The check of a fix goes back and forth between two designs and two seeds. */
const settledRuns = new Map<string, Settled>();
const SETTLED_MAX = 4;

const keyOf = ({ scenario }: Runnable, from: Nanoseconds): string => JSON.stringify([scenario, from]);

/** Keeps a run for this thread's trials. @param kernel it has passed no entry of its queue from `from` on */
export function keepSettled(subject: Runnable, from: Nanoseconds, kernel: Kernel): Settled {
  const key = keyOf(subject, from);
  const settled = { kernel, healthy: settledRuns.get(key)?.healthy };
  settledRuns.delete(key);
  settledRuns.set(key, settled);
  for (const old of [...settledRuns.keys()].slice(0, -SETTLED_MAX)) settledRuns.delete(old);
  return settled;
}

/** The run up to just before a failure at `from`. */
export function settle(design: Runnable, { interventions, updated }: Start, from: Nanoseconds): Settled {
  const subject = updated ? withSpareNodes(design, updated) : design;
  const known = settledRuns.get(keyOf(subject, from));
  // With the failure ahead of it, the kernel leaves all later entries of its queue alone.
  const kernel = known ? forkKernel(known.kernel, { interventions }) : startKernel(subject, interventions);
  runUntil(kernel, from - 1);
  return keepSettled(subject, from, kernel);
}

/** A copy of the settled run, with a trial's interventions ahead of it. */
export function startTrial(subject: Runnable, trial: Start, from: Nanoseconds): Kernel {
  return forkKernel(settle(subject, trial, from).kernel, { interventions: trial.interventions });
}

/** Measures the run without a failure over a trial's length. For the usual length, `terms` has it already. */
export function measureUsual(subject: Runnable, terms: TrialTerms, trial: FailureTrial): Usual {
  const { fromMs, forMs, delayP99Ms } = terms.baseline;
  if (trial.duration === forMs * MILLISECOND) return { ...terms, delayP99Ms, outage: 0, idleLinks: [] };
  const from = fromMs * MILLISECOND;
  const settled = settle(subject, trial, from);
  const interventions = trial.interventions.filter(({ at }) => at.time === 0);
  settled.healthy ??= new HealthyRun(forkKernel(settled.kernel, { interventions }), from, terms.deadline);
  return settled.healthy.read(trial.duration);
}
