/**
 * Runs without an end, with all checks, metrics and keyframes as the page runs them: how fast they are, and what is
 * kept of many messages.
 */
import { KeyframeStore } from '../../../core/tape/keyframes.ts';
import { Tape } from '../../../core/tape/tape.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { registry } from '../../../protocols/registry.ts';
import { bareLoop } from './bare-loop.ts';
import { time } from './measure.ts';
import { heapUsed } from './million.ts';
import { goal, type Cell } from './table.ts';

const STEPS = 5;
/** Events between which the bare loop has its turn: whatever else the machine does then slows down both. */
const TURN = 10_000;
const MEGABYTE = 1024 * 1024;
/**
 * Little enough to be full after the first step: what a keyframe takes is an estimate, so the rest can be told only of
 * a number that stays the same.
 */
const KEYFRAMES = 4 * MEGABYTE;
/** All that is kept besides keyframes may grow by so much after the first step. */
const GROWTH_MAX = 10 * MEGABYTE;

/** What the rows of `rowsOfMany` hold. */
export const manyColumns = [
  'messages handled',
  'events',
  'messages/s',
  'events, of the bare loop',
  'heap besides keyframes, MB',
  'bounded',
];

/** A row for each fifth of so many messages. @param metric the one that counts them */
export function rowsOfMany(
  name: string,
  scenario: Scenario,
  metric: string,
  messages: number,
): readonly (readonly Cell[])[] {
  const before = heapUsed();
  const store = new KeyframeStore(KEYFRAMES);
  const tape = Tape.start({ scenario, seed: scenario.seed, registry, interventions: [] }, store);
  let first = 0;
  return Array.from({ length: STEPS }, (_item, step): readonly Cell[] => {
    const bare = bareLoop(tape.head.world.eventQueue.size);
    const spent = { ours: 0, bare: 0 };
    const handled = (): number => tape.head.folds.metricValues(tape.head.world)[metric] ?? 0;
    while (handled() < ((step + 1) * messages) / STEPS && tape.nextTime !== null) {
      spent.ours += time(() => {
        for (let count = 0; count < TURN; count++) tape.advance();
      });
      spent.bare += time(() => bare(TURN));
    }
    if (tape.head.halt) throw new Error(JSON.stringify(tape.head.halt));
    const rate = (messages / STEPS / spent.ours) * 1e9;
    const rest = heapUsed() - before - store.bytes;
    if (step === 0) first = rest;
    return [
      name,
      handled(),
      tape.events,
      rate,
      spent.bare / spent.ours,
      rest / MEGABYTE,
      step === 0 ? undefined : goal(`grown by ≤ ${GROWTH_MAX / MEGABYTE} MB`, rest - first <= GROWTH_MAX),
    ];
  });
}
