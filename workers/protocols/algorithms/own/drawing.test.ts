import { expect, test } from 'vitest';
import { builtinOf } from './builtin.ts';
import type { ProtocolDefinition } from './interface.ts';

function declare(picture: Partial<ProtocolDefinition>) {
  return builtinOf({ default: { name: 'drawn', start: () => ({}), receive: (_self, state) => state, ...picture } })
    .presenter;
}

test('an arrow leads to one node, to several or to none', () => {
  const { arrows } = declare({ arrows: () => ({ parent: 'a', fingers: ['b', 'b', 'c'], token: null }) }).project({});
  expect(arrows?.map(({ to }) => to)).toEqual([['a'], ['b', 'c'], []]);
});

test('a vector has no headings, and a long one says that it goes on', () => {
  const { table } = declare({ table: () => Array.from({ length: 20 }, (_cell, at) => at) }).project({});
  expect(table?.map(({ heading, value }) => heading + value).join(' ')).toBe('0 1 2 3 4 5 6 7 8 9 10 …');
});

test('a declared role has its colour', () => {
  const presenter = declare({ role: () => 'tail', roles: { tail: 'teal' } });
  expect(presenter.roles?.[presenter.project({}).role!]).toEqual({ look: 'solid', hue: 'teal' });
});

test('what cannot be drawn is said beside the node', () => {
  const { says, arrows } = declare({ arrows: (state) => ({ parent: state['parent'] }) }).project({ parent: 3 });
  expect([says?.args?.['text'], arrows]).toEqual([expect.stringContaining('arrows'), undefined]);
});
