/** Finds key steps for any run, by comparing it with the run without its actions, or with the run beside it. */
import type { KeyStep } from '../../core/contract/key-steps.ts';
import type { Setup } from '../../core/kernel/world.ts';
import { hasOngoingWork } from '../../core/model/headline.ts';
import { wholeTopology } from '../../core/model/members.ts';
import { KEY_STEPS_MAX, type FamilySteps, type StepWording } from '../../core/model/presentation/key-steps.ts';
import { SECOND } from '../../core/model/time.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { findUnmetNeed } from '../runs/changed-settings.ts';
import type { Period } from '../runs/recorder.ts';
import { chooseBest, listCandidates, withoutRoutine, withRepetition, type Candidate } from './candidates.ts';
import { narrowToMembers, type ChangedMembers } from './changed-members.ts';
import { isLostAt, isLostToFault, namesAny } from './happenings.ts';
import { happensAnyway, hasEqual, occursIn } from './news.ts';
import { keepOnly, readWithAndWithout, type Action, type ComparedRun } from './reading.ts';
import { asEarlierAction, asScripted, asUsual, changesNothing, isIgnored, usuallyAt } from './sentences.ts';
import { makeSteps, type Chosen } from './step.ts';
import { fillIn, valuesIn, type Worded } from './wording.ts';

/** A list with fewer steps is filled with ordinary events. */
const STEPS_FEW = 5;
/** A step has one picture, so what it lists reads as happening together. */
const STEP_LENGTH_MAX = SECOND;

/** The family's words, and what the user has changed besides an action. */
export type StepsContext = {
  readonly wording: FamilySteps;
  /** Given if the last action changed a system's instances, or began the run again with other members. */
  readonly members?: ChangedMembers | undefined;
  /** The user's only action is a change of settings, which has opened this run. */
  readonly hasNewSettings?: boolean;
};

type RankedRun = ComparedRun & { readonly candidates: readonly Candidate[] };

const isOwnAction = ({ source, event }: Worded, { without }: Action): boolean =>
  source === 'action' && !without.some(({ id }) => id === event.by);

/** Of two runs, the action may be in only one. The other then has no effects to tell. */
const isLeftAlone = ({ action, setup }: ComparedRun): boolean =>
  action !== undefined && !action.unedited && isSameJson(action.without, setup.interventions);

/** The nodes that earlier actions have crashed or frozen for good. */
function listFailedBefore({ at, without }: Action): unknown[] {
  const last = new Map(without.flatMap((each) => ('node' in each.do ? [[each.do.node, each] as const] : [])));
  const lasting = [...last].filter(([, each]) => each.at.time <= at.time && ['crash', 'pause'].includes(each.do.kind));
  return lasting.map(([node]) => node);
}

/** Drops what would read as an effect of the action: old news, and what the faults of other actions do. */
function withoutOldNews(compared: ComparedRun, action: Action, { findOldNews = [] }: FamilySteps): ComparedRun {
  const { run, without } = compared;
  const isUsual = (each: Worded): boolean => !!without && hasEqual(without, each);
  const old = new Set(findOldNews.flatMap((find) => find(run.happenings, isUsual)));
  const own = run.happenings.filter((each) => isOwnAction(each, action));
  const hit = own.flatMap(({ args }) => args['node'] ?? args['link'] ?? []);
  const failed = listFailedBefore(action).filter((node) => !hit.some((each) => each === node));
  const isAboutFailed = (each: Worded): boolean => each.source === 'note' && namesAny(each, failed);
  // Retries may make the usual notes about such a node more frequent, and so seem to be news.
  const usualTopics = new Set(without?.happenings.filter(isAboutFailed).map(({ topic }) => topic));
  const isOfOtherFault = (each: Worded): boolean =>
    isLostToFault(each) ? !isLostAt(each, hit) : isAboutFailed(each) && usualTopics.has(each.topic);
  const isKept = (each: Worded): boolean => !old.has(each) && !isOfOtherFault(each);
  // The other run loses the same old news, or new notes of that kind would seem usual.
  const isOld = occursIn({ ...run, happenings: run.happenings.filter((each) => old.has(each)) });
  const rest = without && keepOnly(without, (each) => isKept(each) && !isOld(each));
  return { ...compared, run: keepOnly(run, isKept), without: rest };
}

/** A run that begins again with other members repeats the earlier actions. They are news only where they hit a new one. */
function withoutActions({ setup, run }: ComparedRun, { added }: ChangedMembers): ComparedRun {
  const isKept = ({ source, args }: Worded): boolean =>
    source !== 'action' || added.some((node) => node === args['node']);
  return { setup, action: undefined, run: keepOnly(run, isKept) };
}

/** The candidates that follow from the action. A finite job that has ended keeps its routine too, but no old losses. */
function keepEffects(ranked: RankedRun, action: Action, isFinite: boolean) {
  const { candidates, run } = ranked;
  // The scenario may have an event at the action's own address.
  const start = candidates.find((each) => isOwnAction(each, action))?.event.event ?? 0;
  // After an edit, the run repeats the earlier faults. They are told where news follows, which may be their doing too.
  const hasNewsAfter = ({ event }: Candidate): boolean =>
    candidates.some((other) => other.isNews && other.source !== 'action' && other.event.event > event.event);
  const effects = action.unedited
    ? candidates.filter((each) => each.source !== 'action' || isOwnAction(each, action) || hasNewsAfter(each))
    : candidates.filter(({ event }) => event.event >= start);
  if (run.hasEnded && isFinite) return effects.filter(({ source, isNews }) => isNews || source !== 'lost');
  return withRepetition(withoutRoutine(effects, action.without.length === 0), ranked);
}

/** Whether the run without the action has all that would be told, and no news of its own. */
function isSameWithoutAction({ candidates, run, without, setup }: RankedRun): boolean {
  const told = chooseBest(candidates, STEPS_FEW, KEY_STEPS_MAX).filter(({ source }) => source !== 'action');
  if (!without || told.length === 0 || !told.every((each) => hasEqual(without, each))) return false;
  return listCandidates(without, [run], setup).every(({ source, isNews }) => !isNews || source === 'action');
}

const hitBy = ({ node, link }: Worded['args']): string => String(node ?? link);

/**
 * The words that a step gets only after a user's action: when it would have happened otherwise, whose action it is if
 * not this one, or else that this one has changed nothing.
 */
function explain(
  step: Candidate,
  { setup, action, run, without }: ComparedRun,
  changesNoStep: boolean,
): Partial<StepWording> {
  const { input } = step.event;
  if (!action) return {};
  const shown = step.wording ? step.slots.same : Object.keys(step.args);
  const like = step.counterpart;
  if (like && valuesIn(like, shown) === valuesIn(step, shown)) return { why: usuallyAt(like.event.time) };
  if (like?.wording && like.event.time === step.event.time) {
    return { why: asUsual(fillIn(like.wording.says, [like], wholeTopology(setup.scenario, setup.interventions))) };
  }
  if (input.kind !== 'intervention' || step.source === 'note' || !step.wording) return {};
  if (action.without.some(({ id }) => id === input.intervention.id)) return labelOther(step, setup);
  // An action that the scenario would take itself only comes sooner, which explains why so little differs.
  const usual = without?.happenings.find(({ key, args }) => key === step.key && hitBy(args) === hitBy(step.args));
  if (usual && !occursIn(run)(usual)) return { why: usuallyAt(usual.event.time) };
  return changesNoStep ? { why: findUnmetNeed(input.intervention, setup) ? isIgnored : changesNothing } : {};
}

/** Says whose an action is, if it is not the one that the steps are about: it would read as that one's effect. */
function labelOther({ source, wording, event: { input } }: Candidate, { scenario }: Setup): Partial<StepWording> {
  if (source !== 'action' || !wording) return {};
  const isOfUser =
    input.kind === 'intervention' && scenario.interventions.every(({ id }) => id !== input.intervention.id);
  return { says: (isOfUser ? asEarlierAction : asScripted)(wording.says) };
}

/** Words the chosen candidates of one run, each together with the happenings of its kind that follow it closely. */
function tellRun(best: readonly Candidate[], compared: ComparedRun, changesNoStep: boolean, context: StepsContext) {
  const { setup, action, run, without } = compared;
  const { wording, members, hasNewSettings } = context;
  const hasBegunAgain = hasNewSettings || (members && !action);
  // What the action causes shares no step with what happens anyway.
  const isUsual = action && without ? happensAnyway(run, without) : () => false;
  const chosen = best.map((step): Chosen<Worded> => ({
    run: null,
    members: [step],
    wording: { ...step.wording, ...(hasBegunAgain ? labelOther(step, setup) : explain(step, compared, changesNoStep)) },
    isLike: (other) =>
      other.kind === step.kind &&
      other.event.time - step.event.time <= STEP_LENGTH_MAX &&
      (isUsual(step) || !isUsual(other)),
  }));
  return makeSteps(chosen, run.happenings, setup, wording.labels ?? {});
}

/** A step's sentence without its numbers, except those that name its nodes. */
const withoutNumbers = ({ sentence, nodes }: KeyStep): string =>
  JSON.stringify('en' in sentence ? sentence.en : sentence).replaceAll(/(?<![\w-])\d[\d.,]*/g, (number) =>
    nodes.includes(number) ? number : '',
  );

/** Merges the steps of runs A and B. A shared step is told once; after an action, also if only a number differs. */
function joinRuns([a = [], b]: readonly (readonly KeyStep[])[], hasAction: boolean): KeyStep[] {
  if (!b) return [...a];
  const isIn = (steps: readonly KeyStep[], { last, sentence, reason }: KeyStep): boolean =>
    steps.some((other) => isSameJson([last.time, sentence, reason], [other.last.time, other.sentence, other.reason]));
  const findLike = (steps: readonly KeyStep[], step: KeyStep) =>
    steps.find((other) => hasAction && withoutNumbers(other) === withoutNumbers(step));
  const ofA = a.map((step): KeyStep => {
    if (isIn(b, step)) return { ...step, run: null };
    const like = findLike(b, step);
    if (!like) return { ...step, run: 'A' };
    const reason = isSameJson(like.reason, step.reason) ? null : like.reason;
    return { ...step, run: 'A', inRunB: { ...like, run: 'B', reason } };
  });
  const onlyInB = b.filter((step) => !isIn(a, step) && !findLike(a, step));
  return [...ofA, ...onlyInB.map((step): KeyStep => ({ ...step, run: 'B' }))];
}

/** @param actions one for each run, if the period begins with a user's action */
export function* findByRule(
  tapes: readonly Tape[],
  period: Period,
  actions: readonly Action[] | undefined,
  context: StepsContext,
  stepsMax: number,
): Pausable<{ readonly steps: KeyStep[]; readonly hasEnded: boolean }> {
  const { wording, members } = context;
  const hasAction = actions !== undefined;
  const compared: ComparedRun[] = [];
  for (const [at, tape] of tapes.entries()) {
    const read = yield* readWithAndWithout(tape, period, actions?.[at], wording.sentences ?? {});
    const whole = read.action ? withoutOldNews(read, read.action, wording) : read;
    compared.push(members ? narrowToMembers(hasAction ? whole : withoutActions(whole, members), members) : whole);
  }
  const runs = compared.map((each, at): RankedRun => {
    const beside = hasAction ? undefined : compared[1 - at]?.run;
    const others = [each.without, beside].filter((other) => other !== undefined);
    return { ...each, candidates: listCandidates(each.run, others, each.setup, members?.peers) };
  });
  const isFinite = tapes.every(({ head }) => !hasOngoingWork(head.folds.subject));
  const changesNoStep = hasAction && runs.every(isSameWithoutAction);
  // Two runs together may have too many steps, and then each tells fewer.
  for (let most = stepsMax; ; most--) {
    const least = Math.min(most, Math.ceil(STEPS_FEW / runs.filter((each) => !isLeftAlone(each)).length));
    const lists = runs.map((each) => {
      if (isLeftAlone(each)) return [];
      const kept = each.action ? keepEffects(each, each.action, isFinite) : each.candidates;
      return tellRun(chooseBest(kept, least, most), each, changesNoStep, context);
    });
    const steps = joinRuns(lists, hasAction);
    if (steps.length <= stepsMax) return { steps, hasEnded: runs.every(({ run }) => run.hasEnded) };
  }
}
