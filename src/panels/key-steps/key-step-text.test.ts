import { expect, test } from 'vitest';
import type { Configure } from '../../../workers/core/model/intervention.ts';
import { keyStepText } from './key-step-text.ts';

const names = { node: (id: string) => id, link: (id: string) => id };

function stepOf(set: Configure['set'], of?: Configure['of']): string {
  const change: Configure = { kind: 'configure', process: 'balance', node: 'LB', set, ...(of && { of }) };
  return keyStepText({ en: 'In the words of the worker.', zh: '', changes: [change] }, names);
}

test('a step names the server that a change of a list is about', () => {
  expect(stepOf({ draining: ['S2'] }, { node: 'S2' })).toBe('S2 is drained: it gets no new requests.');
  expect(stepOf({ draining: [] }, { node: 'S2' })).toBe('S2 gets new requests again.');
  expect(stepOf({ weights: [1, 1, 5] }, { node: 'S3', place: 2 })).toBe('S3’s weight is now 5.');
});

test('a step leaves several changes at once to the worker', () => {
  expect(stepOf({ draining: [], weights: [1] })).toBe('In the words of the worker.');
});
