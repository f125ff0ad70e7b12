/** The places at which the key steps stop the playhead, and what a run says about them. */
import type { KeyStep, KeySteps } from '../../../workers/service/contract.ts';
import type { Nanoseconds } from '../../../workers/core/model/time.ts';
import { indexOf } from '../frames/frame.ts';
import type { Screen } from '../playback/screen.ts';
import type { Stop } from '../playback/shared-clock.ts';
import { findBranch } from '../state/branches.ts';
import type { Playhead, SessionState } from '../state/types.ts';

/** A key step, or without `step` the moment of the answer. */
export type KeyStop = Playhead & { readonly run: Screen; readonly step: KeyStep | null };

export const runOf = (runs: readonly Screen[], { run }: Pick<KeyStep, 'run'>): Screen => runs[run === 'B' ? 1 : 0]!;

export function listStops(runs: readonly Screen[], { steps, answerAt }: KeySteps, hasAnswer: boolean): KeyStop[] {
  const ofSteps = steps.map((step) => ({ ...step.last, run: runOf(runs, step), step }));
  // A followed unit's way stays drawn.
  const step = steps.findLast(({ way }) => way) ?? null;
  return hasAnswer && answerAt ? [...ofSteps, { ...answerAt, run: runOf(runs, answerAt), step }] : ofSteps;
}

/** Marks all steps, and the place of the answer, as belonging to the side-by-side run A or B. */
export function inRun<Found extends KeySteps>(found: Found, run: KeyStep['run']): Found {
  const { steps, answerAt } = found;
  return { ...found, steps: steps.map((step) => ({ ...step, run })), answerAt: answerAt && { ...answerAt, run } };
}

export const showsAnswer = ({ showsKeyStep, litStep }: SessionState): boolean => showsKeyStep === true && !litStep;

export function isReached({ run: { playhead }, event, time }: KeyStop): boolean {
  return playhead.event >= event && playhead.time >= time;
}

export function standsAt({ run: { playhead }, event, time }: KeyStop): boolean {
  return playhead.event === event && playhead.time === time;
}

/** The place before the first step: the action, or else the scenario's opening. */
export function findStart({ run, step }: KeyStop, actedAt: Nanoseconds): Stop {
  const { branches, branch, info } = run.store.getState();
  const { forkEvent = 0, forkTime = 0 } = findBranch(branches, branch) ?? {};
  const { first } = step!;
  const time = actedAt || info.scenario.opening.time;
  if (time >= first.time) return { branch, event: first.event - 1, time: first.time };
  return { branch, event: forkTime > 0 && forkTime === time ? forkEvent : null, time };
}

/** When a step begins, or its first message leaves, as far as the loaded events tell. */
export function findDeparture({ run, step, time }: KeyStop): Nanoseconds {
  if (!step) return time;
  const chunk = run.chunks.get(run.branch!, step.first.event);
  const packets = new Set(step.packets);
  const first = chunk && indexOf(chunk).flights.spans.find(({ packet }) => packets.has(packet.packet));
  return Math.min(step.first.time, first?.packet.flight.transmitStart ?? Infinity);
}

/** Whether traffic, a fault or a violation is still to come after a time. */
export function hasMoreToShow({ index }: SessionState, time: Nanoseconds): boolean {
  const { headlines = [], marks = [] } = index ?? {};
  const later = headlines.filter((reading) => reading.time >= time);
  const isAhead = marks.some((mark) => mark.time > time && (mark.kind === 'intervention' || mark.kind === 'violation'));
  return isAhead || later[0]?.offered !== later.at(-1)?.offered || index?.computing === true;
}
