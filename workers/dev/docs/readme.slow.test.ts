// Runs the README's commands as they are printed. `documentedCommands` has those of the manual.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { root } from '../testing/sources.ts';
import { blocksOf } from './testing/examples.ts';

// These are whole searches, and the first command may have to build the program.
vi.setConfig({ testTimeout: 600_000 });

const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const commandsIn = (text: string): string[] => text.match(/^npm run -s netsplit -- .*/gm) ?? [];
const [english, chinese] = [read('README.md'), read('README.zh-CN.md')];
const commands = new Map(commandsIn(english).map((line) => [line.split(' ')[5], line]));

function run(name: string, expectedStatus = 0): string {
  const { status, stdout, stderr } = spawnSync(commands.get(name)!, { shell: true, cwd: root, encoding: 'utf8' });
  expect({ status, stderr }).toMatchObject({ status: expectedStatus });
  return stdout + stderr;
}

function expectQuotedRate(output: string): void {
  const rate = /about ([\d.]+) requests a second/.exec(output)?.[1];
  expect(english).toContain(`about ${rate} requests a second`);
  expect(chinese).toContain(`约每秒 ${rate} 个请求`);
}

test('both languages have the commands that are tested here, and no others', () => {
  expect([...commands.keys()]).toEqual(['weak-spots', 'compare', 'report', 'show', 'hunt', 'maelstrom']);
  for (const text of [english, chinese]) expect(commandsIn(text)).toEqual([...commands.values()]);
});

test.each([
  ['README.md', 'examples/before.yaml'],
  ['README.zh-CN.md', 'examples/before.yaml'],
  ['docs/algorithms.md', 'examples/election.js'],
])('%s shows %s as it is', (page, example) => {
  expect(read(page)).toContain(read(example));
});

test('weak-spots prints the quoted table and fix', () => {
  const quoted = blocksOf('text').find(({ file }) => file === 'README.md')!.text;
  const output = run('weak-spots');
  for (const paragraph of quoted.split('\n\n')) expect(output).toContain(paragraph);
  expect(chinese).toContain(quoted);
});

test('compare says that the timeout has fixed the hang of ads', () => {
  expect(run('compare')).toMatch(/fixed.*ads hangs|ads hangs.*fixed/);
});

test('the report has the quoted capacity', () => {
  expect(run('report')).toContain('db is the limit');
  expectQuotedRate(read('build/report.html'));
});

test('the model of the trace gives way at pay, at the quoted load', () => {
  const output = run('show');
  expect(output).toContain('(pay.workers=2) gives way first');
  expectQuotedRate(output);
});

test('hunt finds two leaders in the election', () => {
  expect(run('hunt', 1)).toMatch(/violated +one leader/);
});

test('maelstrom finds a value that the broadcast loses', () => {
  expect(run('maelstrom', 1)).toMatch(/The value \d+ is lost/);
});
