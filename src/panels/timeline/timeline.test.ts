import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { BranchInfo, TapeIndex } from '../../../workers/service/contract.ts';
import { VIOLATIONS_MAX } from '../../../workers/core/model/invariant.ts';
import {
  endOfStory,
  extentOf,
  following,
  fromX,
  lastKept,
  moved,
  roomFor,
  silhouette,
  snapTo,
  stretched,
  toX,
  zoomed,
} from './axis.ts';
import { bracketsPath } from './brackets.ts';
import { lanesOf, placeLanes } from './lanes.ts';
import { parsePosition } from './position.ts';
import { texts as english } from './text.en.ts';
import { texts as chinese } from './text.zh.ts';

const index: TapeIndex = {
  branch: 0,
  events: 101,
  time: 4_000,
  computing: true,
  ended: false,
  bucket: 1_000,
  sent: [10, 0, 40, 10],
  dropped: [0, 0, 0, 0],
  eventsBefore: [0, 20, 20, 80],
  marks: [],
  moments: [],
  violations: [],
  invariants: [],
  problem: null,
};

describe('the axis', () => {
  test('goes on to the horizon while the tape is computed, and ends with it otherwise', () => {
    expect(extentOf('time', index, 2e9)).toEqual({ known: 4_000, end: 2e9 });
    expect(extentOf('time', { ...index, computing: false, time: 3e6 }, 2e9)).toEqual({ known: 3e6, end: 3e6 });
    expect(extentOf('events', index, 2e9)).toEqual({ known: 100, end: 100 });
  });

  test('places and reads back', () => {
    fc.assert(
      fc.property(fc.double({ min: 0, max: 1, noNaN: true }), fc.integer({ min: 100, max: 2_000 }), (part, width) => {
        const span = { start: 50, end: 150 };
        expect(fromX(span, width, toX(span, width, 50 + part * 100))).toBeCloseTo(50 + part * 100, 6);
      }),
    );
  });

  test('zooms around a value that stays where it is, and never leaves the axis', () => {
    const extent = { known: 1e9, end: 1e9 };
    const spans = fc.array(
      fc.record({
        part: fc.double({ min: 0, max: 1, noNaN: true }),
        factor: fc.double({ min: 0.2, max: 4, noNaN: true }),
      }),
      { maxLength: 20 },
    );
    fc.assert(
      fc.property(spans, (wheel) => {
        let span = { start: 0, end: 1e9 };
        for (const { part, factor } of wheel) {
          span = zoomed('time', span, extent, span.start + part * (span.end - span.start), factor);
          expect(span.start).toBeGreaterThanOrEqual(0);
          expect(span.end).toBeLessThanOrEqual(1e9 + 1);
          expect(span.end).toBeGreaterThan(span.start);
        }
      }),
    );
    const closer = zoomed('time', { start: 0, end: 1e9 }, extent, 4e8, 0.5);
    expect(toX(closer, 1_000, 4e8)).toBeCloseTo(toX({ start: 0, end: 1e9 }, 1_000, 4e8), 6);
  });

  test('follows a playhead that leaves it', () => {
    const extent = { known: 100, end: 100 };
    expect(following({ start: 10, end: 20 }, extent, 15)).toEqual({ start: 10, end: 20 });
    expect(following({ start: 10, end: 20 }, extent, 21)).toEqual({ start: 19, end: 29 });
    expect(moved({ start: 90, end: 100 }, extent, 50)).toEqual({ start: 90, end: 100 });
  });

  test('snaps to the nearest mark within reach', () => {
    const marks = [{ x: 10 }, { x: 14 }];
    expect(snapTo(marks, 13, 6)).toEqual({ x: 14 });
    expect(snapTo(marks, 21, 6)).toBeNull();
  });

  test('draws the silhouette highest where most messages are sent', () => {
    const heights = (path: string): number[] =>
      [...path.matchAll(/L[\d.]+ ([\d.]+)/g)].map((match) => Number(match[1]));
    const drawn = heights(silhouette('time', index, { start: 0, end: 4_000 }, 220, 30, 16));
    expect(Math.min(...drawn)).toBe(14);
    expect(drawn.indexOf(14) / drawn.length).toBeCloseTo(0.5, 1);
    expect(silhouette('time', { ...index, sent: [0, 0] }, { start: 0, end: 4_000 }, 216, 30, 16)).toBe('');
  });
});

describe('lanes', () => {
  const info = (
    branch: number,
    parent: number | null,
    ...actions: readonly (readonly [id: string, time: number])[]
  ): BranchInfo => ({
    branch,
    parent,
    forkEvent: 0,
    forkTime: 0,
    edit: null,
    interventions: actions.map(([id, time]) => ({
      id,
      at: { time, done: 0, order: 0 },
      do: { kind: 'cut', link: id },
    })),
  });
  const branches = [info(0, null), info(1, 0, ['a', 10]), info(2, 0, ['b', 5]), info(3, 1, ['a', 10], ['c', 20])];

  test('are the branches that hold something that this one does not', () => {
    expect(lanesOf(branches, 3).map((lane) => lane.branch)).toEqual([2]);
    expect(lanesOf(branches, 1).map((lane) => [lane.branch, lane.actions])).toEqual([
      [2, [{ kind: 'cut', link: 'b' }]],
      [3, [{ kind: 'cut', link: 'c' }]],
    ]);
  });

  test('leave out what another branch goes on from', () => {
    expect(lanesOf(branches, 2).map((lane) => [lane.branch, lane.actions.length])).toEqual([[3, 2]]);
  });

  test('leave out the same action of the design before an edit', () => {
    const crash = (branch: number, ...nodes: readonly string[]): BranchInfo => ({
      ...info(branch, 0),
      interventions: nodes.map((node, order) => ({
        id: `${branch}-${node}`,
        at: { time: 10, done: 0, order },
        target: { part: 'redis' },
        do: { kind: 'crash', node },
      })),
    });
    expect(lanesOf([info(0, null), crash(1, 'redis-1', 'redis-2'), crash(2, 'redis')], 2)).toEqual([]);
  });

  test('are labelled beside each other, right of their forks', () => {
    const placed = placeLanes(
      [
        { branch: 1, name: 'Cut A–B', fork: 100 },
        { branch: 2, name: '切断甲乙', fork: 110 },
        { branch: 3, name: 'x', fork: 490 },
      ],
      500,
    );
    for (const [at, lane] of placed.entries()) {
      const next = placed[at + 1];
      expect(lane.left + lane.room <= (next?.left ?? Infinity)).toBe(true);
    }
    expect(placed[0]?.left).toBe(114);
  });

  test('lose their list of actions where it does not fit', () => {
    const lane = { branch: 1, name: 'Other branch: Cut A–B · Crash C', fork: 10 };
    expect([900, 160].map((width) => placeLanes([lane], width)[0]!.shown)).toEqual([lane.name, 'Other branch']);
  });

  test('are at most three, the newest', () => {
    const many = [...branches, info(4, 0, ['d', 1]), info(5, 0, ['e', 2])];
    expect(lanesOf(many, 0).map((lane) => lane.branch)).toEqual([4, 5, 3]);
    expect(lanesOf([...many, info(6, 0, ['f', 3])], 0).map((lane) => lane.branch)).toEqual([4, 5, 6]);
  });
});

test('a position is a step or a time', () => {
  expect(parsePosition('611')).toEqual({ event: 611 });
  expect(parsePosition('9,730')).toEqual({ event: 9_730 });
  expect(parsePosition('10.2')).toEqual({ time: 10_200_000_000 });
  expect(parsePosition(' 15 ms ')).toEqual({ time: 15_000_000 });
  expect(parsePosition('soon')).toBeNull();
});

describe('the brackets of the drawer', () => {
  test('stand at the ends of what it shows', () => {
    expect(bracketsPath(100, 140, 600, 31)).toBe('M100.0 24v14M140.0 24v14');
  });

  test('never lie on each other, and are left out where they are out of sight', () => {
    expect(bracketsPath(100, 101, 600, 31)).toBe('M97.5 24v14M103.5 24v14');
    expect(bracketsPath(-50, 140, 600, 31)).toBe('M140.0 24v14');
    expect(bracketsPath(700, 800, 600, 31)).toBe('');
  });
});

test('every text is written in both languages, with the same slots', () => {
  const slots = (text: string): string[] => (text.match(/\{\w+\}/g) ?? []).sort();
  expect(Object.keys(chinese)).toEqual(Object.keys(english));
  for (const [key, text] of Object.entries(english)) {
    expect([key, slots(chinese[key as keyof typeof chinese])]).toEqual([key, slots(text)]);
  }
});

test('the rail ends soon after the last note or mark, unless the story is over before the scenario opens', () => {
  const computed: TapeIndex = { ...index, computing: false, storyEnd: 1_000, marks: [] };
  const mark = { event: 9, time: 2_000, id: 'mark' };
  expect(endOfStory(computed, 500, 5_000)).toBe(1_400);
  expect(endOfStory({ ...computed, marks: [{ ...mark, kind: 'violation' }] }, 500, 5_000)).toBe(2_800);
  expect(endOfStory({ ...computed, marks: [{ ...mark, kind: 'settled' }] }, 500, 5_000)).toBe(1_400);
  expect(endOfStory({ ...computed, storyEnd: 400_000 }, 500, 5_000)).toBe(7_000);
  expect(endOfStory(computed, 1_000, 5_000)).toBe(Infinity);
  expect(endOfStory({ ...computed, computing: true }, 500, 5_000)).toBe(Infinity);
});

test('the rail says where the marks of a check stop because no more violations are kept', () => {
  const marks = (id: string, length: number) =>
    Array.from({ length }, (_, event) => ({ kind: 'violation' as const, id, event, time: event }));
  const full = marks('one-leader', VIOLATIONS_MAX);
  expect(lastKept([...full, ...marks('agreement', VIOLATIONS_MAX - 1)])).toEqual([full.at(-1)]);
});

test('the rail has room for twice the horizon, and doubles for what comes later', () => {
  expect([0, 14, 21, 100].map((time) => roomFor(time, 10))).toEqual([20, 20, 40, 160]);
});

test('key steps that are a millisecond apart in a minute get room on the rail, and a click between them hits', () => {
  const span = stretched(60e9, [10e9, 10.001e9], 600);
  const [first, second] = [toX(span, 600, 10e9), toX(span, 600, 10.001e9)];
  expect(second - first).toBeGreaterThan(24);
  expect(fromX(span, 600, (first + second) / 2)).toBeCloseTo(10.0005e9);
});
