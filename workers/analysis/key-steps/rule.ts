/** Finds key steps for any run, by comparing it with the run without its actions, or with the run beside it. */
import type { KeyStep } from '../../core/contract/key-steps.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Setup } from '../../core/kernel/world.ts';
import { hasOngoingWork } from '../../core/model/headline.ts';
import type { Address, AddressedIntervention } from '../../core/model/intervention.ts';
import { KEY_STEPS_MAX, type FamilySteps, type StepWording } from '../../core/model/presentation/key-steps.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { CALM, findRecovery } from '../../core/model/work/recovery.ts';
import { kernelBefore, replayUntil } from '../../core/tape/replay.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { findUnmetNeed } from '../runs/changed-settings.ts';
import { listResults } from '../answer/result.ts';
import { DETECTION_SETTLINGS } from '../answer/two-runs.ts';
import type { Period } from '../runs/recorder.ts';
import { BEGINNING, deadlineAfter, runTo } from '../runs/run.ts';
import {
  chooseBest,
  happensAnyway,
  kindOf,
  listCandidates,
  occursIn,
  withoutRoutine,
  withLastTurn,
  type Candidate,
} from './candidates.ts';
import { narrowTo, withoutSideEffects, type ChangedMembers } from './changed-members.ts';
import { asEarlierAction, asScripted, changesNothing, isIgnored, usuallyAt } from './sentences.ts';
import { happeningsOf, isLostToFault, type Happening, type HappeningsRead } from './happenings.ts';
import { makeSteps } from './step.ts';
import { watchStuckWork } from './stuck-work.ts';
import { valuesIn, wordingOf, type Sentences } from './wording.ts';

/** For each run that is read. */
const EVENTS_MAX = 30_000;
/** A list with fewer steps is filled with ordinary events. */
const STEPS_FEW = 5;
/** A step has one picture, so what it lists reads as happening together. */
const STEP_LENGTH_MAX = SECOND;

/** An action in one run. */
export type Action = {
  readonly at: Address;
  /** The interventions of the run without it. */
  readonly without: readonly AddressedIntervention[];
  /** The run without it, if it has edited the design. */
  readonly unedited?: Tape;
};

/** A run, and the same run without its action if it has one. */
type Readings = [HappeningsRead, ...HappeningsRead[]];

/** Collects a run's happenings up to a time. It stops early at a violation, at `EVENTS_MAX`, or once it `isOver`. */
function* read(kernel: Kernel, until: Nanoseconds, isOver = (): boolean => false): Pausable<HappeningsRead> {
  const [start, broken] = [kernel.world.event, kernel.world.violations.length];
  const findStuck = watchStuckWork(kernel);
  const happenings: Happening[] = [];
  const isCutShort = yield* replayUntil(kernel, until, (event) => {
    happenings.push(...happeningsOf(event, kernel), ...findStuck(event));
    return event.event >= start + EVENTS_MAX || kernel.world.violations.length > broken || isOver();
  });
  return { happenings, until: isCutShort ? kernel.world.time : until, rests: !isCutShort && kernel.nextTime === null };
}

/** Reads beyond the scenario's end while an outage lasts, as the answer does: timeouts may outlast a short scenario. */
function readToRecovery(kernel: Kernel, { from, to }: Period): Pausable<HappeningsRead> {
  const { world, folds, setup, settling } = kernel;
  let due = deadlineAfter(from, setup.scenario);
  const latest = Math.max(due, from + DETECTION_SETTLINGS * settling);
  const wasIdle = world.foreground === 0;
  return read(kernel, Math.min(to, latest), () => {
    // A frozen node does no harm until its peers give it up.
    if (world.time < due || (wasIdle && world.pausedNodes > 0 && !kernel.settled)) return false;
    due = world.time + SECOND;
    return folds.report(world, world.time)?.outages.at(-1)?.to !== null;
  });
}

/** The time from after a recovery until the next action, in which two runs differ only by chance. */
function findCalm({ happenings }: HappeningsRead, { folds, world }: Kernel, from: Nanoseconds): Period | undefined {
  const report = folds.report(world, world.time);
  const recoveredAt = report ? findRecovery(report, from).at : from;
  const next = happenings.find(({ source, event }) => source === 'action' && event.time > recoveredAt);
  return recoveredAt > from ? { from: recoveredAt + CALM, to: next?.event.time ?? Infinity } : undefined;
}

/** Reads a run from a time on, and the same run without the user's action, or else without the scenario's own. */
function* readWithAndWithout(tape: Tape, { from, to }: Period, action: Action | undefined): Pausable<Readings> {
  const at = action?.at ?? { ...BEGINNING, time: from };
  // Stuck work is sought only after a user's action: it needs the metrics.
  const folds = action ? 'metrics' : 'invariants';
  const { setup } = tape;
  function* start(origin: Tape, interventions: Action['without']): Pausable<Kernel> {
    const kernel = yield* kernelBefore(origin, at.time, { folds, interventions });
    yield* runTo(kernel, at);
    return kernel;
  }
  const changed = yield* start(tape, setup.interventions);
  const end = Math.min(to, deadlineAfter(from, setup.scenario));
  const whole = yield* action ? readToRecovery(changed, { from, to }) : read(changed, end);
  const run = action ? { ...whole, calm: findCalm(whole, changed, from) } : whole;
  if (!action && run.happenings.every(({ source }) => source !== 'action')) return [run];
  const earlier = action?.without ?? setup.interventions.filter((each) => each.at.time < from);
  const unchanged = yield* start(action?.unedited ?? tape, earlier);
  const without = yield* read(unchanged, run.until);
  const results = action && run.rests ? listResults(changed, unchanged, run.until) : [];
  return [{ ...run, result: results.find(({ isUnchanged }) => !isUnchanged)?.sentence?.args }, without];
}

/** Narrows the readings to the new members, or to their peers if there are none or they only repeat one note. */
function followMembers([whole, ...others]: Readings, { added, peers }: ChangedMembers, setup: Setup): Readings {
  const run = withoutSideEffects(whole, setup);
  const takePart = (nodes: readonly string[]): boolean =>
    new Set(narrowTo(nodes, run).happenings.flatMap(({ source, key }) => (source === 'note' ? key : []))).size > 1;
  const nodes = [added, peers].find(takePart);
  return nodes ? [narrowTo(nodes, run), ...others.map((other) => narrowTo(nodes, other))] : [run, ...others];
}

/** Drops numbered news that its origin had issued before the reading began. A repair may let such news spread on. */
function withoutOldNews([run, ...others]: Readings, sentences: Sentences): Readings {
  const numbered = run.happenings.filter(({ args }) => 'sequence' in args);
  const issues = numbered.filter(({ args }) => !('origin' in args));
  const issued = new Set(issues.map((each) => valuesIn(each, ['node', 'sequence'])));
  const heard = numbered.filter((each) => 'origin' in each.args && wordingOf(each, sentences));
  const old = new Set(heard.filter((each) => !issued.has(valuesIn(each, ['origin', 'sequence']))));
  return [{ ...run, happenings: run.happenings.filter((each) => !old.has(each)) }, ...others];
}

/** The candidates that follow from the action. A finite job that rests keeps its routine too, but no old losses. */
function keepEffects(
  found: readonly Candidate[],
  run: HappeningsRead,
  { without, unedited }: Action,
  sentences: Sentences,
  isFinite: boolean,
) {
  // After an edit, the run repeats the earlier faults, and their losses.
  const isEarlier = ({ happening: { event } }: Candidate): boolean => without.some(({ id }) => id === event.by);
  // The scenario may have an event at the action's own address.
  const start =
    found.find((each) => each.happening.source === 'action' && !isEarlier(each))?.happening.event.event ?? 0;
  const all = unedited
    ? found.filter((each) => (each.happening.source === 'action' ? !isEarlier(each) : !isLostToFault(each.happening)))
    : found.filter(({ happening }) => happening.event.event >= start);
  if (run.rests && isFinite) return all.filter(({ happening, isNews }) => isNews || happening.source !== 'lost');
  return withLastTurn(withoutRoutine(all, without.length === 0), run, sentences);
}

const withoutNumbers = ({ sentence, nodes }: KeyStep): string =>
  JSON.stringify('en' in sentence ? sentence.en : sentence).replaceAll(/(?<![\w-])[\d.,]+/g, '') + nodes.join();

/** Merges the steps of runs A and B. A shared step is told once; after an action, also if only a number differs. */
function joinRuns([a = [], b]: readonly (readonly KeyStep[])[], hasAction: boolean): KeyStep[] {
  if (!b) return [...a];
  const isIn = (steps: readonly KeyStep[], { last, sentence, reason }: KeyStep): boolean =>
    steps.some((other) => isSameJson([last.time, sentence, reason], [other.last.time, other.sentence, other.reason]));
  const isRepeated = (step: KeyStep): boolean => hasAction && a.map(withoutNumbers).includes(withoutNumbers(step));
  return [
    ...a.map((step): KeyStep => ({ ...step, run: isIn(b, step) ? null : 'A' })),
    ...b.filter((step) => !isIn(a, step) && !isRepeated(step)).map((step): KeyStep => ({ ...step, run: 'B' })),
  ];
}

/** Whether the run without the action has all that is told, and no news of its own. */
function isAlike(told: readonly Candidate[], [run, without]: Readings, setup: Setup, sentences: Sentences): boolean {
  const later = told.map(({ happening }) => happening).filter(({ source }) => source !== 'action');
  if (!without || later.length === 0 || !later.every(occursIn(without))) return false;
  return listCandidates(without, [run], setup, sentences).every(
    ({ happening, isNews }) => !isNews || happening.source === 'action',
  );
}

/** Among the steps after a user's action, any other action says whose it is, and this one if it has changed nothing. */
function explainAction(
  happening: Happening,
  setup: Setup,
  { without }: Action,
  changesNoStep: boolean,
): Partial<StepWording> {
  const { input } = happening.event;
  const says = wordingOf(happening, {})?.says;
  if (input.kind !== 'intervention' || !says) return {};
  const isThis = ({ id }: AddressedIntervention): boolean => id === input.intervention.id;
  if (setup.scenario.interventions.some(isThis)) return { says: asScripted(says) };
  if (without.some(isThis)) return { says: asEarlierAction(says) };
  return changesNoStep ? { why: findUnmetNeed(input.intervention, setup) ? isIgnored : changesNothing } : {};
}

/** @param action in each run, if the period begins with a user's action */
export function* findByRule(
  tapes: readonly Tape[],
  period: Period,
  action: readonly Action[] | undefined,
  { sentences = {}, labels = {} }: FamilySteps,
  members?: ChangedMembers,
): Pausable<{ readonly steps: KeyStep[]; readonly rests: boolean }> {
  const readings: Readings[] = [];
  const hasAction = action !== undefined;
  for (const [at, tape] of tapes.entries()) {
    const both = yield* readWithAndWithout(tape, period, action?.[at]);
    const whole = hasAction ? withoutOldNews(both, sentences) : both;
    readings.push(members ? followMembers(whole, members, tape.setup) : whole);
  }
  const all = readings.map(([run, ...without], at) => {
    const beside = (!hasAction && readings[1 - at]?.slice(0, 1)) || [];
    return listCandidates(run, [...without, ...beside], tapes[at]!.setup, sentences, members?.peers);
  });
  // A run that begins again with other members repeats the earlier actions.
  const isTold = ({ happening }: Candidate): boolean => !members || happening.source !== 'action';
  const isFinite = tapes.every(({ head }) => !hasOngoingWork(head.folds.subject));
  const candidates = all.map((each, at) =>
    action ? keepEffects(each, readings[at]![0], action[at]!, sentences, isFinite) : each.filter(isTold),
  );
  const changesNoStep =
    hasAction &&
    tapes.every(({ setup }, at) =>
      isAlike(chooseBest(all[at]!, STEPS_FEW, KEY_STEPS_MAX), readings[at]!, setup, sentences),
    );
  // What the action causes shares no step with what happens anyway.
  const compared = readings.map(([run, without]) => ({
    run,
    isUsual: hasAction && without ? happensAnyway(run, without, sentences) : () => false,
  }));
  const tell = (most: number): KeyStep[] => {
    const lists = tapes.map(({ setup }, at) => {
      const best = chooseBest(candidates[at]!, Math.min(most, Math.ceil(STEPS_FEW / tapes.length)), most);
      const { run, isUsual } = compared[at]!;
      const chosen = best.map(({ happening, kind, usualTime }) => ({
        run: null,
        members: [happening],
        wording: {
          ...wordingOf(happening, sentences),
          ...(hasAction && explainAction(happening, setup, action[at]!, changesNoStep)),
          ...(hasAction && usualTime !== undefined && { why: usuallyAt(usualTime) }),
        },
        isLike: (other: Happening) =>
          other.event.time - happening.event.time <= STEP_LENGTH_MAX &&
          kindOf(other, sentences) === kind &&
          (isUsual(happening) || !isUsual(other)),
      }));
      return makeSteps(chosen, run.happenings, setup, labels);
    });
    const joined = joinRuns(lists, hasAction);
    return joined.length > KEY_STEPS_MAX ? tell(most - 1) : joined;
  };
  return { steps: tell(KEY_STEPS_MAX), rests: readings.every(([run]) => run.rests) };
}
