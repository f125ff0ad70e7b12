// Histories as other tools write them: docs/histories.md.
import { describe, expect, test } from 'vitest';
import { fixture } from '../../io/testing/read.ts';
import { say, temporaryFile } from '../testing/terminal.ts';

const verdictOf = async (text: string | Uint8Array, ...options: readonly string[]): Promise<string> => {
  const { out, error } = await say(['check', temporaryFile('history.jsonl', text), '--json', ...options]);
  return error === ''
    ? (JSON.parse(out) as { readonly verdict: string }).verdict
    : error.replace(/^.*history\.jsonl: /, '').trimEnd();
};
const lines = (...all: readonly (object | string)[]): string =>
  all.map((line) => (typeof line === 'string' ? line : JSON.stringify(line))).join('\n');

/** One client writes `written`, then another reads `read`. */
const writeThenRead = (written: string, read: string): string =>
  lines(
    `{"type": "invoke", "client": "a", "op": "put", "key": "x", "value": ${written}}`,
    '{"type": "ok", "client": "a", "op": "put", "key": "x"}',
    '{"type": "invoke", "client": "b", "op": "get", "key": "x"}',
    `{"type": "ok", "client": "b", "op": "get", "key": "x", "value": ${read}}`,
  );

describe('the order', () => {
  const read = (value: unknown, from: unknown, to: unknown): readonly object[] => [
    { type: 'invoke', client: 'b', op: 'get', key: 'x', time: from },
    { type: 'ok', client: 'b', op: 'get', key: 'x', value, time: to },
  ];
  const write = (from: unknown, to: unknown): readonly object[] => [
    { type: 'invoke', client: 'a', op: 'put', key: 'x', value: 1, time: from },
    { type: 'ok', client: 'a', op: 'put', key: 'x', time: to },
  ];

  test.each([
    ['seconds', [1, 2, 3, 4]],
    [
      'nanoseconds since 1970',
      ['1700000000000000001', '1700000000000000002', '1700000000000000003', '1700000000000000004'],
    ],
    [
      'dates, whose zeros at the end are left out',
      ['2024-01-31T12:00:00.1Z', '2024-01-31T12:00:00.12Z', '2024-01-31T12:00:00.123Z', '2024-01-31T12:00:01Z'],
    ],
  ])(
    'is that of the times, though the logs of two clients follow each other: %s',
    async (_, [first, second, third, fourth]) => {
      expect(await verdictOf(lines(...read(null, third, fourth), ...write(first, second)))).toBe('violation');
      expect(await verdictOf(lines(...read(null, first, second), ...write(third, fourth)))).toBe('linearizable');
    },
  );
  test('what touches at one time in two logs may overlap', async () => {
    expect(await verdictOf(lines(...write(2, 3), ...read(1, 1, 2)))).toBe('linearizable');
  });
  test('a line without a time could be anywhere', async () => {
    expect(await verdictOf(lines(...read(null, 3, 4), ...write(1, undefined)))).toBe(
      'line 4: time is missing; the lines are not in the order of their times, so each needs one',
    );
  });
});

describe('two values are equal', () => {
  test.each([
    [
      'whatever the order of their keys',
      '{"a": 1, "b": [{"c": 1, "d": 2}]}',
      '{"b": [{"d": 2, "c": 1}], "a": 1}',
      'linearizable',
    ],
    ['only if all digits are', '1700000000000000002', '1700000000000000001', 'violation'],
    ['not if one is a text', '1700000000000000001', '"1700000000000000001"', 'violation'],
    ['if they are the same number', '1.0', '1', 'linearizable'],
  ])('%s', async (_, written, read, verdict) => expect(await verdictOf(writeThenRead(written, read))).toBe(verdict));

  test('all digits are shown', async () => {
    const { out } = await say([
      'check',
      temporaryFile('h', writeThenRead('1700000000000000002', '1700000000000000001')),
      '--json',
    ]);
    expect(out).toContain('"value": 1700000000000000001,');
  });
});

test.each([
  ['0', '0', 'linearizable'],
  ['0', '1', 'violation'],
  ['free', '"free"', 'linearizable'],
  ['{"a": 1}', '{"a":1}', 'linearizable'],
])('--initial %s, read %s: %s', async (initial, read, verdict) => {
  const history = lines(
    '{"type": "invoke", "client": "b", "op": "get", "key": "x"}',
    `{"type": "ok", "client": "b", "op": "get", "key": "x", "value": ${read}}`,
  );
  expect(await verdictOf(history, '--initial', initial)).toBe(verdict);
});

/** A write of 1, and a read after it; in the words of Jepsen. */
const jepsen = (read: string): readonly (readonly [process: string, type: string, f: string, value: string])[] => [
  ['0', 'invoke', 'write', '1'],
  ['0', 'ok', 'write', '1'],
  ['1', 'invoke', 'read', 'nil'],
  ['1', 'ok', 'read', read],
];

describe('the words of Jepsen', () => {
  const json = (read: string): readonly string[] =>
    jepsen(read).map(
      ([process, type, f, value], index) =>
        `{"type": ":${type}", "process": ${process}, "f": "${f}", "value": ${value.replace('nil', 'null')}, "index": ${index}, "node": "n1"}`,
    );
  const edn = (read: string): readonly string[] =>
    jepsen(read).map(
      ([process, type, f, value], index) =>
        `{:type :${type}, :process ${process}, :f :${f}, :value ${value}, :index ${index}}`,
    );
  const nemesis = '{:type :info, :process :nemesis, :f :start-partition, :value [:isolated {"n1" #{"n2"}}], :index 9}';
  test.each<[string, (read: string) => string]>([
    ['JSON', (read) => lines(...json(read))],
    ['a list', (read) => `[${json(read).join(',\n')}]`],
    ['EDN, with what was done to the machines', (read) => lines(nemesis, ...edn(read), '; the end')],
    ['a vector of EDN', (read) => `[${edn(read).join('\n ')}]`],
    ['records', (read) => lines(...edn(read).map((line) => `#jepsen.history.Op${line}`))],
    [
      'a log',
      (read) =>
        lines(
          ...jepsen(read).map(
            ([process, type, f, value]) => `INFO  jepsen.util - ${process}\t:${type}\t:${f}\t${value}`,
          ),
        ),
    ],
    [
      'keys inside the values',
      (read) =>
        lines(
          ...jepsen(read).map(
            ([process, type, f, value]) => `{:type :${type}, :process ${process}, :f :${f}, :value [7 ${value}]}`,
          ),
        ),
    ],
  ])('%s', async (_, written) => {
    expect([await verdictOf(written('1')), await verdictOf(written('nil'))]).toEqual(['linearizable', 'violation']);
  });

  test('whole numbers of EDN keep their digits', async () => {
    const history = (read: string): string =>
      lines(...edn(read)).replaceAll(':value 1,', ':value 1700000000000000002,');
    expect(await verdictOf(history('1700000000000000001'))).toBe('violation');
  });
});

describe('as files come from elsewhere', () => {
  const history = writeThenRead('"Zürich"', '"Zürich"');
  test('a history with CRLF, a byte order mark, empty lines and comments is read', async () => {
    expect(await verdictOf(`\uFEFF${`# morning\n\n${history}\n`.replaceAll('\n', '\r\n')}`)).toBe('linearizable');
  });
  test('a history in UTF-16 is read', async () =>
    expect(await verdictOf(Buffer.from(`\uFEFF${history}`, 'utf16le'))).toBe('linearizable'));
  test('a code page is named, wherever it shows first', async () => {
    expect(await verdictOf(Buffer.from(`${'\n'.repeat(70_000)}${history}`, 'latin1'))).toBe(
      'Line 70001, column 71: these bytes are not UTF-8, so the file was written in another encoding; save it as UTF-8.',
    );
  });
  test('field names are read in any letter case', async () => {
    expect(
      await verdictOf(
        lines(
          { Type: 'invoke', Client: 1, Op: 'Put', Key: 'x', Value: 1 },
          { Type: 'ok', Client: 1, Op: 'Put', Key: 'x', Value: 1 },
        ),
      ),
    ).toBe('linearizable');
  });
});

test('the whole log of a test is read, and its other lines are counted', async () => {
  const log = lines(
    'INFO [2024-01-31 11:59:59,000] main - jepsen.cli Test options:',
    ' {:concurrency 2,',
    new TextDecoder().decode(fixture('recorded/maelstrom-console.log')),
    'INFO [2024-01-31 12:00:01,000] jepsen worker nemesis - jepsen.util :nemesis\t:info\t:start\t#object[Cut]',
    ' {:process 0, :type :ok, :f :read, :value 9}',
  );
  const { out } = await say(['check', temporaryFile('jepsen.log', log), '--json']);
  expect(JSON.parse(out)).toMatchObject({
    verdict: 'linearizable',
    operations: 5,
    warnings: [{ code: 'history-lines', text: expect.stringContaining('left out: 3, from line 1') as string }],
  });
});
