import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  emptyNumberMap,
  numberMapFirst,
  numberMapGet,
  numberMapLast,
  numberMapRemove,
  numberMapSet,
  numberMapValues,
} from './number-map.ts';

const anyKey = fc.oneof(fc.nat(40), fc.nat(5000), fc.integer({ min: 999_999_999_900, max: 999_999_999_999 }));

test('holds what a Map holds, in the order of its keys, and leaves earlier versions as they were', () => {
  const changes = fc.array(fc.tuple(anyKey, fc.option(fc.nat(), { freq: 2 })), { size: 'large' });
  const property = fc.property(changes, (list) => {
    const model = new Map<number, number>();
    let map = emptyNumberMap<number>();
    for (const [drawn, value] of list) {
      const [before, text] = [map, JSON.stringify(map)];
      const key = value === null ? ([...model.keys()][drawn % (model.size + 1)] ?? drawn) : drawn;
      map = value === null ? numberMapRemove(map, key) : numberMapSet(map, key, value);
      if (value === null) model.delete(key);
      else model.set(key, value);
      const values = [...model].sort(([a], [b]) => a - b).map(([, each]) => each);
      expect([map.size, numberMapGet(map, key)]).toEqual([model.size, model.get(key)]);
      expect([numberMapFirst(map), numberMapLast(map), numberMapValues(map)]).toEqual([
        values[0],
        values.at(-1),
        values,
      ]);
      expect(JSON.stringify(before)).toBe(text);
    }
  });
  fc.assert(property, { seed: 1, numRuns: 10 });
});
