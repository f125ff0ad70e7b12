import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { catalog } from '../../protocols/registry.ts';
import { netsplit } from '../command.ts';
import { say, temporaryFile, temporaryFolder } from '../testing/terminal.ts';

/** Runs a command with `--json`, and presses Ctrl+C when its progress says something. */
async function interrupted(when: RegExp, line: string, ...more: string[]) {
  const controller = new AbortController();
  let out = '';
  let error = '';
  const status = await netsplit(
    [...line.split(' '), ...more, '--json'],
    {
      write: (text) => void (out += text),
      fail: (text) => void (error += `${text}\n`),
      progress: (text) => (when.test(text) ? controller.abort(130) : undefined),
      catchInterrupt: () => controller.signal,
    },
    catalog,
  );
  return { status, out, error, result: JSON.parse(out) as unknown };
}

const digestIn = (file: string): string => (JSON.parse(readFileSync(file, 'utf8')) as { digest: string }).digest;

const slow = { timeout: 60_000 };

test('a hunt prints what it has tried, and writes its first failure without shrinking it', slow, async () => {
  const file = path.join(temporaryFolder(), 'failure.json');
  const line = 'hunt routing-ring --seeds 1..8 --bug flood-without-sequence --shrink --out';
  const { status, error, result } = await interrupted(/ 1 failed/, line, file);
  expect(result).toMatchObject({ interrupted: true, violations: expect.arrayContaining([expect.anything()]) });
  expect([status, error]).toEqual([1, expect.stringMatching(/not made small.*\n.*the result is partial\n$/)]);
  expect(result).toMatchObject({ recording: { digest: digestIn(file) } });
});

test('a hunt that has found nothing does not pass, nor does a merge of it', slow, async () => {
  const { status, out, result } = await interrupted(/^1 of/, 'hunt routing-ring --seeds 1..4 --effort 0');
  expect([status, result]).toMatchObject([130, { interrupted: true, tried: 1, fine: 1 }]);
  const merged = await say(['hunt', '--merge', temporaryFile('shard.json', out)]);
  expect([merged.status, merged.out]).toEqual([130, expect.stringMatching(/tried +1, then interrupted/)]);
});

test('explore prints and writes the violation that it has found', slow, async () => {
  const file = path.join(temporaryFolder(), 'failure.json');
  const { status, error, result } = await interrupted(
    / 1 violated/,
    'explore paxos-count --bug no-promise --out',
    file,
  );
  expect([status, result]).toMatchObject([1, { interrupted: true, complete: false, violations: [{}] }]);
  expect(error).toMatch(/^netsplit: interrupted after \d+ states: the result is partial\n$/);
  expect((await say(['replay', file])).status).toBe(0);
});

test('a run prints how far it came, and leaves an earlier file as it was', slow, async () => {
  const tape = temporaryFile('tape.jsonl', 'earlier');
  const { status, error, result } = await interrupted(/^512 /, 'run raft-chaos --tape', tape);
  const upToThere = JSON.parse((await say(['run', 'raft-chaos', '--events', '512', '--json'])).out) as object;
  expect([status, result]).toEqual([130, { ...upToThere, interrupted: true }]);
  expect(error).toContain('--events 512 writes the run up to here');
  expect([readFileSync(tape, 'utf8'), readdirSync(path.dirname(tape))]).toEqual(['earlier', ['tape.jsonl']]);
});

const SYSTEM = `
parts:
  users: { is: clients, rate: 5/s, calls: api }
  api: { is: service }
`;

test(
  'the JSON of weak-spots has empty `fixes` for a failure that its search for fixes has not reached',
  slow,
  async () => {
    const file = temporaryFile('system.yaml', SYSTEM);
    const { result } = await interrupted(/^1 of 1 /, 'weak-spots --faults crash --fixes', file);
    expect(result).toMatchObject({ spots: [{ fixes: [] }] });
  },
);

// Planning is synchronous, so a caught signal would wait for its end.
test.each([
  ['weak-spots --seeds 1..2', /^seed 2 /],
  ['report --seeds 1..2 --out FILE', /^seed 2 /],
  ['compare SYSTEM --weak-spots --seeds 1..2', /^seed 2 /],
  ['sweep --vary api.workers=1,2', /^0 of/],
  ['hunt --seeds 1..2', /^0 of/],
])('%s leaves Ctrl+C to the system until it has planned', slow, async (line, lastStep) => {
  const files = { FILE: path.join(temporaryFolder(), 'out.html'), SYSTEM: temporaryFile('system.yaml', SYSTEM) };
  const args = line.split(' ').map((word) => (word === 'FILE' || word === 'SYSTEM' ? files[word] : word));
  const steps: string[] = [];
  const terminal = {
    write() {},
    fail() {},
    progress: (text: string) => void steps.push(text),
    catchInterrupt() {
      steps.push('caught');
      return AbortSignal.abort(130);
    },
  };
  const status = await netsplit(args.toSpliced(1, 0, files.SYSTEM), terminal, catalog);
  expect([status, ...steps.slice(-2)]).toEqual([130, expect.stringMatching(lastStep), 'caught']);
});
