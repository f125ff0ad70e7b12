import { expect, test } from 'vitest';
import { jobCells } from './panels.ts';

test.each([
  ['a request', { check: 0, client: 'C1', request: 7, attempt: 1 }, ['C1', 7, 1]],
  ['a health check', { check: 3, client: '', request: 0, attempt: 0 }, ['balance.message.HealthCheck', null, null]],
])('the row of %s in a server’s queue', (_what, job, values) => {
  expect(jobCells(job).map(({ value }) => value)).toEqual(values);
});
