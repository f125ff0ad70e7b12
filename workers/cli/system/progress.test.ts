import { expect, test } from 'vitest';
import { catalog } from '../../protocols/registry.ts';
import { netsplit } from '../command.ts';
import { progressLine } from './progress.ts';
import { temporaryFile } from '../testing/terminal.ts';

/** What a screen of 20 columns is shown of texts, each at its time (ms). */
function shown(...texts: readonly (readonly [number, string])[]): string[] {
  const lines: string[] = [];
  let now = 0;
  const show = progressLine({ columns: 20, write: (text) => lines.push(text.replace('\r\u001b[K', '')) }, () => now);
  for (const [time, text] of texts) {
    now = time;
    show(text);
  }
  return lines;
}

test('counts are shown ten times a second, and other words at once', () => {
  const lines = shown([0, '9 seeds'], [50, '10 seeds'], [100, '11 seeds'], [101, 'shrinking']);
  expect(lines).toEqual(['9 seeds', '11 seeds', 'shrinking']);
});

test('the line never wraps, and is erased only where there is one', () => {
  expect(shown([0, ''], [1, 'x'.repeat(30)], [2, ''], [500, ''])).toEqual(['x'.repeat(19), '']);
});

const history =
  '{"process":0,"type":"invoke","f":"write","value":1}\n{"process":0,"type":"ok","f":"write","value":1}\n';
const graph = '{"nodes":[{"id":"a"},{"id":"b"}],"links":[{"source":"a","target":"b"}]}';

test.each([
  ['run', () => ['raft-chaos', '--events', '600'], /^512 of 600 events, [\d.]+ s of virtual time$/],
  ['routes', () => [temporaryFile('graph.json', graph)], /^routes of 1 of 2 nodes$/],
  ['hunt', () => ['routing-ring', '--seeds', '1..2', '--effort', '0'], /^2 of 2 seeds, 0 failed$/],
  ['explore', () => ['paxos-count', '--states', '2000'], /^\d+ states, up to \d+ steps away, 0 violated$/],
  ['check', () => [temporaryFile('history.jsonl', history)], /^judging key 1 of 1$/],
])('%s says how far it has come', { timeout: 60_000 }, async (command, args, last) => {
  const texts: string[] = [];
  const terminal = { write: () => undefined, fail: () => undefined, progress: (text: string) => texts.push(text) };
  expect(await netsplit([command, ...args()], terminal, catalog)).toBe(0);
  expect(texts.at(-1)).toMatch(last);
});
