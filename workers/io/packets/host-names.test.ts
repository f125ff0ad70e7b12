import { expect, test } from 'vitest';
import { HostNames } from './host-names.ts';

test('nodes keep their labels where they can, and no two get one name', () => {
  const labels = { a: 'New York', b: 'New_York', c: 'New_York_2', d: 'Router', e: 'Router', f: 'd', g: '' };
  const names = new HostNames(
    Object.entries(labels).map(([id, label]) => ({ id, label })),
    (name) => name.replaceAll(' ', '_'),
  );
  const given = [...Object.keys(labels), 'New York'].map((id) => names.of(id));
  expect(given).toEqual(['New_York_3', 'New_York', 'New_York_2', 'd', 'e', 'd_2', 'g', 'New_York_4']);
});
