import { findVerdict } from '../analysis/expectations/verdict.ts';
import { finish } from '../core/util/finish.ts';
import { slices, summaryOf, usualEnd, type End } from '../analysis/run-to-end.ts';
import { packetWarnings, undecidedWarnings } from '../analysis/verdicts.ts';
import type { Kernel } from '../core/kernel/kernel.ts';
import type { TapeEvent } from '../core/model/event.ts';
import { inOrder, type AddressedIntervention } from '../core/model/intervention.ts';
import { parseDuration, type Nanoseconds } from '../core/model/time.ts';
import { Digest } from '../core/tape/digest.ts';
import { InputError, shown } from '../io/text/input-error.ts';
import { prepareScenario, type Prepared } from './scenario.ts';
import type { Runnable, RunOptions, RunResult, Simulation } from './types.ts';
import { kernelOf } from '../analysis/runs/run.ts';

class SteppedRun<State> implements Simulation<State> {
  readonly #prepared: Prepared;
  readonly #kernel: Kernel;
  readonly #digest: Digest | null;
  readonly #isSeedGiven: boolean;
  /** Shared with the kernel, which reads its next intervention from this array; `inject` changes it in place. */
  readonly #interventions: AddressedIntervention[];
  /** Everything passed to `inject` so far, as `events` entries of a short-form scenario. */
  readonly #injected: object[] = [];
  #now: Nanoseconds = 0;

  constructor(ready: Prepared, digest: Digest | null, isSeedGiven: boolean) {
    this.#isSeedGiven = isSeedGiven;
    this.#prepared = ready;
    this.#digest = digest;
    this.#interventions = [...ready.scenario.interventions];
    // The kernel gets the list itself, which grows during the run.
    this.#kernel = kernelOf(ready, [], { interventions: this.#interventions });
  }

  get now(): Nanoseconds {
    return Math.max(this.#now, this.#kernel.world.time);
  }

  get states(): RunResult<State>['states'] {
    const { worldView } = this.#kernel;
    const all = worldView.nodes.map((node) => [node, worldView.state(node, this.#prepared.name)]);
    return Object.fromEntries(all.filter(([, state]) => state !== undefined));
  }

  get violations(): RunResult<State>['violations'] {
    return this.#kernel.world.violations;
  }

  step(): TapeEvent | null {
    return this.#stepBy(Infinity);
  }

  #stepBy(until: Nanoseconds): TapeEvent | null {
    const kernel = this.#kernel;
    // Step only if an event is due by `until`. Otherwise the kernel would check for quiescence and missed deadlines in
    // the time up to the next event, although the test may still inject a fault within that time.
    const event = kernel.nextTime !== null && kernel.nextTime <= until ? kernel.step() : null;
    if (kernel.halt) throw new InputError(kernel.halt.key, kernel.halt.args);
    if (event) this.#digest?.add(event);
    return event;
  }

  runFor(duration: string): void {
    const length = parseDuration(duration);
    if (length === null || length < 0) {
      throw new InputError('settings.duration', { name: 'runFor', found: shown(duration) });
    }
    const until = this.now + length;
    while (this.#stepBy(until));
    this.#now = until;
  }

  runUntil(isReached: (states: RunResult<State>['states']) => unknown): boolean {
    const until = this.now + this.#prepared.scenario.horizon;
    // Start all nodes first: each starts in an event of its own, and `isReached` expects every node to have a state.
    if (this.#kernel.world.event === 0) this.runFor('0s');
    while (!isReached(this.states)) if (!this.#stepBy(until)) return false;
    return true;
  }

  inject(event: object): void {
    const { world } = this.#kernel;
    const [id, done] = [`injected-${this.#injected.length + 1}`, this.now === world.time ? world.done : 0];
    const written = { ...event, id, at: `${this.now}ns`, done, order: this.#interventions.length };
    const { interventions } = this.#prepared.withEvents([...this.#injected, written]);
    this.#injected.push(written);
    const added = interventions.filter((each) => each.id.split('.')[0] === id);
    const later = this.#interventions.splice(world.intervention);
    this.#interventions.push(...inOrder([...added, ...later]));
    const lastDue = added.findLast(({ at }) => at.time === this.now)!;
    while (this.#interventions.indexOf(lastDue) >= world.intervention) this.step();
  }

  finish(): RunResult<State> {
    const kernel = this.#kernel;
    const { scenario, registry, warnings } = this.#prepared;
    const usual = usualEnd(scenario);
    const end: End = { ...usual, until: usual.until + (this.#injected.length > 0 ? this.now : 0) };
    const run = slices(kernel, end, (event) => this.#digest?.add(event));
    while (!run.next().done);
    return {
      ...summaryOf(scenario, kernel, null, end),
      expectations: finish(findVerdict(kernel, end, this.#isSeedGiven)).expectations,
      digest: this.#digest?.value() ?? '',
      warnings: [...warnings, ...undecidedWarnings(kernel), ...packetWarnings(scenario, registry)],
      states: this.states,
    };
  }
}

export async function start<State>(
  protocol: Runnable<State>,
  { digest = true, ...options }: RunOptions,
): Promise<Simulation<State>> {
  const prepared = await prepareScenario(protocol, options);
  return new SteppedRun(prepared, digest ? new Digest() : null, options.seed !== undefined);
}
