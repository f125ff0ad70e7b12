import { expect, test } from 'vitest';
import { catalog } from '../../protocols/registry.ts';
import { netsplit } from '../command.ts';

test('the findings about a trace follow its model, on standard error', async () => {
  const printed: string[] = [];
  const terminal = { write: () => void printed.push('model'), fail: (line: string) => void printed.push(line) };
  await netsplit(['show', 'examples/trace.json', '--simulate', '--short'], terminal, catalog);
  expect(printed.slice(0, 2)).toEqual(['model', expect.stringContaining('about 19.2 requests a second')]);
});
