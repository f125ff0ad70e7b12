/** Says why a change does harm: the timers that its outage waits for, or else what a harmed unit meets. */
import type { Followed, HarmCause } from '../../core/contract/follow.ts';
import { listHit } from '../../core/model/intervention.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { RunDifference } from '../../core/model/presentation/answer.ts';
import type { FamilySteps } from '../../core/model/presentation/key-steps.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { isNamed, isRepair } from '../../core/model/work/account.ts';
import { DEADLINE_MIN } from '../../core/model/work/judge.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { follow } from '../follow/follow.ts';
import { delayOf, type Fate, type Fates } from '../follow/units.ts';
import { findRecovery, outagesSince } from '../../core/model/work/recovery.ts';
import { tellTimers } from '../follow/timers.ts';
import { isNotable } from '../runs/effect/effect.ts';
import { introduceExample } from '../runs/effect/words.ts';

const nameOf = ({ account, key }: Fate): string => `${account} ${key}`;

/** A failure is worse than any wait. */
const harmOf = (fate: Fate): number => (fate.how === 'failed' ? Infinity : delayOf(fate));

/** Each example that is tried costs a replay. */
const EXAMPLES_MAX = 4;

const fromMiddle = (fates: readonly Fate[]): Fate[] => fates.slice(fates.length >> 1).slice(0, EXAMPLES_MAX);

/** Of the units that the change harms most, a few in the middle of the run. */
function findHarmed(usual: readonly Fate[], changed: readonly Fate[], from: Nanoseconds): Fate[] {
  const before = new Map(usual.map((fate) => [nameOf(fate), harmOf(fate)]));
  const mean = usual.reduce((sum, fate) => sum + delayOf(fate) / usual.length, 0);
  const usualOf = (fate: Fate): number => before.get(nameOf(fate)) ?? mean;
  const harmed = changed
    .filter((fate) => isNotable(harmOf(fate), usualOf(fate)))
    .map((fate) => ({ fate, harm: Math.min(DEADLINE_MIN, harmOf(fate) - usualOf(fate)) }))
    .filter(({ harm }) => harm > 0);
  const worst = harmed.reduce((most, { harm }) => Math.max(most, harm), 0);
  const gravest = harmed.flatMap(({ fate, harm }) => (harm > worst / 2 ? fate : [])).sort((a, b) => a.since - b.since);
  // A unit that began before the change may tell of an earlier fault.
  const later = gravest.filter(({ since }) => since >= from);
  return fromMiddle(later.length > 0 ? later : gravest);
}

/**
 * A bad unit that began in the latter half of the work: the earlier ones may only have awaited a repair's effect.
 * Without new work, one that the change has not helped. After a recovery, none.
 */
function findRemaining(changed: readonly Fate[], from: Nanoseconds, { harm, sentences }: RunDifference): Fate[] {
  if (sentences.some(({ key }) => key.startsWith('answer.outage.ends'))) return [];
  const begun = changed.filter(({ since }) => since >= from).sort((a, b) => a.since - b.since);
  const unhelped = changed.filter(
    ({ how, time }) => time > from && (how === 'waiting' || (how === 'failed' && harm === 'remains')),
  );
  const last = begun.length > 0 ? begun.slice(begun.length >> 1) : unhelped;
  const failed = listFailed(last);
  const late = last.filter(({ how, isLate }) => how !== 'failed' && isLate);
  const counted = changed.filter(({ how, time, isLate }) => time > from && (how === 'failed' || isLate));
  const mostAreLate = 2 * listFailed(counted).length < counted.length;
  return fromMiddle(failed.length === 0 || (mostAreLate && late.length > 0) ? late : failed).slice(0, 1);
}

/** The units of the group that the answer counts. Those that no broker has routed belong to every group. */
function listOfGroup(fates: Fates, { harmed, until }: RunDifference): Fate[] {
  const { folds, world } = fates.kernel;
  const units = folds.accounts(world).map(({ account }, at) => (at === 0 ? folds.subject.unit : account.headline.unit));
  const endpoint = harmed?.kind === 'endpoint' ? harmed.name : undefined;
  const alike = fates.list(until, endpoint).filter(({ account }) => !harmed || units[account] === harmed.unit);
  const hasOwn = alike.some(({ group }) => group === harmed?.name);
  return alike.filter(({ group }) => !hasOwn || group === harmed?.name || !isNamed(group));
}

const listFailed = (fates: readonly Fate[]): Fate[] => fates.filter(({ how }) => how === 'failed');

/** The units that fail or wait because of the change, as the answer says. */
function findAffected(before: readonly Fate[], now: readonly Fate[], { harm, from, sentences }: RunDifference): Fate[] {
  const tellsLongest = sentences.some(({ key }) => key === 'answer.work.longest');
  if (tellsLongest) return now.toSorted((a, b) => delayOf(b) - delayOf(a)).slice(0, 1);
  // A unit that is on time when the run ends is only under way, and has no fate to tell.
  const judged = now.filter(({ how, isLate }) => how !== 'waiting' || isLate);
  // A unit may have another name in each run, but has the same start.
  const harmedAnyway = new Set(before.flatMap(({ since, how, isLate }) => (how !== 'done' || isLate ? since : [])));
  // A unit that began before the change, and is not done in time without it either, would tell of an earlier fault.
  const own = judged.filter(({ since }) => since >= from || !harmedAnyway.has(since));
  const alike = own.filter(({ how }) => (how === 'failed') === (harm === 'fails'));
  // Beside units that miss their deadline only with the change, one that is just slower may be so by chance.
  const late = alike.filter(({ since, isLate }) => isLate && !harmedAnyway.has(since));
  const units = findHarmed(before, harm === 'waits' ? late : alike, from);
  return units.length > 0 ? units : findHarmed(before, alike, from);
}

/** Units with the fate that the answer tells of, and their part in that answer. */
function findExamples([usual, changed]: readonly [Fates, Fates], answer: RunDifference) {
  const { harm, from, until } = answer;
  const before = listOfGroup(usual, answer);
  const now = listOfGroup(changed, answer);
  if (harm === 'fails' || harm === 'waits') {
    return { units: findAffected(before, now, answer), role: 'harmed' } as const;
  }
  // A unit from before the last repair does not show what still goes wrong.
  const repairs = changed.kernel.setup.interventions.filter((each) => isRepair(each.do) && each.at.time <= until);
  const units = harm ? findRemaining(now, Math.max(from, repairs.at(-1)?.at.time ?? 0), answer) : [];
  if (units.length === 0 && harm === 'improves') {
    // The same unit may have another name in each run, so only the counts show that a failure is spared.
    const failsLess = listFailed(now).length < listFailed(before).length;
    // What a unit has met before the change, it has met in both runs.
    const alike = before.filter(({ how, since }) => since >= from && (how === 'failed') === failsLess);
    return { units: findHarmed(now, alike, from), role: 'spared' } as const;
  }
  return { units, role: 'remaining' } as const;
}

/** The nodes and links that a change acts on. An edit, or a setting of all nodes, has none. */
function findTargets({ setup: before }: Tape, { setup: after }: Tape): readonly string[] | undefined {
  const added = after.interventions.filter(({ id }) => before.interventions.every((each) => each.id !== id));
  const targets = added.flatMap((each) => listHit(each.do));
  return targets.length > 0 ? targets : undefined;
}

function meetsTarget(followed: Followed, targets: readonly string[]): boolean {
  const { nodes = [], links = [] } = followed.steps.at(-1) ?? {};
  return [...nodes, ...links].some((id) => targets.includes(id));
}

/** Follows the examples in turn, until one meets the change. It may also drive work into an earlier fault. */
function* followExample(
  [unchanged, tape]: readonly [Tape, Tape],
  { units, role }: ReturnType<typeof findExamples>,
  { from, until }: RunDifference,
  wording: FamilySteps,
): Pausable<Followed | null> {
  const targets = findTargets(unchanged, tape);
  // A wait for a fault that both runs have is no harm of the change.
  const suspects = { harmed: targets ?? [], spared: targets, remaining: undefined }[role];
  const earlier = unchanged.setup.interventions.filter(({ at }) => at.time <= from);
  // The timers that the run without the change waits for would read as those of the run with it.
  const [source, words] = role === 'spared' ? [unchanged, { ...wording, timers: {} }] : [tape, wording];
  const tried: Followed[] = [];
  for (const unit of units) {
    const query = { unit, hasActed: false, suspects };
    const followed = yield* follow(source, query, words, until, unchanged.setup.interventions);
    if (!followed || !targets || earlier.length === 0) return followed;
    if (followed.reasons.length > 0 && meetsTarget(followed, targets)) return followed;
    tried.push(followed);
  }
  return tried.find(({ reasons }) => reasons.length > 0) ?? tried[0] ?? null;
}

/** A failed check, and a result that names what is missing, are causes themselves. */
const IS_CAUSE = /^answer\.(check\.fails|(?!work)\w+\.(none|down|paused|apart|duel|unlearnt|waiting))$/;

/** Whether the answer's sentences name the cause already. Another route counts as the cause of another delay. */
function tellsCause(sentences: RunDifference['sentences']): boolean {
  const keys = sentences.map(({ key }) => key);
  const isRerouted = keys.includes('answer.route.via') && !keys.includes('answer.route.kept');
  return IS_CAUSE.test(keys[0] ?? '') || (isRerouted && keys.at(-1) === 'answer.work.delay');
}

/** The period of the first outage that only the changed run has, or has for notably longer; null unless it recovers. */
function findOutage(usual: Kernel, changed: Kernel, { from, until }: RunDifference) {
  const reportOf = (kernel: Kernel) => kernel.folds.report(kernel.world, kernel.readingTime())!;
  const ends = outagesSince(reportOf(usual), from).map(({ to }) => to ?? Infinity);
  const outage = outagesSince(reportOf(changed), from).find(({ from: start, to }) =>
    ends.every((end) => isNotable(end - start, (to ?? Infinity) - start)),
  );
  const recovers = findRecovery(reportOf(changed), from).at < Infinity;
  const to = outage?.to ?? Infinity;
  if (!recovers || !outage || to > until) return null;
  return { from: Math.max(from, outage.from, ...ends.filter((end) => end < to)), to };
}

/** The sentences that explain an answer's harm, and a unit that shows it. Each pair has the unchanged run first. */
export function* findCause(
  [unchanged, tape]: readonly [Tape, Tape],
  fates: readonly [Fates, Fates],
  answer: RunDifference,
  wording: FamilySteps,
): Pausable<HarmCause> {
  const { sentences } = answer;
  const examples = findExamples(fates, answer);
  const { role } = examples;
  const source = role === 'spared' ? unchanged : tape;
  const followed = yield* followExample([unchanged, tape], examples, answer, wording);
  const example = source === tape && followed?.steps.length ? followed.unit : undefined;
  // The harm that both runs have is not that result's doing.
  if (answer.harm !== 'remains' && tellsCause(sentences)) return { example };
  const tellsOutage = sentences.some(({ key }) => key.startsWith('answer.outage'));
  const outage = tellsOutage && findOutage(fates[0].kernel, fates[1].kernel, answer);
  const timers = outage && (yield* tellTimers(tape, outage, wording));
  if (timers) return { example, cause: [timers] };
  if (!followed?.reasons.length) return {};
  const { account } = source.head.folds.accounts(source.head.world)[followed.unit.account]!;
  const told = [introduceExample(account.headline.unit, role, followed.unit.since), ...followed.reasons];
  return role === 'harmed' ? { example, cause: told } : { example, afterword: told };
}
