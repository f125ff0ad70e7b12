import { expect, test } from 'vitest';
import { MILLISECOND, SECOND, type Nanoseconds } from '../time.ts';
import { copyTally, emptyTally, TallyDraft, type Tally } from './tally.ts';

const terms = { unloaded: 0, unloadedMean: 0, overdueAfter: null, startup: 0, isAsync: false };

function serve(tally: Tally, now: Nanoseconds): Tally {
  const draft = new TallyDraft(tally, now, SECOND, []);
  const since = now - MILLISECOND;
  draft.complete({ place: draft.offer(since, 1), since, count: 1 }, 0);
  return tally;
}

test('counting in a copy changes neither the original nor an earlier slot', () => {
  const original = serve(serve(emptyTally(terms, 0), SECOND), 2 * SECOND);
  const before = structuredClone(original);
  const copy = serve(copyTally(original), 2 * SECOND);
  expect(original).toEqual(before);
  expect(copy.slots.at(-1)!.delays.histogram.classes.flat().filter(Boolean)).toEqual([1]);
});

test('a further delay in the same slot does not copy the histogram', () => {
  const tally = serve(emptyTally(terms, 0), SECOND);
  const chunk = tally.delays.histogram.classes.at(-1);
  expect(serve(tally, SECOND).delays.histogram.classes.at(-1)).toBe(chunk);
});
