/**
 * The key steps of a run without named ones: what happens next. They are the first event of each important kind, and
 * the starts and ends of conditions. They claim no cause.
 */
import type { KeyStep } from '../../core/contract/key-steps.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Setup } from '../../core/kernel/world.ts';
import { describeCondition, type ConditionPeriod } from '../../core/model/condition.ts';
import { isFollowUp, type Address, type AddressedIntervention } from '../../core/model/intervention.ts';
import type { FamilySteps, StepWording } from '../../core/model/presentation/key-steps.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { kernelBefore, replayUntil } from '../../core/tape/replay.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { DETECTION_SETTLINGS, isIdle } from '../answer/two-runs.ts';
import { deadlineAfter, runTo } from '../runs/run.ts';
import { observationsOf } from './observations.ts';
import { asEarlierAction, asScripted, describeStart, describeStop } from './sentences.ts';
import { makeSteps } from './step.ts';
import { CONDITION_WEIGHTS, weigher } from './weights.ts';
import { withWording, type Sentences, type Worded } from './wording.ts';

/** For each run that is read. */
const EVENTS_MAX = 30_000;
/** A step has one picture, so what it lists reads as happening together. */
const STEP_LENGTH_MAX = SECOND;

/** Where a run's steps begin, and the user's interventions that they follow. */
export type StepsStart = { readonly at: Address; readonly own: readonly AddressedIntervention[] };

/** The first event of a kind, or the step of a condition. */
type Candidate = { readonly kind: string; readonly weight: number } & (
  | { readonly first: Worded }
  | { readonly step: KeyStep }
);

type KindedStep = { readonly kind: string; readonly step: KeyStep };

/** Reads to the end of the scenario, and on while an outage lasts or a frozen node is yet to be given up. */
function* readEvents(kernel: Kernel, sentences: Sentences, from: Nanoseconds, to: Nanoseconds): Pausable<Worded[]> {
  const { world, folds, setup, settling } = kernel;
  let nextLook = deadlineAfter(from, setup.scenario);
  const wasIdle = isIdle(kernel);
  function isOver(): boolean {
    if (world.time < nextLook || (wasIdle && world.pausedNodes > 0 && !kernel.settled)) return false;
    nextLook = world.time + SECOND;
    return folds.report(world, world.time)?.outages.at(-1)?.to !== null;
  }
  const lastEvent = world.event + EVENTS_MAX;
  const violations = world.violations.length;
  const events: Worded[] = [];
  yield* replayUntil(kernel, Math.min(to, Math.max(nextLook, from + DETECTION_SETTLINGS * settling)), (event) => {
    if (isOver()) return true;
    for (const each of observationsOf(event, kernel)) events.push(withWording(each, sentences));
    return event.event >= lastEvent || world.violations.length > violations;
  });
  return events;
}

const isOwn = ({ source, event }: Worded, { own }: StepsStart): boolean =>
  source === 'action' && own.some(({ id }) => id === event.by);

/** Tells the losses at what is stopped or cut already. They go on from an earlier fault, and are not what happens next. */
function findOldLosses({ worldView }: Kernel): (event: Worded) => boolean {
  const stopped = worldView.nodes.filter((node) => !worldView.isUp(node) || worldView.isPaused(node));
  const cut = worldView.links.filter(({ id, ends }) => ends.every((end) => !worldView.isLinkUsable(id, end)));
  return ({ source, args }) =>
    source === 'lost' && (stopped.includes(String(args['node'])) || cut.some(({ id }) => id === args['link']));
}

function listFirsts(events: readonly Worded[], start: StepsStart, kernel: Kernel): Candidate[] {
  const weigh = weigher(kernel, start.own.length > 0);
  const firsts = new Map<string, Candidate>();
  for (const first of events) {
    const { input } = first.event;
    // A new member's peers are told of it by their settings.
    if (first.key === 'action.configure' && input.kind === 'intervention' && isFollowUp(input.intervention)) continue;
    const kind = isOwn(first, start) ? `own ${first.kind}` : first.kind;
    const weight = firsts.has(kind) ? 0 : isOwn(first, start) ? Infinity : weigh(first);
    if (weight > 0) firsts.set(kind, { kind, weight, first });
  }
  return [...firsts.values()];
}

/** The first start and the first end of each kind of condition. That a node is down only repeats an action. */
function* listConditions(
  tape: Tape,
  periods: readonly ConditionPeriod[],
  firstEvent: number,
  events: readonly Worded[],
): Pausable<Candidate[]> {
  const found = new Map<string, Candidate>();
  for (const period of periods.filter(({ kind }) => kind !== 'down')) {
    const { kind, nodes, from, to } = period;
    const text = { en: describeCondition(period, 'en'), zh: describeCondition(period, 'zh') };
    const add = (edge: 'start' | 'end', place: KeyStep['last'], sentence: KeyStep['sentence']): void => {
      const name = `${edge} ${kind}`;
      if (found.has(name)) return;
      const lit = { nodes, links: [], packets: [], labels: [] };
      const step = { run: null, first: place, last: place, ...lit, sentence, reason: null };
      found.set(name, { kind: name, weight: CONDITION_WEIGHTS[edge], step });
    };
    // The crash of a zone takes many events, and is one step.
    const action = events.findLast(({ source, event }) => source === 'action' && event.time === from);
    if (period.event >= firstEvent) {
      add('start', { event: Math.max(period.event, action?.event.event ?? 0), time: from }, describeStart(text));
    }
    // A condition that gives way to another has not been got over.
    const goesOn = periods.some((other) => other.part === period.part && other.from === to);
    if (to === null || goesOn || found.has(`end ${kind}`)) continue;
    const event = yield* tape.locate(to);
    if (event >= firstEvent) add('end', { event, time: to }, describeStop(text));
  }
  return [...found.values()];
}

/** The heaviest candidates. Of those that share an event, one is enough. */
function chooseHeaviest(candidates: readonly Candidate[], most: number): Candidate[] {
  const chosen: Candidate[] = [];
  for (const each of candidates.toSorted((a, b) => (a.weight === b.weight ? 0 : b.weight - a.weight))) {
    const isTaken =
      'first' in each && chosen.some((other) => 'first' in other && other.first.event === each.first.event);
    if (!isTaken && chosen.length < most) chosen.push(each);
  }
  return candidates.filter((each) => chosen.includes(each));
}

/** Says whose an action is, if it is not the one that the steps follow. */
function wordEvent(first: Worded, start: StepsStart | undefined, { scenario }: Setup): Partial<StepWording> {
  const { source, wording = {}, event } = first;
  if (!start || source !== 'action' || !first.wording || isOwn(first, start)) return wording;
  const isScripted = event.input.kind !== 'intervention' || scenario.interventions.some(({ id }) => id === event.by);
  return { says: (isScripted ? asScripted : asEarlierAction)(first.wording.says) };
}

/** What `findNextSteps` needs besides the runs. `isActed`: the user has changed the run. */
export type StepsOptions = {
  readonly wording: FamilySteps;
  readonly to: Nanoseconds;
  readonly most: number;
  readonly isActed: boolean;
};

/** @returns a function that makes at most so many steps, and whether the run has come to rest */
function* readRun(tape: Tape, start: StepsStart, { wording, to, isActed }: StepsOptions) {
  const { setup } = tape;
  const kernel = yield* kernelBefore(tape, start.at.time, { folds: 'metrics' });
  const before = yield* runTo(kernel, start.at);
  const isOldLoss = findOldLosses(kernel);
  const read = yield* readEvents(kernel, wording.sentences ?? {}, start.at.time, to);
  const events = start.own.length > 0 ? read.filter((each) => !isOldLoss(each)) : read;
  const conditions = yield* listConditions(tape, kernel.folds.conditions(kernel.world), before.event + 1, events);
  const candidates = [...listFirsts(events, start, kernel), ...conditions];
  function listSteps(most: number): KindedStep[] {
    const chosen = chooseHeaviest(candidates, most);
    const firsts = chosen.filter((each) => 'first' in each);
    const drafts = firsts.map(({ first }) => ({
      run: null,
      members: [first] as const,
      wording: wordEvent(first, isActed ? start : undefined, setup),
      isLike: (other: Worded) => other.kind === first.kind && other.event.time - first.event.time <= STEP_LENGTH_MAX,
    }));
    const kindOf = (step: KeyStep) => firsts.find(({ first }) => first.event.event === step.first.event)!.kind;
    const steps = makeSteps(drafts, events, setup, wording.labels ?? {}).map((step) => ({ kind: kindOf(step), step }));
    return [...steps, ...chosen.filter((each) => 'step' in each)].sort((a, b) => a.step.last.event - b.step.last.event);
  }
  return { listSteps, hasEnded: kernel.nextTime === null };
}

/** Merges the steps of runs A and B, so that a kind that both have is one step. */
function joinRuns([a = [], b]: readonly (readonly KindedStep[])[]): KeyStep[] {
  if (!b) return a.map(({ step }) => step);
  const ofA = a.map(({ kind, step }): KeyStep => {
    const like = b.find((other) => other.kind === kind)?.step;
    if (!like) return { ...step, run: 'A' };
    if (like.last.time === step.last.time && isSameJson(like.sentence, step.sentence)) return step;
    const reason = isSameJson(like.reason, step.reason) ? null : like.reason;
    return { ...step, run: 'A', inRunB: { ...like, run: 'B', reason } };
  });
  const onlyInB = b.filter(({ kind }) => a.every((other) => other.kind !== kind));
  return [...ofA, ...onlyInB.map(({ step }): KeyStep => ({ ...step, run: 'B' }))];
}

/** @param starts one for each run; null for a run that the action has left alone */
export function* findNextSteps(tapes: readonly Tape[], starts: readonly (StepsStart | null)[], options: StepsOptions) {
  const runs = [];
  for (const [at, start] of starts.entries()) runs.push(start && (yield* readRun(tapes[at]!, start, options)));
  // Two runs together may have too many steps, and then each gets fewer.
  for (let most = options.most; ; most--) {
    const steps = joinRuns(runs.map((run) => run?.listSteps(most) ?? []));
    if (steps.length <= options.most) return { steps, hasEnded: runs.every((run) => run?.hasEnded ?? true) };
  }
}
