/** Finds key steps for any run, by comparing it with the run without its actions, or with the run beside it. */
import type { KeyStep } from '../../core/contract/key-steps.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import type { Setup } from '../../core/kernel/world.ts';
import { KEY_STEPS_MAX, type FamilySteps, type StepWording } from '../../core/model/presentation/key-steps.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { findUnmetNeed } from '../runs/changed-settings.ts';
import type { Period } from '../runs/recorder.ts';
import { deadlineAfter } from '../runs/run.ts';
import {
  chooseBest,
  kindOf,
  listCandidates,
  occursIn,
  withoutRoutine,
  withLastTurn,
  type Candidate,
} from './candidates.ts';
import { narrowTo, withoutSideEffects, type ChangedMembers } from './changed-members.ts';
import { firstEventAt, readHappenings, type Happening, type Reading } from './happenings.ts';
import { changesNothing, isIgnored, isScripted, usuallyAt } from './sentences.ts';
import { makeSteps } from './step.ts';
import { watchStuckWork } from './stuck-work.ts';
import { wordingOf, type Sentences } from './wording.ts';

/** For each run that is read. */
const EVENTS_MAX = 30_000;
/** Routine fills up a list with less news than this. */
const STEPS_FEW = 5;

/** A run, and the same run without its action if it has one. */
type Readings = [Reading, ...Reading[]];

/** A story ends where a rule is broken. */
function read(kernel: Kernel, until: Nanoseconds): Pausable<Reading> {
  const [start, broken] = [kernel.world.event, kernel.world.violations.length];
  return readHappenings(
    kernel,
    until,
    ({ event }) => event >= start + EVENTS_MAX || kernel.world.violations.length > broken,
    watchStuckWork(kernel),
  );
}

/** Reads a run from a time on, and the same run without the user's action, or else without the scenario's own. */
function* readWithAndWithout(tape: Tape, { from, to }: Period, isActed: boolean): Pausable<Readings> {
  const start = yield* firstEventAt(tape, from);
  // Stuck work is sought only after a user's action: it needs the metrics.
  const setup: Setup = { ...tape.setup, folds: isActed ? 'metrics' : 'invariants', isUnwatched: false };
  const kernel = new Kernel(setup, (yield* tape.kernelAt(start))!.world);
  // The protocol's own timeouts may outlast a short scenario.
  const end = Math.max(deadlineAfter(from, tape.setup.scenario), isActed ? from + 2 * kernel.settling : 0);
  const run = yield* read(kernel, Math.min(to, end));
  const action = run.happenings.findIndex(({ source }) => source === 'action');
  if (action < 0) return [run];
  const { world } = (yield* tape.kernelAt(start))!;
  const interventions = setup.interventions.filter(({ at }) => (isActed ? at.time !== from : at.time < from));
  const without = yield* read(new Kernel({ ...setup, interventions }, world), run.until);
  // A user may act in the middle of an instant. Up to there both runs are the same.
  const sinceAction = (whole: Reading): Reading => ({ ...whole, happenings: whole.happenings.slice(action) });
  return isActed && run.happenings[action]!.event.time === from
    ? [sinceAction(run), sinceAction(without)]
    : [run, without];
}

/** What the new members do. Without any, or if they are idle and only repeat one note, what their peers do. */
function followMembers([whole, ...others]: Readings, { added, peers }: ChangedMembers, setup: Setup): Readings {
  const run = withoutSideEffects(whole, setup);
  const takePart = (nodes: readonly string[]): boolean =>
    new Set(narrowTo(nodes, run).happenings.flatMap(({ source, key }) => (source === 'note' ? key : []))).size > 1;
  const nodes = [added, peers].find(takePart);
  return nodes ? [narrowTo(nodes, run), ...others.map((other) => narrowTo(nodes, other))] : [run, ...others];
}

/** What both runs do at the same time is told once. */
function joinRuns([a = [], b]: readonly (readonly KeyStep[])[]): KeyStep[] {
  if (!b) return [...a];
  const isIn = (steps: readonly KeyStep[], { last, sentence, reason }: KeyStep): boolean =>
    steps.some((other) => isSameJson([last.time, sentence, reason], [other.last.time, other.sentence, other.reason]));
  return [
    ...a.map((step): KeyStep => ({ ...step, run: isIn(b, step) ? null : 'A' })),
    ...b.filter((step) => !isIn(a, step)).map((step): KeyStep => ({ ...step, run: 'B' })),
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

/** Among the steps after a user's action, an action says that it is the scenario's, or that it has changed nothing. */
function explainAction({ event: { input } }: Happening, setup: Setup, isIdle: boolean): Partial<StepWording> {
  if (input.kind !== 'intervention') return {};
  if (setup.scenario.interventions.some(({ id }) => id === input.intervention.id)) return { why: isScripted };
  return isIdle ? { why: findUnmetNeed(input.intervention, setup) ? isIgnored : changesNothing } : {};
}

/** @param isActed whether the period begins with a user's action */
export function* findByRule(
  tapes: readonly Tape[],
  period: Period,
  isActed: boolean,
  { sentences = {}, labels = {} }: FamilySteps,
  members?: ChangedMembers,
): Pausable<{ readonly steps: KeyStep[]; readonly rests: boolean; readonly until: Nanoseconds }> {
  const readings: Readings[] = [];
  for (const tape of tapes) {
    const whole = yield* readWithAndWithout(tape, period, isActed);
    readings.push(members ? followMembers(whole, members, tape.setup) : whole);
  }
  const candidates = readings.map(([run, ...without], at) => {
    const beside = (!isActed && readings[1 - at]?.slice(0, 1)) || [];
    const all = listCandidates(run, [...without, ...beside], tapes[at]!.setup, sentences, members?.peers);
    return isActed && !run.rests ? withLastTurn(withoutRoutine(all), run, sentences) : all;
  });
  const isIdle =
    isActed &&
    tapes.every(({ setup }, at) =>
      isAlike(chooseBest(candidates[at]!, STEPS_FEW, KEY_STEPS_MAX), readings[at]!, setup, sentences),
    );
  const tell = (most: number): KeyStep[] => {
    const lists = tapes.map(({ setup }, at) => {
      const best = chooseBest(candidates[at]!, Math.min(most, Math.ceil(STEPS_FEW / tapes.length)), most);
      const chosen = best.map(({ happening, kind, usualTime }) => ({
        run: null,
        members: [happening],
        wording: {
          ...wordingOf(happening, sentences),
          ...(isActed && explainAction(happening, setup, isIdle)),
          ...(isActed && usualTime !== undefined && { why: usuallyAt(usualTime) }),
        },
        isLike: (other: Happening) => kindOf(other, sentences) === kind,
      }));
      return makeSteps(chosen, readings[at]![0].happenings, setup, labels);
    });
    const joined = joinRuns(lists);
    return joined.length > KEY_STEPS_MAX ? tell(most - 1) : joined;
  };
  const steps = tell(KEY_STEPS_MAX);
  return { steps, until: Math.min(...readings.map(([run]) => run.until)), rests: readings.every(([run]) => run.rests) };
}
