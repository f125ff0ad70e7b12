import { expect, test } from 'vitest';
import { turned, withKind } from './corrections.ts';
import type { Kinds } from './document.ts';

const settings = { count: { type: 'integer', default: 1, maximum: 9 } } as const;
const kinds: Kinds = [
  { name: 'people', icon: '', settings, arrows: { calls: ['program', 'store'] } },
  {
    name: 'program',
    icon: '',
    settings,
    arrows: { calls: ['program', 'store'], publishes: ['bus'], consumes: ['bus'] },
  },
  { name: 'store', icon: '', settings, arrows: {} },
  { name: 'bus', icon: '', settings: {}, arrows: {} },
];

const chain = {
  parts: {
    users: { is: 'people', calls: 'a' },
    a: { is: 'program', calls: 'b' },
    b: { is: 'program', count: 12, region: 'eu', calls: 'c' },
    c: { is: 'program' },
  },
};

const partsAs = (name: string, kind: string) =>
  withKind(
    chain,
    name,
    kinds.find((each) => each.name === kind)!,
    { kinds, parts: {} },
  )['parts'];

test('the callers of a new broker publish, and its callees consume', () => {
  expect(partsAs('b', 'bus')).toEqual({
    users: chain.parts.users,
    a: { is: 'program', publishes: 'b' },
    b: { is: 'bus', region: 'eu' },
    c: { is: 'program', consumes: 'b' },
  });
});

test('a new store is called by those that it called, and keeps as many instances as it can have', () => {
  expect(partsAs('b', 'store')).toMatchObject({ a: { calls: 'b' }, b: { is: 'store', count: 9 }, c: { calls: 'b' } });
});

test('new clients replace those that called them', () => {
  expect(partsAs('a', 'people')).toEqual({ a: { is: 'people', calls: 'b' }, b: chain.parts.b, c: chain.parts.c });
});

test('an arrow turns only where the kinds allow it', () => {
  expect(turned(chain, { from: 'b', to: 'c', kind: 'calls' }, { kinds, parts: {} })['parts']).toEqual({
    ...chain.parts,
    b: { is: 'program', count: 12, region: 'eu' },
    c: { is: 'program', calls: 'b' },
  });
  expect(turned(chain, { from: 'users', to: 'a', kind: 'calls' }, { kinds, parts: {} })).toBe(chain);
});

test('the clients that a part was given go when an arrow is turned to it', () => {
  const prices = { 'prices-users': { is: 'people', calls: 'prices' }, prices: { is: 'program', calls: 'c' } };
  const drawn = { parts: { ...chain.parts, ...prices } };
  expect(turned(drawn, { from: 'prices', to: 'c', kind: 'calls' }, { kinds, parts: {} })['parts']).toEqual({
    ...chain.parts,
    c: { is: 'program', calls: 'prices' },
    prices: { is: 'program' },
  });
});
