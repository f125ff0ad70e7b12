// Runs the README's commands as they are printed. `documentedCommands` has those of the manual.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import { course } from '../../protocols/course.ts';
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

test('both languages have the commands that are tested here, and no others', () => {
  expect([...commands.keys()]).toEqual(['weak-spots', 'report', 'hunt', 'maelstrom']);
  for (const text of [english, chinese]) expect(commandsIn(text)).toEqual([...commands.values()]);
});

test.each([
  ['README.md', 'examples/before.yaml'],
  ['README.zh-CN.md', 'examples/before.yaml'],
  ['docs/algorithms.md', 'examples/election.js'],
])('%s shows %s as it is', (page, example) => {
  expect(read(page)).toContain(read(example));
});

test('both languages count the lessons of the course', () => {
  expect(english).toContain(`${course.length} short lessons`);
  expect(chinese).toContain(`${course.length} 节短课`);
});

test('weak-spots prints the quoted table and fix', () => {
  const quoted = blocksOf('text').find(({ file }) => file === 'README.md')!.text;
  const output = run('weak-spots');
  for (const paragraph of quoted.split('\n\n')) expect(output).toContain(paragraph);
  expect(chinese).toContain(quoted);
});

test('the report has the quoted capacity', () => {
  expect(run('report')).toContain('db is the limit');
  const rate = /about ([\d.]+) requests a second/.exec(read('build/report.html'))?.[1];
  expect(english).toContain(`about ${rate} requests a second`);
  expect(chinese).toContain(`约每秒 ${rate} 个请求`);
});

test('hunt finds two leaders in the election', () => {
  expect(run('hunt', 1)).toMatch(/violated +one leader/);
});

test('maelstrom finds a value that the broadcast loses', () => {
  expect(run('maelstrom', 1)).toMatch(/The value \d+ is lost/);
});
