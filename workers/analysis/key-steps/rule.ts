/** Finds key steps for any run, by comparing it with the run without its actions, or with the run beside it. */
import type { KeyStep } from '../../core/contract/key-steps.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { KEY_STEPS_MAX } from '../../core/model/presentation/key-steps.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { Steps, Tape } from '../../core/tape/tape.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { deadlineAfter } from '../runs/run.ts';
import {
  ACTIONS_MAX,
  byEvent,
  chooseBest,
  kindOf,
  listCandidates,
  withoutRoutine,
  type Candidate,
} from './candidates.ts';
import { firstEventAt, readHappenings, type Happening, type Reading } from './happenings.ts';
import { makeSteps } from './step.ts';
import { wordingOf, type Sentences } from './wording.ts';

/** For each run that is read. */
const EVENTS_MAX = 30_000;
/** Routine fills up a list with less news than this. */
const STEPS_FEW = 4;

/** A story ends where a rule is broken. */
function read(kernel: Kernel, until: Nanoseconds): Steps<Reading> {
  const [start, broken] = [kernel.world.event, kernel.world.violations.length];
  return readHappenings(
    kernel,
    until,
    ({ event }) => event >= start + EVENTS_MAX || kernel.world.violations.length > broken,
  );
}

/** Reads a run from a time on, and the same run without the user's action, or else without the scenario's own. */
function* readWithAndWithout(tape: Tape, from: Nanoseconds, isActed: boolean): Steps<[Reading, ...Reading[]]> {
  const start = yield* firstEventAt(tape, from);
  const kernel = (yield* tape.replayFrom(start))!;
  // The protocol's own timeouts may outlast a short scenario.
  const end = Math.max(deadlineAfter(from, tape.setup.scenario), isActed ? from + 2 * kernel.settling : 0);
  const run = yield* read(kernel, end);
  const action = run.happenings.findIndex(({ source }) => source === 'action');
  if (action < 0) return [run];
  const { setup, world } = (yield* tape.replayFrom(start))!;
  const interventions = setup.interventions.filter(({ at }) => (isActed ? at.time !== from : at.time < from));
  const without = yield* read(new Kernel({ ...setup, interventions }, world), run.until);
  // A user may act in the middle of an instant. Up to there both runs are the same.
  const sinceAction = (whole: Reading): Reading => ({ ...whole, happenings: whole.happenings.slice(action) });
  return isActed && run.happenings[action]!.event.time === from
    ? [sinceAction(run), sinceAction(without)]
    : [run, without];
}

function isSame({ happening: a }: Candidate, { happening: b }: Candidate): boolean {
  return a.source === 'action' && a.key === b.key && a.event.time === b.event.time && isSameJson(a.args, b.args);
}

type Choice = Candidate & Pick<KeyStep, 'run'>;

/** An action that both runs have is told once, and each run gets half of the other steps. */
function chooseForPair(a: readonly Candidate[], b: readonly Candidate[]): Choice[][] {
  const isShared = (each: Candidate): boolean => [a, b].every((all) => all.some((other) => isSame(each, other)));
  const shared = chooseBest(a.filter(isShared), 0, ACTIONS_MAX).map((each) => ({ ...each, run: null }));
  const half = Math.floor((KEY_STEPS_MAX - shared.length) / 2);
  const ownOf = (run: 'A' | 'B', all: readonly Candidate[]): Choice[] => {
    const own = all.filter((each) => !isShared(each));
    return chooseBest(own, STEPS_FEW / 2, half).map((each) => ({ ...each, run }));
  };
  return [[...shared, ...ownOf('A', a)].sort(byEvent), ownOf('B', b)];
}

/** @param isActed whether `from` is the time of a user's action */
export function* findByRule(
  tapes: readonly Tape[],
  from: Nanoseconds,
  isActed: boolean,
  sentences: Sentences,
): Steps<{ readonly steps: KeyStep[]; readonly rests: boolean; readonly until: Nanoseconds }> {
  const readings: [Reading, ...Reading[]][] = [];
  for (const tape of tapes) readings.push(yield* readWithAndWithout(tape, from, isActed));
  const [a = [], b] = readings.map(([run, ...without], at) => {
    const beside = (!isActed && readings[1 - at]?.slice(0, 1)) || [];
    const candidates = listCandidates(run, [...without, ...beside], tapes[at]!.setup, sentences);
    return isActed ? withoutRoutine(candidates) : candidates;
  });
  const choices: Choice[][] = b
    ? chooseForPair(a, b)
    : [chooseBest(a, STEPS_FEW, KEY_STEPS_MAX).map((each) => ({ ...each, run: null }))];
  const steps = choices.flatMap((ofRun, at) => {
    const chosen = ofRun.map(({ run, happening, kind }) => ({
      run,
      members: [happening],
      wording: wordingOf(happening, sentences) ?? {},
      isLike: (other: Happening) => kindOf(other, sentences) === kind,
    }));
    return makeSteps(chosen, readings[at]![0].happenings, tapes[at]!.setup);
  });
  return { steps, until: Math.min(...readings.map(([run]) => run.until)), rests: readings.every(([run]) => run.rests) };
}
