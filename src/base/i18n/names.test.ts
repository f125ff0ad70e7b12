import { expect, test } from 'vitest';
import { plainNames, slotText } from './names.ts';

test('a packet is named by the label of its sender', () => {
  const names = { ...plainNames, node: (id: string) => ({ n6: 'Denver', '10.0.0.9': 'web' })[id] ?? id };
  expect(slotText('packet', { packet: 'n6.41' }, names)).toBe('Denver.41');
  expect(slotText('packet', { packet: '10.0.0.9.7' }, names)).toBe('web.7');
});
