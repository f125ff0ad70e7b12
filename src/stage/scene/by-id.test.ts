import { expect, test } from 'vitest';
import { ById } from './by-id.ts';

const item = (id: string): { readonly spec: { readonly id: string } } => ({ spec: { id } });

test('of the next frame only what differs has changed, and what is gone is not found', () => {
  const [a, b, c, later] = [item('a'), item('b'), item('c'), item('b')];
  const found = new ById();
  found.update([a, b, c]);
  expect(found.update([a, later, c])).toEqual([later]);
  expect(found.get('b')).toBe(later);
  found.update([later, c]);
  expect(['a', 'b', 'c'].map((id) => found.get(id))).toEqual([undefined, later, c]);
});
