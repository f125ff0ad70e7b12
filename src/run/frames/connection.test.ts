import { expect, test } from 'vitest';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { cutOf, linkJoinsEnds, connectedComponents } from './connection.ts';
import { CutLinks } from './cut-links.ts';

test('where a link is cut, and which way', () => {
  expect(cutOf({ cut: [null, null] })).toBeNull();
  expect(cutOf({ cut: [0.3, 0.7] })).toEqual({ at: 0.3, oneWay: null });
  expect(cutOf({ cut: [0.3, null] })).toEqual({ at: 0.3, oneWay: 0 });
  expect(cutOf({ cut: [null, 0.25] })).toEqual({ at: 0.75, oneWay: 1 });
  expect([linkJoinsEnds({ cut: [0.3, null] }), linkJoinsEnds({ cut: [0.3, 0.7] })]).toEqual([true, false]);
});

test('parts are numbered by their first nodes', () => {
  expect(connectedComponents(['a', 'b', 'c', 'd'], [{ ends: ['d', 'b'] }, { ends: ['c', 'nobody'] }])).toEqual([
    0, 1, 2, 1,
  ]);
});

test('a link joins its ends until both directions are cut, by one action or by two', () => {
  const cuts = new CutLinks([{ id: 'a-b', ends: ['a', 'b'] }]);
  const after = (action: Intervention): boolean => (cuts.do(action), cuts.joins('a-b'));
  expect(after({ kind: 'cut', link: 'a-b', from: 'a' })).toBe(true);
  expect(after({ kind: 'partition', cuts: [{ link: 'a-b', from: 'b' }] })).toBe(false);
  expect(after({ kind: 'restore', link: 'a-b' })).toBe(true);
  expect(after({ kind: 'cut', link: 'a-b' })).toBe(false);
  expect(after({ kind: 'heal', links: ['a-b'] })).toBe(true);
  expect(cuts.do({ kind: 'crash', node: 'a' })).toBe(false);
});
