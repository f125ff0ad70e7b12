import path from 'node:path';
import { expect, test } from 'vitest';
import { say } from '../testing/terminal.ts';

test('each error of a file has a line of its own', async () => {
  const file = path.join(import.meta.dirname, '../../io/fixtures/typed/usual-words.yaml');
  expect(await say(['run', file])).toMatchObject({
    status: 2,
    error: `netsplit: ${file}: 5 errors. Line 2, column 25: Write “rate: 100/s” instead of “rate: 100 rps”.
  Line 3, column 23: Write “count: 3” instead of “replicas: 3”.
  Line 3, column 36: Write “workers: 8” instead of “threads: 8”.
  Line 3, column 48: Write “work: 10ms” instead of “latency: 10ms”.
  Line 4, column 9: Write “is: database” instead of “type: postgres”.
`,
  });
});
