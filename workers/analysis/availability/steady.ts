/** Runs a failure until its harm grows in a straight line, and says what might still bend that line. */
import type { FailureClass } from '../../core/contract/availability.ts';
import { cutsLinks } from '../../core/model/fault.ts';
import { isBeyondChance, isNotable } from '../runs/effect/effect.ts';
import { findSaturated, observe } from '../weak-spots/system/observation.ts';
import { addTallies, shareOf, tallyBetween } from './report/tally.ts';
import type { Saved, Watch } from './watch.ts';

/** The straight line is measured for at least this long, and for twice as long while it is in doubt. */
const WINDOW_S = 30;
/** A thin harm may come in rounds, as when a dead server is tried again after each ejection. */
const WINDOW_THIN_S = 120;
const WINDOW_MAX_S = 480;
const RESTARTS_MAX = 3;
/** So many bad units give their share well enough. */
const BAD_ENOUGH = 100;
/** With so many of a group's units bad, a longer queue changes little. */
const NEARLY_ALL = 0.9;
/** No window begins after so many events: of earlier windows, or while a change is sure to come. */
const EVENTS_MAX = { window: 200_000, change: 1_500_000 };
/** A trial lasts this many times as long as a timer, so that it shows what comes after. */
const MARGIN = 1.25;
/** Until TCP gives up, a longer cut makes it wait longer after the repair. */
const TCP_GIVES_UP_S = 900;

function hasSettledShare({ groups }: Watch, from: number, to: number): boolean {
  return groups.every(({ totals }) => {
    const middle = (from + to) / 2;
    const [a, b] = [tallyBetween(totals, from, middle), tallyBetween(totals, middle, to)];
    const variance = shareOf(addTallies(a, b)) * (1 / Math.max(1, a.judged) + 1 / Math.max(1, b.judged));
    return !isNotable(shareOf(a), shareOf(b)) || !isBeyondChance(shareOf(a) - shareOf(b), variance);
  });
}

/** What the run has shown since `start`. @param isSaturated by the failure */
function readWindow(watch: Watch, start: Saved, isSaturated: boolean) {
  const tallies = watch.groups.map(({ totals }) => tallyBetween(totals, start.seconds, watch.seconds));
  const growth = watch.hasGrownSince(start) ? watch.countWaiting() - start.waiting : 0;
  const mayWorsen = (growth > 0 || isSaturated) && tallies.every((each) => shareOf(each) < NEARLY_ALL);
  // Until a queue's wait reaches the deadline, at most the work that stays in it is bad. Stuck work is bad too, but it
  // keeps no instance busy.
  const badBeforeDeadline = isSaturated ? 2 * growth : growth / 2;
  return {
    start,
    growth,
    mayWorsen,
    willWorsen: mayWorsen && growth > 0 && tallies.every(({ bad }) => bad < badBeforeDeadline),
    isHarmed: tallies.some(({ bad }) => bad > 0),
    isThin: watch.groups.some(({ totals }, at) => totals.at(-1)!.bad > 0 && tallies[at]!.bad < BAD_ENOUGH),
    isSettled: hasSettledShare(watch, start.seconds, watch.seconds),
  };
}

type Window = ReturnType<typeof readWindow>;

function needsLonger({ isSettled, isThin, mayWorsen, willWorsen }: Window, lengthS: number, events: number): boolean {
  if (willWorsen) return 2 * events < EVENTS_MAX.change;
  const isInDoubt = !isSettled || mayWorsen || (isThin && lengthS < WINDOW_THIN_S);
  return isInDoubt && lengthS < WINDOW_MAX_S && events <= EVENTS_MAX.window;
}

/** A window in which the share of bad work changes is no straight line. @returns null if the failure ends first */
function runWindows(watch: Watch, forS: number, isSaturated: () => boolean): Window | null {
  const eventsBefore = watch.kernel.world.event;
  let [start, lengthS, restarts] = [watch.save(), WINDOW_S, 0];
  for (;;) {
    watch.runTo(Math.min(forS, start.seconds + lengthS));
    if (watch.seconds >= forS) return null;
    const window = readWindow(watch, start, isSaturated());
    if (!window.isSettled && restarts++ < RESTARTS_MAX) {
      [start, lengthS] = [watch.save(), Math.min(2 * lengthS, WINDOW_THIN_S)];
    } else if (needsLonger(window, lengthS, watch.kernel.world.event - eventsBefore)) lengthS *= 2;
    else return window;
  }
}

/** Of the timers and limits that a failure reaches after its trial has ended, the one that may change most. */
function findUnreached(classes: readonly FailureClass[], window: Window, triedS: number, forS: number) {
  const growthPerS = window.growth / (triedS - window.start.seconds);
  const times = classes.flatMap(({ timersS, backlogMax }) => [...timersS, growthPerS && backlogMax / growthPerS]);
  const sudden = [...times.filter((afterS) => afterS > triedS), ...(window.willWorsen ? [triedS] : [])];
  const gradual = classes.flatMap(({ ttlsS }) => ttlsS).filter((ttlS) => ttlS > triedS);
  // The share of the entries that have expired rises evenly.
  const expiredS = (ttlS: number): number => (forS < ttlS ? forS ** 2 / (2 * ttlS) : forS - ttlS / 2);
  return [
    ...sudden.map((afterS) => ({ afterS, unknownS: forS - afterS })),
    ...gradual.map((afterS) => ({ afterS, unknownS: expiredS(afterS) })),
  ]
    .sort((a, b) => b.unknownS - a.unknownS)
    .find(({ unknownS }) => unknownS > 0);
}

/** @returns null if the trial was as long as the failure. Else `start` is the run where the straight line begins */
export function runUntilSteady(watch: Watch, classes: readonly FailureClass[], forS: number) {
  const isAffordable = (seconds: number): boolean => Math.min(forS, seconds) * watch.eventsPerS <= EVENTS_MAX.change;
  const healthy = observe(watch.kernel, watch.time);
  const isSaturated = (): boolean =>
    classes.every(({ failure }) => findSaturated([healthy, observe(watch.kernel, watch.time)], failure) !== undefined);
  watch.runTo(Math.min(forS, Math.max(...classes.map(({ reactedS }) => reactedS))));
  const changes = classes.flatMap(({ timersS, ttlsS }) => [...timersS.filter((timerS) => timerS < forS), ...ttlsS]);
  watch.runTo(Math.min(forS, Math.ceil(MARGIN * Math.max(0, ...changes.filter(isAffordable)))));
  const window = runWindows(watch, forS, isSaturated);
  if (!window) return null;
  const backsOff = window.isHarmed && forS < TCP_GIVES_UP_S && classes.some(({ failure }) => cutsLinks(failure.fault));
  if (backsOff && isAffordable(forS)) {
    watch.runTo(forS);
    return null;
  }
  const unreached = findUnreached(classes, window, watch.seconds, forS);
  return { start: window.start, hasGrown: window.growth > 0, unreached };
}
