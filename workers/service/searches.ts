/**
 * Searches for violations, by random faults or in every order of events. They do not yield, because they run in a
 * worker of their own.
 */
import { counterexample } from '../analysis/hunt/counterexample.ts';
import { Explorer, type Exploration } from '../analysis/explore/explore.ts';
import { recordWay } from '../analysis/explore/record.ts';
import { huntSeed, type Hunt } from '../analysis/hunt/hunt.ts';
import type { Counterexample, Explored, ExploreRequest, HuntOutcome, HuntRequest, OpenRequest } from './contract.ts';
import { writeLink } from '../io/recordings/share.ts';
import type { Registry } from '../core/model/protocol.ts';
import type { Scenario } from '../core/model/scenario.ts';

type SearchesOptions = {
  readonly registry: Registry;
  readonly builtin: readonly Scenario[];
  /** The scenario that is asked for, with its settings. @throws InputError */
  readonly scenarioOf: (request: OpenRequest) => Scenario;
};

/** Methods throw an InputError where the request is wrong. */
export class Searches {
  readonly #options: SearchesOptions;
  #exploring: { readonly scenario: Scenario; readonly explorer: Explorer; found: Exploration | null } | null = null;

  constructor(options: SearchesOptions) {
    this.#options = options;
  }

  hunt(request: HuntRequest, seeds: readonly number[]): readonly HuntOutcome[] {
    const hunt = this.#huntOf(request);
    return seeds.map((seed) => huntSeed(hunt, seed).outcome);
  }

  async counterexample(request: HuntRequest, seed: number, small: boolean): Promise<Counterexample | null> {
    return this.#linked(counterexample(this.#huntOf(request), seed, small));
  }

  explore(request: ExploreRequest | null, states: number): Explored {
    const { registry, scenarioOf } = this.#options;
    if (request) {
      const { allowance, ...settings } = request;
      const scenario = scenarioOf(settings);
      this.#exploring = { scenario, explorer: new Explorer(scenario, registry, allowance), found: null };
    }
    if (!this.#exploring) throw new Error('nothing is being explored');
    // The page asks for pieces whose size depends on the machine's speed; what it shows at a violation must not.
    const found = this.#exploring.explorer.explore({ states, depth: Infinity, violations: 1 });
    this.#exploring.found = found;
    return {
      states: found.states,
      transitions: found.transitions,
      depth: found.depth,
      complete: found.complete,
      always: found.always,
      eventually: found.eventually,
      first: found.first,
      violations: found.violations.map(({ invariant, depth }) => ({ invariant, depth })),
    };
  }

  async exploredWay(): Promise<Counterexample | null> {
    const [violation] = this.#exploring?.found?.violations ?? [];
    return this.#linked(
      this.#exploring && violation ? recordWay(this.#exploring.scenario, this.#options.registry, violation) : null,
    );
  }

  #huntOf({ faults, ...request }: HuntRequest): Hunt {
    const { registry, scenarioOf } = this.#options;
    return { scenario: scenarioOf(request), registry, faults };
  }

  async #linked(way: Omit<Counterexample, 'link'> | null): Promise<Counterexample | null> {
    return way && { ...way, link: await writeLink(way.recording, this.#options.builtin) };
  }
}
