/**
 * Searches for violations, by random faults or in every order of events. They do not yield, because they run in a
 * worker of their own.
 */
import { isOfRealProcesses } from '../core/kernel/protocols.ts';
import { InputError } from '../io/text/input-error.ts';
import { counterexample } from '../analysis/hunt/counterexample.ts';
import { Explorer, type Exploration } from '../analysis/explore/explore.ts';
import { recordWay } from '../analysis/explore/record.ts';
import { huntSeed, type Hunt } from '../analysis/hunt/hunt.ts';
import { describeStory } from '../analysis/hunt/story.ts';
import type { Counterexample, Explored, ExploreRequest, HuntOutcome, HuntRequest } from './contract.ts';
import { writeLink } from '../io/recordings/share.ts';
import type { Catalog } from '../protocols/catalog.ts';
import { requestedScenario } from './requested-scenario.ts';
import type { Runnable } from '../analysis/runs/run.ts';

/**
 * The simulation budget per seed for a bug search by random faults, in thousands of events. It is lower than on the
 * command line, because the page runs a user's code in the slower sandbox.
 */
const EFFORT = 3;

/** Runs hunts and explorations. The methods throw an `InputError` for an invalid request. */
export class Searches {
  readonly #catalog: Catalog;
  #exploring: (Runnable & { readonly explorer: Explorer; found: Exploration | null }) | null = null;

  constructor(catalog: Catalog) {
    this.#catalog = catalog;
  }

  async hunt(request: HuntRequest, seeds: readonly number[]): Promise<readonly HuntOutcome[]> {
    const hunt = await this.#huntOf(request);
    return seeds.map((seed) => huntSeed(hunt, seed).outcome);
  }

  async counterexample(request: HuntRequest, seed: number, small: boolean): Promise<Counterexample | null> {
    const hunt = await this.#huntOf(request);
    const found = counterexample(hunt, seed, small);
    if (!found || !small) return this.#linked(found);
    const describe = (language: 'en' | 'zh') => describeStory(found.recording, hunt.registry, language);
    return this.#linked({ ...found, story: { en: describe('en'), zh: describe('zh') } });
  }

  async explore(request: ExploreRequest | null, states: number): Promise<Explored> {
    if (request) {
      const { allowance, ...settings } = request;
      const { scenario, registry } = await requestedScenario(settings, this.#catalog);
      this.#exploring = { scenario, registry, explorer: new Explorer(scenario, registry, allowance), found: null };
    }
    if (!this.#exploring) throw new Error('nothing is being explored');
    // Stop at the first violation. Otherwise the result would depend on the batch size, which varies with machine
    // speed.
    const found = this.#exploring.explorer.explore({ states, depth: Infinity, violations: 1 });
    this.#exploring.found = found;
    return {
      states: found.states,
      transitions: found.transitions,
      depth: found.depth,
      complete: found.complete,
      gaps: found.gaps,
      sometimes: found.sometimes,
      always: found.always,
      // `eventually` checks are judged only in final states, so report none if the search reached no final state.
      eventually: found.ends > 0 ? found.eventually : [],
      first: found.first,
      violations: found.violations.map(({ invariant, depth, args }) => ({ invariant, depth, args })),
    };
  }

  async exploredWay(): Promise<Counterexample | null> {
    const [violation] = this.#exploring?.found?.violations ?? [];
    return this.#linked(
      this.#exploring && violation ? recordWay(this.#exploring.scenario, this.#exploring.registry, violation) : null,
    );
  }

  async #huntOf({ faults, ...request }: HuntRequest): Promise<Hunt> {
    const requested = await requestedScenario(request, this.#catalog);
    if (isOfRealProcesses(requested.scenario, requested.registry)) throw new InputError('node.recorded');
    return { ...requested, faults, effort: EFFORT };
  }

  async #linked(way: Omit<Counterexample, 'link'> | null): Promise<Counterexample | null> {
    return way && { ...way, link: await writeLink(way.recording, this.#catalog) };
  }
}
