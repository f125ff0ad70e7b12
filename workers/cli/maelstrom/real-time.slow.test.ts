import { chmodSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { catalog } from '../../protocols/registry.ts';
import { netsplit } from '../command.ts';
import { say, temporaryFile, temporaryFolder, type Said } from '../testing/terminal.ts';

/** Answers every request with what it was given. `also` runs before each answer. */
const echo = (also = ''): string =>
  temporaryFile(
    'node.cjs',
    `require('readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line);
      ${also};
      const answer = { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo };
      console.log(JSON.stringify({ src: dest, dest: src, body: answer }));
    });`,
  );

function script(text: string): string {
  const file = temporaryFile('node.sh', text);
  chmodSync(file, 0o755);
  return file;
}

const TEST = ['maelstrom', 'test', '-w', 'echo', '--node-count', '2', '--time-limit', '0.2', '--rate', '100'];
const tested = async (bin: string, ...flags: string[]): Promise<Said> => say([...TEST, '--bin', bin, ...flags]);

/** A process that has ended but that nobody has waited for yet is gone too. */
function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return process.platform !== 'linux' || !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}

test('real processes get a verdict and their arguments, and leave a recording that needs no program', async () => {
  const out = path.join(temporaryFolder(), 'run.json');
  const bin = echo('console.error(process.argv[2])');
  const { status, out: json, error } = await tested(bin, 'word', '--real', '--json', '--log-stderr', '--out', out);
  expect([status, JSON.parse(json)]).toMatchObject([0, { valid: true, real: true }]);
  expect(error).toContain('n1: word');
  expect(readFileSync(out, 'utf8')).not.toContain(path.dirname(bin));
  expect((await say(['replay', out])).out).toMatch(/digest +the same/);
  const scenario = temporaryFile('scenario.json', JSON.stringify(JSON.parse(readFileSync(out, 'utf8')).scenario));
  expect((await say(['hunt', scenario])).error).toContain('recorded from real processes');
});

test.each([
  ["throw new Error('on purpose')", /has exited with status 1[^]*Its log ends:[^]*Error: on purpose/],
  ["console.log('hello')", /no JSON.*“hello”/],
  ["for (;;) try { require('fs').writeSync(2, 'x'.repeat(1000)) } catch {}", /printed more than 8 MB/],
])('a node that does %s fails the test with a sentence', async (code, sentence) => {
  const { status, out } = await tested(echo(code), '--real');
  expect([status, out]).toEqual([1, expect.stringMatching(sentence)]);
});

test('real processes cannot be shrunk', async () => {
  expect(await tested(echo(), '--real', '--shrink')).toMatchObject({
    status: 2,
    error: expect.stringContaining('--shrink repeats a run'),
  });
});

describe.skipIf(process.platform === 'win32')('programs (needs a POSIX shell)', () => {
  test('that cannot be started say why', async () => {
    expect((await tested(temporaryFile('node.py', '#!/bin/sh'))).error).toContain('chmod +x');
    expect((await tested(script('#!/no/such/interpreter'))).error).toContain('names an interpreter');
  });

  test('that Go has built get a hint', async () => {
    const bin = temporaryFile('node', Buffer.from('#!/bin/sh\n#\xff Go buildinf:', 'latin1'));
    expect((await tested(bin)).error).toContain('GOOS=wasip1 GOARCH=wasm go build');
  });

  test('end at Ctrl+C with their children, even if they ignore signals', async () => {
    const bin = script('#!/bin/sh\ntrap "" INT TERM HUP\ntail -f /dev/null &\necho "pids $$ $!" >&2\nwait');
    const controller = new AbortController();
    const pids: number[] = [];
    const fail = (line: string): void => {
      pids.push(...(/pids (\d+) (\d+)/.exec(line)?.slice(1).map(Number) ?? []));
      if (pids.length === 4) controller.abort(130);
    };
    const terminal = { write() {}, fail, catchInterrupt: () => controller.signal };
    expect(await netsplit([...TEST, '--bin', bin, '--log-stderr'], terminal, catalog)).toBe(130);
    expect(pids).toHaveLength(4);
    await expect.poll(() => pids.filter(isRunning), { timeout: 60_000 }).toEqual([]);
  });
});
