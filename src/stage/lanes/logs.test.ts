import { expect, test } from 'vitest';
import type { Queue } from '../../../workers/core/model/presentation/process-view.ts';
import type { NodeAt } from '../../run/state/types.ts';
import { fitCells, logHuesIn, placeChips, withGaps, withStaleMark } from './logs.ts';

test('offsets that have no record any more are drawn as one gap', () => {
  const cells = withGaps([3, 4, 6, 10].map((offset) => ({ text: 'key', state: 'waits', offset })));
  expect(cells.map(({ offset, offsets }) => offsets ?? offset)).toEqual([3, 4, '5', 6, '7–9', 10]);
  expect(cells.filter(({ state }) => state === 'gap')).toHaveLength(2);
});

test('a log that is cut, by the worker or for want of room, leaves room for dots', () => {
  expect(fitCells([1, 2, 3], false, 90, 30)).toEqual({ shown: [1, 2, 3], indent: 0 });
  expect(fitCells([1, 2, 3], false, 80, 30)).toEqual({ shown: [2, 3], indent: 12 });
  expect(fitCells([1, 2, 3], false, 20, 30)).toEqual({ shown: [], indent: 12 });
  expect(fitCells([1, 2, 3], true, 200, 30)).toEqual({ shown: [1, 2, 3], indent: 12 });
});

test('replicas whose chips find no room are counted', () => {
  const shown = (right: number) =>
    placeChips(['clicks-0 30', 'payments-0 30'], { left: 0, right, middle: 8, height: 16 }, 20).map(({ text }) => text);
  expect([300, 130, 40, 5].map(shown)).toEqual([['clicks-0 30', 'payments-0 30'], ['clicks-0 30', '+1'], ['+2'], []]);
});

function brokerWith(...names: readonly string[]): NodeAt {
  return nodeWith(names.map((name) => ({ name, isLog: true, cells: [], length: 0 })));
}

function nodeWith(queues: readonly Queue[]): NodeAt {
  return { up: true, processes: [{ view: { queues } }] } as never;
}

test('first partitions of two topics differ in hue, also where a broker has only one of them', () => {
  const hues = logHuesIn([brokerWith('payments-0'), brokerWith('clicks-0', 'payments-0')]);
  expect([...hues]).toEqual([
    ['clicks-0', 'k-teal'],
    ['payments-0', 'k-orange'],
  ]);
});

test('a log keeps its hue while the only node of another log is down', () => {
  const before = logHuesIn([brokerWith('payments-0'), brokerWith('clicks-0')]);
  const after = logHuesIn([brokerWith('payments-0'), { ...brokerWith(), up: false }], before);
  expect(after.get('payments-0')).toBe('k-orange');
});

test('of two leaders of a log, the one with the earlier epoch is stale', () => {
  const logs = [0, 1].map((epoch) => ({ name: 'P0', look: 'solid' as const, epoch, cells: [], length: 0 }));
  const nodes = logs.map((log) => nodeWith([log]));
  expect(logs.map((log) => withStaleMark(log, nodes).isStale)).toEqual([true, undefined]);
});
