/** The answer to a scenario's question, computed while the user still reads the question. */
import type { Setup } from '../../core/kernel/world.ts';
import type { Pausable } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import type { Runnable } from '../runs/run.ts';
import { answerChange, type Answered } from './answer.ts';
import { startSuggested } from './suggestion.ts';

/** Nobody may ever ask, so longer runs wait for the question. */
const EVENTS_MAX = 100_000;

/** The page gives an action another id. */
const inputsOf = ({ scenario, interventions }: Setup) => [scenario, interventions.map((each) => [each.at, each.do])];

export class PreparedAnswer {
  #begun: { readonly setups: readonly Setup[]; readonly steps: Pausable<Answered> } | null = null;
  #answer: Answered | null = null;

  /** Takes the action at the scenario's opening. For an action at a later time, this only warms up the code. */
  *prepare(run: Runnable): Pausable<void> {
    const { kernels, from } = yield* startSuggested(run, 0);
    const steps = answerChange(kernels, from, run.scenario.suggestion);
    this.#begun = { setups: kernels.map(({ setup }) => setup), steps };
    while (kernels[0].world.event + kernels[1].world.event < EVENTS_MAX && this.#advance()) yield;
  }

  get isDone(): boolean {
    return this.#answer !== null;
  }

  isAbout(...setups: readonly [unchanged: Setup, changed: Setup]): boolean {
    return this.#begun !== null && isSameJson(this.#begun.setups.map(inputsOf), setups.map(inputsOf));
  }

  /** Goes on from where `prepare` has stopped. */
  *finish(): Pausable<Answered> {
    while (this.#advance()) yield;
    return this.#answer!;
  }

  /** @returns whether work is left */
  #advance(): boolean {
    if (this.#answer) return false;
    try {
      this.#answer = this.#begun!.steps.next().value ?? null;
      return this.#answer === null;
    } catch (error) {
      this.#begun = null;
      throw error;
    }
  }
}
