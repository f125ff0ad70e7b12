import { expect, test } from 'vitest';
import type { Parameter } from '../../../workers/core/model/scenario.ts';
import { MILLISECOND } from '../../../workers/core/model/time.ts';
import { formatValue, listStops, writeValue } from './values.ts';

const setting = 'x';

test('a logarithmic slider stops at round values, and at half and twice its default', () => {
  const stops = listStops({ setting, from: 18, to: 150 }, { type: 'number' }, [70]);
  expect(stops).toEqual([18, 20, 30, 35, 40, 50, 60, 70, 80, 100, 140, 150]);
});

test('a whole number stops at no fraction, and a share has no binary noise', () => {
  expect(listStops({ setting, from: 1, to: 5 }, { type: 'integer' }, [3])).toEqual([1, 2, 3, 4, 5]);
  expect(listStops({ setting, from: 0, to: 0.4, step: 0.1 }, { type: 'number' }, [0])).toEqual([0, 0.1, 0.2, 0.3, 0.4]);
});

test('a value beyond the ends is a stop', () => {
  expect(listStops({ setting, from: 1, to: 2, step: 1 }, { type: 'integer' }, [1, 9])).toEqual([1, 2, 9]);
});

test('stops are round in the slider’s own unit', () => {
  const slider = { setting, from: 5 * MILLISECOND, to: 15 * MILLISECOND, unit: { en: 'km', zh: 'km', size: 5_000 } };
  const latency: Parameter = { name: setting, type: 'duration', default: 0, sets: [] };
  const written = listStops(slider, latency, []).map((value) => formatValue(slider, latency, value, 'en'));
  expect(written).toEqual(['1,000 km', '1,500 km', '2,000 km', '3,000 km']);
});

test('a slider changes one item of a list, or all', () => {
  const slider = { setting, from: 1, to: 9 };
  expect(writeValue({ ...slider, item: 2 }, [3, 1], 7)).toEqual([3, 1, 7]);
  expect(writeValue(slider, [3, 1], 7)).toEqual([7, 7]);
});
