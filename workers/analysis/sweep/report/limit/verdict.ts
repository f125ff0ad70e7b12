/** What one run of a search for a limit shows. */
import type { ErrorBudget, Measurement } from '../../../../core/contract/sweep.ts';
import { parseExpectation, type Expectation } from '../../../../core/model/expectation.ts';
import type { Scenario } from '../../../../core/model/scenario.ts';
import { COUNT } from './setting.ts';
import { LOAD_MAX } from './solve.ts';

export const RELIABILITY_MIN = 0.99;
export const RELIABLE = `reliability >= ${100 * RELIABILITY_MIN}%`;
/** The default for a scenario without expectations. */
export const usualExpectations = [RELIABLE, 'state == healthy'];
export const expectsUsual = ({ expect }: Pick<Scenario, 'expect'>): boolean =>
  expect?.join() === usualExpectations.join();

/** Among `missed`: the expectations may hold, but the system does not keep up, or would not with the margin. */
export const KEEPS_UP = 'keeps up';
/** Chance does not make a run use this multiple of an error budget. */
const OVERSPENT = 25;
/** In standard deviations of independent failures, which scatter less than bursts do. */
const SCATTER = 6;

export const missedIn = ({ missed = [], violation, halted }: Measurement): readonly string[] =>
  missed.concat(violation ?? halted ?? []);
export const meets = (run: Measurement): boolean => missedIn(run).length === 0;
export const keepsUp = ({ capacity, steady }: Measurement): boolean => !capacity || steady !== false;
export const hasRoom = (run: Measurement): boolean => keepsUp(run) && (run.capacity?.load ?? 0) <= LOAD_MAX;
export const holds = (run: Measurement): boolean => keepsUp(run) && meets(run);

const isExceeded = ({ used, allowed }: ErrorBudget): boolean => used > allowed + SCATTER * Math.sqrt(allowed);
export const isOverspent = ({ used, allowed }: ErrorBudget): boolean => used > OVERSPENT * Math.max(1, allowed);

/** Whether a run has missed only what has an error budget, and by so little that other runs may make up for it. */
export function isNearMiss(run: Measurement): boolean {
  const budgets = missedIn(run).map((text) => run.sample?.budgets[text]);
  return !run.capacity?.isBehind && budgets.length > 0 && budgets.every((budget) => budget && !isOverspent(budget));
}

/** Whether a run has missed by more than runs scatter at a fitted limit. */
export function isClearMiss(run: Measurement): boolean {
  const budgets = missedIn(run).map((text) => run.sample?.budgets[text]);
  return budgets.some((budget) => !budget || isExceeded(budget));
}

/** Whether an overload may hide that the setting helps. For a count, only that of its own part does. */
export function mayBeOverloaded({ capacity }: Measurement, setting: string): boolean {
  const { isBehind = false, limitParts, busiest } = capacity ?? {};
  if (!COUNT.test(setting)) return isBehind || limitParts !== undefined || busiest === undefined;
  return isBehind && (!setting.includes('.') || (limitParts?.includes(setting.split('.')[0]!) ?? true));
}

/** Whether a budget is clearly exceeded in both runs, and about as much. A percentile can be flat while its share falls. */
export function staysExceeded(before: Measurement, now: Measurement): boolean {
  return missedIn(now).some((text) => {
    const [was, is] = [before, now].map(({ sample }) => sample?.budgets[text]);
    return was && is && isExceeded(is) && is.used / is.allowed > (0.8 * was.used) / was.allowed;
  });
}

/** Whether a headline figure or that of a missed expectation has moved its way by a tenth, or one more is met. */
export function hasImproved(before: Measurement, now: Measurement): boolean {
  // A percentile stays flat until it jumps, while these move.
  const wishes = [...(now.missed ?? []), 'throughputPerS > 0', 'delayMeanMs < 0', 'onTime > 1'].flatMap(
    (text) => parseExpectation(text) ?? [],
  );
  const hasMoved = ({ name, sign, bound }: Expectation): boolean => {
    const [was, is] = [before, now].map(({ metrics }) => metrics[name] ?? null);
    if (was === null || is === null) return was !== is;
    const gain = sign.startsWith('>') ? is! - was! : was! - is!;
    return gain > Math.abs(was! - Number(bound)) / 10;
  };
  return missedIn(now).length < missedIn(before).length || wishes.some(hasMoved);
}
