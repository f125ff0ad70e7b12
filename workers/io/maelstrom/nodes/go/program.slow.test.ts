import { beforeAll, describe, expect, test } from 'vitest';
import type { NodeProgram } from '../../../../protocols/maelstrom/node.ts';
import { withTimeBudget } from '../../../code/watchdog.ts';
import { programOf } from '../program.ts';
import { drive } from '../testing/drive.ts';
import { addressOf } from './address.ts';
import { built, hasGo, NEEDS_GO } from './testing/build.ts';

describe.runIf(hasGo)(`a node in Go ${NEEDS_GO}`, () => {
  let program: NodeProgram;
  beforeAll(async () => {
    program = await programOf(addressOf(built('node.go'), ['-v', 'a, b; c']), 'node');
  });

  test('reads lines, also long ones, and prints and logs', () => {
    const lines = ['one', '二'.repeat(10_000)];
    expect(drive(program, lines)).toMatchObject({ lines, log: ['echoed', 'echoed'], failure: undefined });
  });

  test('answers while another goroutine waits for a ticker, in virtual time', () => {
    const { lines, times } = drive(program, ['tick', 'meanwhile']);
    expect(lines).toEqual(['meanwhile', '300ms', '600ms', '900ms']);
    expect(times).toEqual([0, 300, 600, 900]);
  });

  test('has in its log what it writes into a file', () => {
    expect(drive(program, ['file'])).toMatchObject({ log: ['into a file'], failure: undefined });
  });

  test('has its arguments', () => {
    expect(drive(program, ['args']).lines).toEqual(['[-v a, b; c]']);
  });

  test('takes its randomness and its wall clock from the seed', () => {
    const [first, again, other] = [1, 1, 2].map((seed) => drive(program, ['random'], seed).lines);
    expect(again).toEqual(first);
    expect(other!.filter((line) => !first!.includes(line))).toHaveLength(2);
  });

  test.each([
    ['panic', { kind: 'exception', what: 'panic: on purpose', place: expect.stringMatching(/^node\.go:\d+$/) }],
    ['read', { kind: 'missing', what: 'os.ReadFile("settings.json")' }],
    ['seek', { kind: 'missing', what: 'fd_seek (WASI)' }],
    ['exit', { kind: 'exit', what: '3' }],
    ['spin', { kind: 'never-rests' }],
    ['flood', { kind: 'flood' }],
    ['grow', { kind: 'memory' }],
  ])('fails by %s', (command, failure) => {
    expect(drive(program, [command]).failure).toMatchObject(failure);
  });

  // Last, because a program that was stopped does not run again.
  test('is stopped where it copies memory without an end', async () => {
    await expect(withTimeBudget(200, async () => drive(program, ['copy']))).rejects.toThrow('stopped');
  });
});

test.each([
  ['notlin-kvseq-kvok', 'lin-kv+seq-kv'],
  ['nothing', ''],
  ['%s-kv', 'lin-kv+seq-kv+lww-kv+lin-tso'],
])('the address of a module with the texts %s names the services %s', (texts, services) => {
  expect(addressOf(new TextEncoder().encode(texts))).toContain(`;services=${services};`);
});

const EMPTY_MODULE = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);

test.each([
  ['of another compiler', addressOf(EMPTY_MODULE), 'node.module-not-go'],
  ['that is cut short', addressOf(EMPTY_MODULE.subarray(0, 6)), 'node.module-damaged'],
  ['that is no Base64', 'data:application/wasm;base64,!', 'node.module-damaged'],
])('a module %s is refused', async (_what, address, key) => {
  await expect(programOf(address, 'node')).rejects.toMatchObject({ key });
});
