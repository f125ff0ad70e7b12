import { expect, test } from 'vitest';
import { isCompose } from './detect.ts';

test.each([
  ['workers: 4', false],
  ['# workers: 4', true],
  ['environment:\n      workers: 4', true],
  ['environment:\n      A: b\n    workers: 4', false],
])('a service without an image and with %j is Compose: %s', (lines, expected) => {
  expect(isCompose(`services:\n  web:\n    ports: ['80:80']\n    ${lines}\n`)).toBe(expected);
});
