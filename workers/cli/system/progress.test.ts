import { expect, test } from 'vitest';
import { describeProgress } from '../commands/sweep/sweep.ts';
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

test('the rows above the line are erased with it', () => {
  const written: string[] = [];
  const show = progressLine({ columns: 20, write: (text) => written.push(text) });
  show('2 of 9', ['db crashes', 'db hangs']);
  show('');
  expect(written[0]).toMatch(/db crashes.*\n.*db hangs.*\n2 of 9$/);
  expect(written[1]).toBe(`\r\u001b[K${'\u001b[A\u001b[K'.repeat(2)}`);
});

const design = `parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, count: 2, work: 5ms, calls: db }
  db: { is: database, work: 5ms }`;

test('weak-spots begins with a part that has no equal, and shows its row with the time that remains', async () => {
  const updates: unknown[] = [];
  const terminal = {
    write: () => undefined,
    fail: () => undefined,
    progress: (...all: unknown[]) => updates.push(all),
  };
  await netsplit(['weak-spots', temporaryFile('design.yaml', design), '--faults', 'crash'], terminal, catalog);
  expect(updates).toContainEqual([
    expect.stringMatching(/^1 of 2 failures, about \d+ s left$/),
    [expect.stringMatching(/^db crashes: \d+% of requests fail/)],
  ]);
});

test.each([
  ['1/1', 'These 8000 runs may take many minutes. "netsplit weak-spots --shard"'],
  ['1/100', 'stopped'],
])('shard %s of a thousand seeds says before its second run whether it is long', async (shard, first) => {
  const lines: string[] = [];
  const progress = (text: string): void => {
    if (text.startsWith('seed 2')) throw new Error('stopped');
  };
  const args = ['weak-spots', temporaryFile('design.yaml', design), '--seeds', '1..1000', '--shard', shard];
  await netsplit(args, { write: () => undefined, fail: (line) => lines.push(line), progress }, catalog);
  expect(lines[0]).toContain(first);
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

test('a sweep of many minutes says how long it has left, and names --shard', () => {
  expect(describeProgress(10, 110, 1000)).toBe('10 of 110 runs');
  expect(describeProgress(10, 110, 60_000)).toMatch(/about 10 min left; --shard/);
});
