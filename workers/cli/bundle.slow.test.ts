// The built command line, run by plain Node: what a person has.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, watch } from 'node:fs';
import path from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { say, temporaryFile, temporaryFolder } from './testing/terminal.ts';

const program = path.join(import.meta.dirname, 'netsplit.js');
const netsplit = (...args: string[]) => spawnSync(process.execPath, [program, ...args], { encoding: 'utf8' });

test('prints one JSON document and nothing else, exit status 0', { timeout: 60_000 }, () => {
  const { status, stdout, stderr } = netsplit('run', 'routing-abilene', '--events', '100', '--json');
  expect([status, stderr]).toEqual([0, '']);
  expect(JSON.parse(stdout)).toMatchObject({ scenario: 'routing-abilene', events: 100 });
});

test(
  'hunts in threads that run the same file, and finds what one thread alone finds',
  { timeout: 120_000 },
  async () => {
    const { status, stdout, stderr } = netsplit(
      'hunt',
      'routing-ring',
      '--seeds',
      '1..9',
      '--bug',
      'flood-without-sequence',
      '--shrink',
      '--json',
    );
    expect([status, stderr]).toEqual([1, '']);
    const alone = JSON.parse(
      (await say(['hunt', 'routing-ring', '--seeds', '1..9', '--bug', 'flood-without-sequence', '--shrink', '--json']))
        .out,
    ) as { readonly [part: string]: unknown };
    expect(JSON.parse(stdout)).toEqual({ ...alone, seconds: expect.any(Number), seedsPerSecond: expect.any(Number) });
  },
);

test('the list that the build has written is that of the sources', { timeout: 60_000 }, async () => {
  expect(netsplit('list', '--json').stdout).toBe((await say(['list', '--json'])).out);
});

test('says what is wrong in one line without a stack trace, exit status 2', { timeout: 60_000 }, () => {
  const { status, stdout, stderr } = netsplit('run', 'routing-abilene', '--seed', 'x');
  expect([status, stdout, stderr]).toEqual([
    2,
    '',
    'netsplit: --seed is "x"; a whole number from 0 to 9007199254740991 is expected\n',
  ]);
});

test(
  'npm run netsplit finds and leaves files where it was typed, not at the top of the checkout',
  { timeout: 60_000 },
  () => {
    const build = path.join(import.meta.dirname, '../../build');
    mkdirSync(build, { recursive: true });
    const folder = mkdtempSync(path.join(build, 'typed-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const typed = (line: string) =>
      spawnSync(`npm run -s netsplit -- ${line}`, { cwd: folder, encoding: 'utf8', shell: true });
    expect(typed('run routing-ring --events 50 --tape tape.jsonl')).toMatchObject({ status: 0, stderr: '' });
    expect(existsSync(path.join(folder, 'tape.jsonl'))).toBe(true);
    expect(typed('check tape.jsonl').stderr).not.toContain('no such file');
  },
);

const pair = '{"nodes":[{"id":"a"},{"id":"b"}],"links":[{"source":"a","target":"b"}]}';
const staleRead = '[{"process":0,"type":"invoke","f":"read"},{"process":0,"type":"ok","f":"read","value":1}]';

test.each([
  ['routes', 0, () => [temporaryFile('pair.json', pair), '--json']],
  ['hunt', 1, () => ['routing-ring', '--seeds', '1', '--bug', 'flood-without-sequence']],
  ['explore', 1, () => ['paxos-count', '--bug', 'no-promise']],
  ['check', 1, () => [temporaryFile('history.json', staleRead)]],
])('%s keeps status %i, and is quiet, when its reader has gone', { timeout: 60_000 }, async (command, status, args) => {
  const child = spawn(process.execPath, [program, command, ...args()]);
  let error = '';
  child.stderr.on('data', (chunk) => (error += String(chunk)));
  child.stdout.destroy();
  expect([await once(child, 'close'), error]).toEqual([[status, null], '']);
});

describe.skipIf(process.platform === 'win32')('pipes and signals (needs a POSIX shell)', { timeout: 60_000 }, () => {
  /** Runs a line in an empty folder. */
  function shell(line: string) {
    const script = `netsplit() { "$0" "${program}" "$@"; }; ${line}`;
    return spawnSync('sh', ['-c', script, process.execPath], { cwd: temporaryFolder(), encoding: 'utf8' });
  }

  test.each([
    ['a pipe', '/dev/stdout | cat'],
    ['a file that the shell has opened', '/dev/stdout > out; cat out'],
    ['a named pipe', 'fifo > summary & cat fifo; wait; cat summary'],
  ])('writes a tape into %s', (_, rest) => {
    const { stdout, stderr } = shell(`mkfifo fifo; netsplit run routing-ring --events 3 --verbose --tape ${rest}`);
    expect([stdout, stderr]).toEqual([
      expect.stringMatching(/^\{"netsplit".*\n(\{.*\n){3}(.*\n)+scenario +routing-ring/),
      '',
    ]);
  });

  test('keeps status 1 when the reader of the tape has gone', () => {
    const run = 'netsplit run routing-ring --bug flood-without-sequence --events 1500 --tape /dev/stdout';
    expect(shell(`{ ${run}; echo $? >&2; } | head -1`).stderr).toBe('1\n');
  });

  test('refuses an output that standard output goes to', () => {
    const said = shell('netsplit run routing-ring --tape out > out');
    expect(said).toMatchObject({ status: 2, stderr: expect.stringContaining('the same file as standard output') });
  });

  test.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('%s leaves no temporary file', async (signal, status) => {
    const tape = temporaryFile('tape.jsonl', 'earlier');
    const child = spawn(process.execPath, [program, 'run', 'raft-chaos', '--until', '1000min', '--tape', tape]);
    const watcher = watch(path.dirname(tape), (change) => {
      if (change !== 'change') return;
      watcher.close();
      child.kill(signal);
    });
    expect(await once(child, 'exit')).toEqual([status, null]);
    expect([readFileSync(tape, 'utf8'), readdirSync(path.dirname(tape))]).toEqual(['earlier', ['tape.jsonl']]);
  });
});
