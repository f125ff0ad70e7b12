import { expect, test } from 'vitest';
import { isolated } from './isolate.ts';
import { slotText, type DisplayNames } from './names.ts';

const names: DisplayNames = { node: (id) => (id === 'a' ? '\u202eabc' : id), link: () => `${isolated('\u202eabc')}–b` };

test('a name that turns its line round does so for itself alone, whatever stands in it', () => {
  expect(slotText('node', { node: 'a' }, names)).toBe('\u2068\u202eabc\u2069');
  expect(slotText('label', { label: 'ירושלים' }, names)).toBe('\u2068ירושלים\u2069');
  expect(isolated('\u2069\u202eabc')).toBe('\u2068\u202eabc\u2069');
});

test('of the two names of a link, each stands for itself', () => {
  expect(slotText('link', { link: 'a-b' }, names)).toBe('\u2068\u202eabc\u2069–b');
});

test('all other names stay as they are', () => {
  expect(['Zürich', '北京', 'a–b', '\u200eA'].map(isolated)).toEqual(['Zürich', '北京', 'a–b', '\u200eA']);
});
