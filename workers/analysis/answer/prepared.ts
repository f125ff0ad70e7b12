/** The answer to a scenario's question, computed while the user still reads the question. */
import type { BranchEdit } from '../../core/contract/types.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { kernelBefore } from '../../core/tape/replay.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { BEGINNING } from '../runs/run.ts';
import { answerChange, type Answered } from './answer.ts';
import { countsFromAction, listEdits, suggestedRun } from './suggestion.ts';

/** Nobody may ever ask, so longer runs wait for the question. */
const EVENTS_MAX = 100_000;

/** After other actions, the suggested one gets another id. */
const inputsOf = ({ scenario, interventions }: Setup) => [scenario, interventions.map((each) => [each.at, each.do])];

export class PreparedAnswer {
  #begun: { readonly setups: readonly Setup[]; readonly steps: Pausable<Answered> } | null = null;
  #answer: Answered | null = null;

  /** Takes the action at the scenario's opening. For an action at a later time, this only warms up the code. */
  *prepare(unchanged: Tape, startTape: (scenario: Scenario, edits: readonly BranchEdit[]) => Tape): Pausable<void> {
    const { suggestion = {} } = unchanged.setup.scenario;
    const suggested = yield* suggestedRun(unchanged.setup, suggestion, 0);
    const from = countsFromAction(suggestion) ? suggested.at : BEGINNING;
    const without = yield* kernelBefore(unchanged, from.time);
    const changed = startTape(suggested.scenario, listEdits(suggested, suggestion));
    const kernels = [without, changed.readFrom((yield* kernelBefore(changed, from.time)).world)] as const;
    const steps = answerChange(kernels, from, suggestion);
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
