/** Seeks the smallest change that reaches a scenario's goals, among the remedies against its costliest failures. */
import type { Availability, AvailabilityFix, DesignChange } from '../../../core/contract/availability.ts';
import { parseExpectation } from '../../../core/model/expectation.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { itemsUnder, listGoals } from '../../../core/model/stated-failures.ts';
import { findGoalGroup, judgeGoals, MINUTES_PER_MONTH } from './estimate.ts';
import { inTurns, type AvailabilitySearch } from './search.ts';
import { joinChanges } from './sentences.ts';

/** A design, and the changes that have led to it. */
type Step = { readonly scenario: Scenario; readonly result: Availability; readonly changes: readonly DesignChange[] };
/** A stated failure by its index, or null for the healthy run. */
type Row = number | null;
type Screened = { readonly change: DesignChange; readonly gain: number };

const CHANGES_MAX = 4;
/** A change helps if it saves this share of its row's minutes, and needs no larger one if it leaves that share. */
const TENTH = 0.1;
/** Of the changes that look best against one row, so many are measured in full. */
const CHECKED_MAX = 3;

/** The minutes that stand between one group and its goal. Without a goal it is all clients, and all their minutes. */
class Aim {
  readonly #goal: string;

  constructor(result: Availability, goals: readonly string[]) {
    this.#goal = judgeGoals(result, goals).find(({ met }) => !met)?.text ?? 'availability >= 100%';
  }

  minutesOf(result: Availability, row: Row): number {
    const group = findGoalGroup(result, this.#goal);
    const isEndless = result.gaps.some((gap) =>
      gap.kind === 'outage' ? row === null : gap.kind === 'no-recovery' && gap.failures.includes(row ?? -1),
    );
    if (!group || isEndless) return MINUTES_PER_MONTH;
    if (row === null) return group.healthyBadMinutesPerMonth;
    return group.failures.find(({ index }) => index === row)!.badMinutesPerMonth;
  }

  listRows(result: Availability): Row[] {
    const rows = [null, ...result.groups[0]!.failures.map(({ index }) => index)];
    return rows.sort((a, b) => this.minutesOf(result, b) - this.minutesOf(result, a));
  }

  excessOf(result: Availability): number {
    const minutes = this.listRows(result).reduce<number>((sum, row) => sum + this.minutesOf(result, row), 0);
    return minutes - MINUTES_PER_MONTH * (1 - Number(parseExpectation(this.#goal)!.bound));
  }
}

/** Whether some group is clearly worse off, or the design has stopped recovering. */
function harms(before: Availability, after: Availability): boolean {
  const countEndless = ({ gaps }: Availability) => gaps.filter(({ kind }) => kind !== 'unreached').length;
  const isWorse = after.groups.some(({ group, high }) => {
    const was = before.groups.find((each) => each.group.name === group.name);
    return was !== undefined && high < was.low;
  });
  return isWorse || countEndless(after) > countEndless(before);
}

/** Planning a failure that is rarely reached takes a long run, which a look at another failure does not need. */
function withOneFailure(scenario: Scenario, index: number): Scenario {
  const { document } = scenario.source!;
  return { ...scenario, source: { document: { ...document, failures: [itemsUnder(document, 'failures')[index]!] } } };
}

export class FixSearch {
  readonly #search: AvailabilitySearch;
  readonly #original: Scenario;
  readonly #goals: readonly string[];
  readonly #onTry: (change: DesignChange) => void;

  /** @param onTry called with each change as its trials begin */
  constructor(search: AvailabilitySearch, original: Scenario, onTry: (change: DesignChange) => void) {
    this.#search = search;
    this.#original = original;
    this.#goals = listGoals(original.source?.document);
    this.#onTry = onTry;
  }

  #reaches = (result: Availability): boolean =>
    this.#goals.length > 0 && judgeGoals(result, this.#goals).every(({ met }) => met);

  async #listChanges({ scenario }: Step, row: Row): Promise<DesignChange[]> {
    const { classes } = await this.#search.plan(scenario);
    const failures = row === null ? [null] : classes.flatMap(({ stated, failure }) => (stated === row ? failure : []));
    // The instances of one part have the same remedies.
    const distinct = new Map(failures.map((failure) => [failure?.parts.join() || failure?.target, failure]));
    const lists = [...distinct.values()].map(async (each) =>
      this.#search.runner.listChanges(this.#original, scenario, each),
    );
    return [...new Map((await Promise.all(lists)).flat().map((change) => [change.set.join(), change])).values()];
  }

  /** Tries changes against their row alone, the smallest first, and yields those that help. */
  async *#screen(step: Step, row: Row, aim: Aim): AsyncGenerator<Screened> {
    const { size } = this.#search.runner;
    const only = row === null ? null : 0;
    const options = { only, ...(row !== null && { healthyOf: step.scenario }) };
    const minutesOf = async (scenario: Scenario) =>
      aim.minutesOf(await this.#search.measure(withOneFailure(scenario, row ?? 0), options), only);
    const [before, changes] = await Promise.all([minutesOf(step.scenario), this.#listChanges(step, row)]);
    for (let at = 0; at < changes.length; at += size) {
      const screened: Screened[] = [];
      await inTurns(changes.slice(at, at + size), size, async (change) => {
        this.#onTry(change);
        const gain = before - (await minutesOf(change.scenario));
        return () => screened.push({ change, gain });
      });
      for (const each of screened.filter(({ gain }) => gain > TENTH * before)) {
        yield each;
        if (each.gain >= (1 - TENTH) * before) return;
      }
    }
  }

  /** Measures a changed design in full. @returns null unless it is better */
  async #check(step: Step, { change, gain }: Screened, aim: Aim): Promise<Step | null> {
    this.#onTry(change);
    const result = await this.#search.measure(change.scenario);
    const helps = aim.excessOf(step.result) - aim.excessOf(result) > gain / 2 && !harms(step.result, result);
    return helps ? { scenario: change.scenario, result, changes: [...step.changes, change] } : null;
  }

  /** The first change that reaches the goals, or else the one that gains most against the costliest row that has one. */
  async #improve(step: Step): Promise<Step | null> {
    const aim = new Aim(step.result, this.#goals);
    const excess = aim.excessOf(step.result);
    const rows = aim.listRows(step.result).filter((row) => aim.minutesOf(step.result, row) > (TENTH / 2) * excess);
    const helping: Screened[] = [];
    for (const row of rows) {
      if (helping.length > 0 && aim.minutesOf(step.result, row) < excess) break;
      for await (const screened of this.#screen(step, row, aim)) {
        const checked = screened.gain >= excess ? await this.#check(step, screened, aim) : undefined;
        if (checked && this.#reaches(checked.result)) return checked;
        if (checked !== null) helping.push(screened);
      }
    }
    // A larger change has to do clearly better than a smaller one.
    const worth = ({ gain, change }: Screened): number => gain * (1 - TENTH / 2) ** change.set.length;
    for (const screened of helping.sort((a, b) => worth(b) - worth(a)).slice(0, CHECKED_MAX)) {
      const checked = await this.#check(step, screened, aim);
      if (checked) return checked;
    }
    return null;
  }

  /**
   * Adds one change after another, until the goals are reached or none helps. Without goals it makes one.
   * @returns the sum of the changes first, and then the steps on the way to it; none if the goals are met already
   */
  async find(result: Availability): Promise<AvailabilityFix[]> {
    const fixes: AvailabilityFix[] = [];
    let step: Step | null = { scenario: this.#original, result, changes: [] };
    while (!this.#reaches(step.result) && fixes.length < (this.#goals.length > 0 ? CHANGES_MAX : 1)) {
      step = await this.#improve(step);
      if (!step) break;
      fixes.unshift({ ...joinChanges(step.changes), result: step.result });
    }
    return fixes;
  }
}
