import { expect, test } from 'vitest';
import { texts } from '../text/scenario-warnings/text.en.ts';
import { RECORDED_KEY } from './warnings.ts';

test('every warning of a reader of recorded traffic is known when its run is opened again', () => {
  const keys = Object.keys(texts).filter((key) => /^warning\.(capture-|har-|log-|spans-|pauses$)/.test(key));
  expect(keys.length).toBeGreaterThan(30);
  expect(keys.filter((key) => !RECORDED_KEY.test(key))).toEqual([]);
});
