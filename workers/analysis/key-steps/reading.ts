/** Reads what happens in a run, and in the same run without its action. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Setup } from '../../core/kernel/world.ts';
import type { NoteArgs } from '../../core/model/event.ts';
import type { Address, AddressedIntervention } from '../../core/model/intervention.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { CALM, findRecovery } from '../../core/model/work/recovery.ts';
import { kernelBefore, replayUntil } from '../../core/tape/replay.ts';
import type { Pausable, Tape } from '../../core/tape/tape.ts';
import { listResults } from '../answer/result.ts';
import { DETECTION_SETTLINGS, isIdle } from '../answer/two-runs.ts';
import type { Period } from '../runs/recorder.ts';
import { BEGINNING, deadlineAfter, runTo } from '../runs/run.ts';
import { happeningsOf, watchCuts } from './happenings.ts';
import { withWording, type Sentences, type Worded } from './wording.ts';

/** For each run that is read. */
const EVENTS_MAX = 30_000;

/** A user's action in one run. */
export type Action = {
  readonly at: Address;
  /** The other interventions of its run. */
  readonly without: readonly AddressedIntervention[];
  /** The run without it, if it has edited the design. */
  readonly unedited?: Tape;
};

/** `until` is the time up to which the run was read. A run that `hasEnded` has no further event. */
export type HappeningsRead = {
  readonly happenings: readonly Worded[];
  readonly until: Nanoseconds;
  readonly hasEnded: boolean;
  /** The notes of this period are no effects of the action. */
  readonly calm?: Period | undefined;
  /** The nodes and values in the run's result, if an action has changed it. */
  readonly result?: NoteArgs | undefined;
};

/** A run, and the same run `without` the user's action or the scenario's own, if it has one. */
export type ComparedRun = {
  readonly setup: Setup;
  readonly action: Action | undefined;
  readonly run: HappeningsRead;
  readonly without?: HappeningsRead | undefined;
};

export function keepOnly(run: HappeningsRead, isKept: (happening: Worded) => boolean): HappeningsRead {
  return { ...run, happenings: run.happenings.filter(isKept) };
}

/** Collects a run's happenings up to a time. It stops early at a violation, at `EVENTS_MAX`, or once it `isOver`. */
function* read(kernel: Kernel, sentences: Sentences, until: number, isOver?: () => boolean): Pausable<HappeningsRead> {
  const { world } = kernel;
  const lastEvent = world.event + EVENTS_MAX;
  const violationsBefore = world.violations.length;
  const repeatsCut = watchCuts(world);
  const happenings: Worded[] = [];
  const isCutShort = yield* replayUntil(kernel, until, (event) => {
    if (repeatsCut(event)) return false;
    for (const each of happeningsOf(event, kernel)) happenings.push(withWording(each, sentences));
    return event.event >= lastEvent || world.violations.length > violationsBefore || isOver?.();
  });
  return { happenings, until: isCutShort ? world.time : until, hasEnded: !isCutShort && kernel.nextTime === null };
}

/** Reads beyond the scenario's end while an outage lasts, as the answer does: timeouts may outlast a short scenario. */
function* readToRecovery(kernel: Kernel, sentences: Sentences, { from, to }: Period): Pausable<HappeningsRead> {
  const { world, folds, setup, settling } = kernel;
  let nextCheck = deadlineAfter(from, setup.scenario);
  const latest = Math.max(nextCheck, from + DETECTION_SETTLINGS * settling);
  const wasIdle = isIdle(kernel);
  const run = yield* read(kernel, sentences, Math.min(to, latest), () => {
    // A frozen node does no harm until its peers give it up.
    if (world.time < nextCheck || (wasIdle && world.pausedNodes > 0 && !kernel.settled)) return false;
    nextCheck = world.time + SECOND;
    const isInOutage = folds.report(world, world.time)?.outages.at(-1)?.to === null;
    return !isInOutage;
  });
  // Without work nothing differs by chance, and timers may bring news long after a recovery.
  return wasIdle ? run : { ...run, calm: findCalm(run, kernel, from) };
}

/** The time from after a recovery until the next action, in which two runs differ only by chance. */
function findCalm({ happenings }: HappeningsRead, { folds, world }: Kernel, from: Nanoseconds): Period | undefined {
  const report = folds.report(world, world.time);
  const recoveredAt = report ? findRecovery(report, from).at : from;
  const next = happenings.find(({ source, event }) => source === 'action' && event.time > recoveredAt);
  return recoveredAt > from ? { from: recoveredAt + CALM, to: next?.event.time ?? Infinity } : undefined;
}

/** Reads a run from a time on, and the same run without the user's action, or else without the scenario's own. */
export function* readWithAndWithout(
  tape: Tape,
  { from, to }: Period,
  action: Action | undefined,
  sentences: Sentences,
): Pausable<ComparedRun> {
  const at = action?.at ?? { ...BEGINNING, time: from };
  // A recovery is awaited only after a user's action: it needs the metrics.
  const folds = action ? 'metrics' : 'invariants';
  const { setup } = tape;
  function* start(origin: Tape, interventions = origin.setup.interventions): Pausable<Kernel> {
    const kernel = yield* kernelBefore(origin, at.time, { folds, interventions });
    yield* runTo(kernel, at);
    return kernel;
  }
  const changed = yield* start(tape);
  const end = Math.min(to, deadlineAfter(from, setup.scenario));
  const run = yield* action ? readToRecovery(changed, sentences, { from, to }) : read(changed, sentences, end);
  if (!action && run.happenings.every(({ source }) => source !== 'action')) return { setup, action, run };
  const earlier = action?.without ?? setup.interventions.filter((each) => each.at.time < from);
  const unchanged = yield* action?.unedited ? start(action.unedited) : start(tape, earlier);
  const without = yield* read(unchanged, sentences, run.until);
  const results = action ? listResults(changed, unchanged, run.until) : [];
  const { before: _ofOtherRun, ...result } = results.find(({ isUnchanged }) => !isUnchanged)?.sentence?.args ?? {};
  return { setup, action, run: { ...run, result }, without };
}
