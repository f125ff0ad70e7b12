import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../model/time.ts';
import { HeadlineHistory } from './headlines.ts';

test('samples fall on the steps of the window, so that each covers a whole window', () => {
  const times: number[] = [];
  new HeadlineHistory(60 * SECOND).addBefore(0, 60 * SECOND, (time) => {
    times.push(time);
    return null;
  });
  const late = times.filter((time) => time > 2 * SECOND);
  expect(late.length).toBeGreaterThan(90);
  expect(late.filter((time) => time % (100 * MILLISECOND) !== 0)).toEqual([]);
});
