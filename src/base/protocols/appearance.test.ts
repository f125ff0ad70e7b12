import { expect, test } from 'vitest';
import { glyphOf, loadAppearances } from './appearance.ts';

test('the kinds of an algorithm’s messages differ in shape and in hue, whatever their names', async () => {
  await loadAppearances(['five-kinds']);
  const glyphs = ['Ping', 'Pong', 'Vote', 'Ack', 'Nack'].map((kind) => glyphOf({ kind }, 'five-kinds'));
  expect([new Set(glyphs.map(({ shape }) => shape)).size, new Set(glyphs.map(({ hue }) => hue)).size]).toEqual([5, 5]);
  expect(glyphOf({ kind: 'Pong' }, 'five-kinds')).toBe(glyphs[1]);
});
