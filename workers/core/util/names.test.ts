import fc from 'fast-check';
import { expect, test } from 'vitest';
import { joinNames, lookUp, splitNames } from './names.ts';

test.each(['constructor', '__proto__', 'toString'])('%s is found only where it was put', (name) => {
  expect([lookUp({}, name), lookUp({ [name]: 1 }, name)]).toEqual([undefined, 1]);
});

test('joined names are split into the same names', () => {
  const names = fc.array(fc.string({ unit: fc.constantFrom('a', ' ', '>', '\\') }), { minLength: 1 });
  const isSame = (given: string[], separator: string): void => {
    expect(splitNames(joinNames(given, separator), separator)).toEqual(given);
  };
  fc.assert(fc.property(names, fc.constantFrom(' ', '>'), isSame), { seed: 1 });
});

test('a backslash escapes a separator or a backslash, and nothing else', () => {
  expect(splitNames(String.raw`A New\ York lab\pc`)).toEqual(['A', 'New York', String.raw`lab\pc`]);
});
