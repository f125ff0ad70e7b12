/** Tries remedies against weak spots. Each changed design meets the failures that `weak-spots --set` would give it. */
import { structuredPatch } from 'diff';
import type {
  Failure,
  FailureTrial,
  Fix,
  Fixes,
  Spot,
  WeakSpotMethod,
  WeakSpotPlan,
} from '../../../core/contract/weak-spots.ts';
import { objectIn } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { getOrInsert } from '../../../core/util/map.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { readSetting } from '../../../io/scenarios/read-setting.ts';
import { declaring, expansionOf } from '../../../io/scenarios/short/source.ts';
import { normalised, writeShort } from '../../../io/scenarios/short/yaml.ts';
import { unlessInvalid } from '../../../io/text/input-error.ts';
import { findEffect } from '../../runs/effect/effect.ts';
import type { Runnable } from '../../runs/run.ts';
import { planWeakSpots } from '../plan.ts';
import { gravityOf } from '../report/ranking.ts';
import { isSameFailure, methodOf, rowOf } from '../report/rows.ts';
import { Sentences } from '../report/sentences.ts';
import {
  countLost,
  failedShareOf,
  shareOf,
  harmOf,
  isWorse,
  lostShareOf,
  sparesGroup,
  TOLERANCE,
} from '../report/shares.ts';
import { measureUsual, type Usual } from '../settled.ts';
import { tryFailure } from '../trial.ts';
import { measureHealthyRun } from './healthy-run.ts';
import { listIdempotent, listRemedies, listRisks, type Design, type Remedy } from './remedies.ts';
import { inEachLanguage, joinClauses, type Clause } from './words.ts';
import { changesInstances } from '../../../core/model/members.ts';

/** A change helps if it leaves at most this share of the harm. */
const HELPS = 0.7;
/** A change that leaves at most this share needs no larger one. */
const SUFFICES = 0.1;
/** Checking a fix takes several times as long as trying it. A team gets a choice, and not one idea in several sizes. */
const FIXES_MAX = { settings: 3, retries: 1, instances: 1, fact: 2, outbox: 1 };
const COSTS = [
  ['note.loses', countLost],
  ['note.repeats', ({ writesRepeated = 0 }: Spot) => writesRepeated],
  ['note.again', ({ handledAgain = 0 }: Spot) => handledAgain],
] as const;

/** One design with one seed. It remembers its trials, which the failures of a part share. */
class Search {
  readonly subject: Runnable;
  readonly plan: WeakSpotPlan;
  readonly #spots = new Map<FailureTrial, Spot>();
  readonly #usual = new Map<Nanoseconds, Usual>();
  readonly #original: Search;

  constructor(subject: Runnable, method: WeakSpotMethod, original?: Search | null) {
    this.subject = subject;
    this.#original = original ?? this;
    this.plan = planWeakSpots(subject, method);
  }

  /**
   * Runs a trial. To save time, a change that is not yet checked borrows the original design's long
   * healthy runs, and an outage that lasted there is watched less long.
   */
  #run(trial: FailureTrial, { recoversAfterMs }: Partial<Spot>): Spot {
    const isLong = trial.duration > this.plan.terms.baseline.forMs * MILLISECOND;
    const owner = isLong && !this.#usual.has(trial.duration) ? this.#original : this;
    const isBrief = owner !== this && recoversAfterMs === null;
    // A gentler update outlasts the original's length, but no repair ends it, and its trial follows it to its last step.
    const isWatchedToItsEnd = trial.updated !== undefined && trial.isReached;
    const usual = owner.measureUsual(trial.duration);
    return tryFailure(
      this.subject,
      this.plan.terms,
      { ...trial, isBrief, ...(isWatchedToItsEnd && { reactsAfterMs: 0 }) },
      // The changed design may use other links.
      { usual: usual && owner !== this ? { ...usual, idleLinks: [] } : usual, skipsAlone: true },
    );
  }

  /** This design's own run without a failure, by which its trials of that length are judged from now on. */
  measureUsual(duration: Nanoseconds): Usual | undefined {
    const trials = this.plan.trials.filter((trial) => trial.duration === duration);
    if (trials[0] && !this.#usual.has(duration)) {
      this.#usual.set(duration, measureUsual(this.subject, this.plan.terms, trials[0]));
      for (const trial of trials) this.#spots.delete(trial);
    }
    return this.#usual.get(duration);
  }

  /** Tries a failure in this design: at the worst similar target if `isAnywhere`, or if its own target is gone. */
  try(failure: Failure, isAnywhere = false): Spot | undefined {
    const similar = this.plan.trials.filter((trial) => isSameFailure(trial.failure, failure));
    const same = similar.filter(({ failure: { target, alike } }) => [target, ...alike].includes(failure.target));
    const trials = same.length === 0 || isAnywhere ? similar : same;
    const spots = trials.map((trial) => getOrInsert(this.#spots, trial, () => this.#run(trial, failure)));
    return spots.sort((a, b) => harmOf(b) - harmOf(a) || Number(b.tested) - Number(a.tested))[0];
  }

  listAtPartOf(spot: Spot): Failure[] {
    return this.plan.trials.map(({ failure }) => failure).filter((failure) => rowOf(failure) === rowOf(spot));
  }

  name(failure: Failure) {
    return inEachLanguage((_text, language) => new Sentences(this.plan.terms.baseline, language).failure(failure));
  }
}

/** Whether a change cuts the harm clearly, ends all loss of work or of messages, or spares one group entirely. */
const helps = (before: Spot, after: Spot, harm = harmOf(after)): boolean =>
  harm <= HELPS * harmOf(before) ||
  (lostShareOf(before) > 0 && lostShareOf(after) === 0) ||
  (Boolean(before.writesUnpublished) && !after.writesUnpublished) ||
  sparesGroup(before, after);

export function listSettings(remedies: readonly Remedy[]): (readonly [name: string, value: string])[] {
  return remedies.flatMap(({ set }) => Object.entries(set).map(([name, value]) => [name, String(value)] as const));
}

const listNames = (remedies: readonly Remedy[]): string[] => remedies.flatMap(({ set }) => Object.keys(set));

const changesFact = (remedies: readonly Remedy[]): boolean => remedies.some(({ isFact }) => isFact);

function categoryOf(remedies: readonly Remedy[]): keyof typeof FIXES_MAX {
  if (changesFact(remedies)) return 'fact';
  if (remedies.every(({ title }) => title.key === 'fix.outbox')) return 'outbox';
  if (remedies.every(({ limitsRetries }) => limitsRetries)) return 'retries';
  return remedies.some(({ adds }) => adds) ? 'instances' : 'settings';
}

/** How many times as often the failure occurs after a change: twice the instances fail twice as often. */
const frequencyOf = (remedies: readonly Remedy[], { parts }: Spot): number =>
  Math.max(1, ...remedies.map(({ adds }) => (adds && parts.includes(adds.part) ? adds.factor : 1)));

/** Whether a changed design's trial counts: it was conclusive, or else leaves no more open than the trial `before`. */
const isTestedAsWell = ({ tested, saturated, reactsAfterMs = 0, findings }: Spot, before: Spot): boolean =>
  Boolean(tested || saturated) ||
  (reactsAfterMs <= (before.reactsAfterMs ?? 0) && findings.every(({ kind }) => kind !== 'not-tested'));

/** Whether a change sets all that a smaller one sets, to whatever values. */
function includes(larger: readonly Remedy[], smaller: readonly Remedy[]): boolean {
  return listNames(smaller).every((name) => listNames(larger).includes(name));
}

const isLarger = (change: readonly Remedy[], other: readonly Remedy[]): boolean =>
  includes(change, other) || (change.length > other.length + 1 && !changesFact(other));

function withRemedies({ scenario, registry }: Runnable, remedies: readonly Remedy[], seed: number): Scenario {
  const settings = listSettings(remedies);
  const declared = declaring(scenario, listNames(remedies), registry);
  const set = Object.fromEntries(settings.map(([name, value]) => [name, readSetting(declared, name, value)]));
  // The trials leave out an instance that joins later, and a remedy may need its name.
  const interventions = scenario.interventions.filter(
    (each) => each.at.time === 0 || !changesInstances(each.do, scenario),
  );
  return applySettings({ ...scenario, interventions }, { seed, set }, registry);
}

/** Whether a change adds harm, begins to lose work, or fails more work without ending a loss or a lasting outage. */
function makesWorse(before: Spot, after: Spot): boolean {
  const failsMore = isWorse(shareOf(before), shareOf(after)) && gravityOf(after) >= gravityOf(before);
  const beginsToLose = lostShareOf(before) === 0 && lostShareOf(after) > 0;
  return failsMore || beginsToLose || isWorse(harmOf(before), harmOf(after));
}

/** Whether a growing queue remains, or is only put off until after the trial. False where the failure lost work. */
function staysOverloaded(remedies: readonly Remedy[], before: Spot, after: Spot | undefined): boolean {
  if (!after || before.growingQueue === null || lostShareOf(before) > 0) return false;
  const { part, factor = 1 } = before.cause?.overload ?? {};
  if (after.saturated && remedies.every(({ adds }) => adds && adds.part === part && adds.factor < factor)) return true;
  return after.growingQueue === before.growingQueue && after.failedShare > 0 && !sparesGroup(before, after);
}

/** Whether a change does harm without any failure. A delay that is small beside the deadline is tolerated. */
function harmsHealthyRun(original: Search, changed: Search, forMs = 0): boolean {
  const termsOf = (search: Search) => ({ ...search.plan.terms, ...search.measureUsual(forMs * MILLISECOND) });
  const before = termsOf(original);
  const after = termsOf(changed);
  const { findings } = findEffect(before.work, after.work);
  const isMissed = after.baseline.missed.some((each) => !before.baseline.missed.includes(each));
  return (
    isMissed ||
    after.writesRepeated > 2 * before.writesRepeated ||
    failedShareOf(findings) > 0 ||
    findings.some(({ kind, size, lateAfterMs }) => size > (kind === 'slower' ? TOLERANCE * lateAfterMs : 0))
  );
}

export function nameRemedies(remedies: readonly Remedy[]): Fix['title'] {
  return inEachLanguage((text) => {
    const joined = remedies.map(({ title: { key, slots } }) => text(key, slots)).join(text('join.fixes'));
    return joined[0]!.toUpperCase() + joined.slice(1);
  });
}

/** The remedies' own notes and some further ones, each once. */
export function describeNotes(remedies: readonly Remedy[], further: readonly Clause[]): Fix['note'] {
  const notes = [...remedies.flatMap(({ note }) => note ?? []), ...further];
  return joinClauses([...new Map(notes.map((each) => [joinClauses([[each]]).en, [each]])).values()]);
}

function describeFix(remedies: readonly Remedy[], before: Spot, after: Spot): Omit<Fix, 'note'> {
  const title = nameRemedies(remedies);
  return {
    text: title.en,
    title,
    set: listSettings(remedies).map((setting) => setting.join('=')),
    failedShare: after.failedShare,
    findings: after.findings,
    writesRepeated: after.writesRepeated ?? 0,
    ...(after.writesUnpublished && { writesUnpublished: after.writesUnpublished }),
    recoversAfterMs: after.recoversAfterMs,
    lostShares: [lostShareOf(before), lostShareOf(after)],
  };
}

export function describeEdit(before: Scenario, after: Scenario) {
  const design = writeShort(after.source!);
  const linesOf = (text: string): string => `${normalised(text).trimEnd()}\n`;
  const options = { context: 0, ignoreWhitespace: true };
  const { hunks } = structuredPatch('', '', linesOf(writeShort(before.source!)), linesOf(design), '', '', options);
  const diff = hunks.flatMap(({ oldStart, lines }) => [`@@ line ${oldStart}`, ...lines]);
  return { design, diff };
}

type Tried = {
  readonly remedies: readonly Remedy[];
  readonly after: Spot;
  readonly harm: number;
  readonly changed: Scenario;
};

/** Adds further remedies to the best change that has only moved the trouble, as when retries overload another part. */
function listFollowUps(design: Design, { cause }: Spot, tried: readonly Tried[]): Remedy[][] {
  const hasMoved = ({ after: { cause: now } }: Tried): boolean =>
    now !== null && (now.overload?.part !== cause?.overload?.part || now.path.at(-1) !== cause?.path.at(-1));
  const [best] = tried.filter(hasMoved).sort((a, b) => a.after.failedShare - b.after.failedShare || a.harm - b.harm);
  if (!best) return [];
  return listRemedies(design, best.after)
    .filter((next) => next.length <= 2)
    .map((next) => [...best.remedies.filter((remedy) => !includes(next, [remedy])), ...next]);
}

export class FixFinder {
  readonly #subject: Runnable;
  #method: WeakSpotMethod;
  readonly #searches = new Map<string, Search | null>();

  constructor(subject: Runnable, method: WeakSpotMethod) {
    this.#subject = subject;
    this.#method = method;
  }

  /** @returns null where the changed design is refused */
  change(remedies: readonly Remedy[]): Scenario | null {
    return unlessInvalid(() => withRemedies(this.#subject, remedies, this.#subject.scenario.seed));
  }

  /** @returns null where the changed design is refused, as when the file's events name an instance that is renamed */
  search(remedies: readonly Remedy[], seed: number): Search | null {
    const key = JSON.stringify([listSettings(remedies), seed]);
    const plan = (): Search => {
      const scenario = withRemedies(this.#subject, remedies, seed);
      const search = new Search({ ...this.#subject, scenario }, this.#method, remedies[0] && this.search([], seed));
      // The design as it is comes first, and chooses the failures' lengths for all.
      if (this.#searches.size === 0) this.#method = methodOf(this.#method, [search.plan]);
      return search;
    };
    return getOrInsert(this.#searches, key, () => unlessInvalid(plan));
  }

  /** Whether no similar target harms the original more. If so, a changed design is tried at its own worst target. */
  #isWorst = (spot: Spot): boolean => !isWorse(harmOf(spot), harmOf(this.search([], spot.seed)!.try(spot, true)!));

  /** Why a change that helps is not offered; null if it passes all checks. */
  findObjection(remedies: readonly Remedy[], spot: Spot): Fix['note'] | null {
    const before = this.search([], spot.seed)!;
    const after = this.search(remedies, spot.seed)!;
    const repeats = (after.try(spot)?.writesRepeated ?? 0) > (spot.writesRepeated ?? 0);
    if (repeats) return joinClauses([[{ key: 'objection.repeats' }]]);
    if (staysOverloaded(remedies, spot, after.try(spot))) return joinClauses([[{ key: 'objection.overload' }]]);
    if (harmsHealthyRun(before, after, spot.forMs)) return joinClauses([[{ key: 'objection.healthy' }]]);
    const nextSeedBefore = this.search([], spot.seed + 1);
    const nextSeedAfter = this.search(remedies, spot.seed + 1);
    const [was, is] = [nextSeedBefore, nextSeedAfter].map((search) => search?.try(spot, this.#isWorst(spot)));
    // With another seed, a failure may find no request between its write and its publish.
    const isMoot = categoryOf(remedies) === 'outbox' && !is?.writesUnpublished;
    const holds = nextSeedBefore && nextSeedAfter && was && is && (isMoot || helps(was, is)) && !makesWorse(was, is);
    if (!holds || harmsHealthyRun(nextSeedBefore, nextSeedAfter)) return joinClauses([[{ key: 'objection.seed' }]]);
    // An instance on standby in one design may serve in another.
    const isHarmed = (failure: Failure, now: Spot | undefined) =>
      !now || (isWorse(0, harmOf(now)) && isWorse(harmOf(before.try(failure, true)!), harmOf(now)));
    const harmed = before.listAtPartOf(spot).find((failure) => isHarmed(failure, after.try(failure, true)));
    return harmed ? joinClauses([[{ key: 'objection.other', failure: before.name(harmed) }]]) : null;
  }

  /** Notes on the work that a change newly loses or repeats in any failure of the spot's part. */
  #listCosts(remedies: readonly Remedy[], spot: Spot): Clause[] {
    const before = this.search([], spot.seed)!;
    const after = this.search(remedies, spot.seed)!;
    const spots = before.listAtPartOf(spot).flatMap((failure) => after.try(failure, true) ?? []);
    return COSTS.flatMap(([key, countOf]) => {
      const costly = spots.filter(countOf).sort((a, b) => countOf(b) - countOf(a));
      const worst = costly.find((each) => isWorse(countOf(before.try(each, true)!), countOf(each)));
      return worst ? { key, failure: after.name(worst), slots: { count: countOf(worst) } } : [];
    });
  }

  #try(remedies: readonly Remedy[], spot: Spot): Tried | null {
    const search = this.search(remedies, spot.seed);
    const same = search?.try(spot);
    const after = same && search?.try(spot, helps(spot, same) && this.#isWorst(spot));
    return search && after && isTestedAsWell(after, spot)
      ? { remedies, after, harm: frequencyOf(remedies, spot) * harmOf(after), changed: search.subject.scenario }
      : null;
  }

  /** Tries changes against the failure alone, but none that is larger than one that suffices. */
  #tryEach(design: Design, candidates: readonly Remedy[][], spot: Spot, suffices: (tried: Tried) => boolean): Tried[] {
    const tried: Tried[] = [];
    for (const remedies of candidates) {
      if (tried.some((each) => isLarger(remedies, each.remedies) && suffices(each))) continue;
      const asListed = this.#try(remedies, spot);
      const repeatsMore = (asListed?.after.writesRepeated ?? 0) > (spot.writesRepeated ?? 0);
      const idempotent = repeatsMore
        ? this.#try([...remedies, ...listIdempotent(design, asListed!.after)], spot)
        : null;
      tried.push(...[asListed, idempotent].filter((each) => each !== null));
    }
    return tried;
  }

  /** The best first, but a change of a stated fact last. A larger change has to do clearly better than a smaller one. */
  #rank(design: Design, spot: Spot): Tried[] {
    const suffices = ({ remedies, harm, after }: Tried): boolean =>
      harm <= SUFFICES * harmOf(spot) &&
      after.failedShare <= SUFFICES * spot.failedShare &&
      !this.findObjection(remedies, spot);
    const tried = this.#tryEach(design, listRemedies(design, spot), spot, suffices);
    const own = tried.filter(({ remedies }) => !changesFact(remedies));
    if (!own.some(suffices)) tried.push(...this.#tryEach(design, listFollowUps(design, spot, own), spot, suffices));
    const sizeOf = (remedies: readonly Remedy[]) => remedies.reduce((sum, { adds }) => sum + (adds?.factor ?? 1), 0);
    const costOf = ({ remedies, harm }: Tried): number => harm + sizeOf(remedies) * TOLERANCE * shareOf(spot);
    const distinct = new Map(tried.map((each) => [listSettings(each.remedies).map(String).sort().join(), each]));
    // Where a change only spares a group, an addition has to help against the remaining harm.
    const sparing = tried.filter(({ after, harm }) => harm > HELPS * harmOf(spot) && sparesGroup(spot, after));
    const isPadded = ({ remedies, harm }: Tried): boolean =>
      sparing.some(
        (part) =>
          remedies.length > part.remedies.length && includes(remedies, part.remedies) && harm > HELPS * part.harm,
      );
    return [...distinct.values()]
      .filter((each) => !isPadded(each))
      .sort((a, b) => Number(changesFact(a.remedies)) - Number(changesFact(b.remedies)) || costOf(a) - costOf(b));
  }

  find(design: Design, spot: Spot): Fixes {
    const fixes: Fixes['fixes'][number][] = [];
    const rejected: Fixes['rejected'][number][] = [];
    const offered: (readonly Remedy[])[] = [];
    for (const { remedies, after, harm, changed } of this.#rank(design, spot)) {
      const fix = describeFix(remedies, spot, after);
      if (!helps(spot, after, harm) || makesWorse(spot, after)) {
        const verdict = makesWorse(spot, after) ? 'worse' : 'no-help';
        rejected.unshift({ ...fix, note: joinClauses([]), verdict });
        continue;
      }
      const alike = offered.filter((better) => categoryOf(better) === categoryOf(remedies));
      const isVariant = alike.some((better) => includes(better, remedies) || better[0] === remedies[0]);
      const isRedundant = isVariant || offered.some((better) => includes(remedies, better));
      if (isRedundant || alike.length === FIXES_MAX[categoryOf(remedies)]) continue;
      const objection = this.findObjection(remedies, spot);
      const measured = (!objection && this.#try(remedies, spot)?.after) || after;
      const checked = describeFix(remedies, spot, measured);
      if (objection || !helps(spot, measured)) {
        rejected.unshift({ ...checked, note: objection ?? joinClauses([]), verdict: objection ? 'harms' : 'no-help' });
      } else {
        offered.push(remedies);
        const risks = listRisks(design, expansionOf(changed, this.#subject.registry)!.parts, remedies);
        const note = describeNotes(remedies, [...risks, ...this.#listCosts(remedies, spot)]);
        fixes.push({ ...checked, note, ...describeEdit(this.#subject.scenario, changed) });
      }
    }
    return { fixes, rejected };
  }
}

/** What remedies need to know of a design, for each of its spots. */
export function describeDesign({ subject, plan }: Search): (spot: Pick<Spot, 'findings'>) => Design {
  const { scenario, registry } = subject;
  const { parts } = expansionOf(scenario, registry)!;
  const healthy = measureHealthyRun(subject, plan);
  const written = objectIn(scenario.source!.document['parts']);
  const regions = plan.trials.flatMap(({ failure }) => (failure.kind === 'region' ? failure.target : []));
  return ({ findings }) => {
    const lateAfter = Math.round(findings[0]?.lateAfterMs ?? Infinity) * MILLISECOND;
    return { parts, written, healthy, regions, lateAfter };
  };
}

/**
 * @param subject with all protocols, because a remedy may need another
 * @returns the fixes for each spot; none are tried unless the scenario is a system in the short form
 */
export function findFixes(subject: Runnable, method: WeakSpotMethod, spots: readonly Spot[]): Fixes[] {
  const { scenario, registry } = subject;
  const parts = expansionOf(scenario, registry)?.parts ?? [];
  const finder = new FixFinder(subject, method);
  const first = parts.length > 0 && spots[0] && finder.search([], spots[0].seed);
  if (!first) return spots.map(() => ({ fixes: [], rejected: [] }));
  const designAt = describeDesign(first);
  return spots.map((spot) => finder.find(designAt(spot), spot));
}
