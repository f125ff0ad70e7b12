// Traces from a file: docs/request-logs.md.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { builtinScenarios, catalog, registry } from '../../protocols/registry.ts';
import { requestedScenario } from '../../service/requested-scenario.ts';
import { InputError } from '../text/input-error.ts';
import { applySettings } from './settings.ts';
import { readTrace } from './trace.ts';

function problemOf(run: () => unknown): string {
  try {
    run();
  } catch (error) {
    if (error instanceof InputError) return error.message;
    throw error;
  }
  return 'none';
}

describe('what is read', () => {
  test('a time a line, in seconds or with its unit; empty lines and remarks are passed over', () => {
    expect(readTrace('# morning\n0.25\r\n\n500ms\n1\n')).toEqual([SECOND / 4, SECOND / 2, SECOND]);
  });
  test('several times in a line, as they are typed', () =>
    expect(readTrace('10ms, 20ms,30 ms')).toEqual([10, 20, 30].map((at) => at * MILLISECOND)));
  test('a table with key and work, columns in any order, fields that may be empty', () => {
    expect(readTrace('\uFEFFKey,time,work\nuser-1,0.1,20ms\n,0.2,\nuser-2,0.3,')).toEqual([
      { time: SECOND / 10, key: 'user-1', work: 20 * MILLISECOND },
      SECOND / 5,
      { time: (3 * SECOND) / 10, key: 'user-2' },
    ]);
  });
  test('in the order of the times; those at the same time as they stand', () => {
    expect(readTrace('time,key\n2,b\n1,x\n2,a')).toEqual([
      { time: SECOND, key: 'x' },
      { time: 2 * SECOND, key: 'b' },
      { time: 2 * SECOND, key: 'a' },
    ]);
  });
  test('a blank text is no request', () => expect(readTrace(' \n')).toEqual([]));
  test('any list of times comes back', () => {
    const times = fc.array(fc.integer({ min: 0, max: Number.MAX_SAFE_INTEGER }));
    fc.assert(
      fc.property(times, (given) => {
        expect(readTrace(given.map((time) => `${time}ns`).join('\n'))).toEqual(given.toSorted((a, b) => a - b));
      }),
    );
  });
});

/** The table of two requests, at 0.25 and 1.5 s, as programs write it. */
const two = [
  { time: SECOND / 4, key: 'ann', work: 20 * MILLISECOND },
  { time: 1.5 * SECOND, key: 'bob' },
];
test.each([
  ['quotes, as spreadsheets and R write them', '"time","key","work"\r\n"0.25","ann","20ms"\r\n"1.5","bob",""\r\n'],
  ['semicolons and decimal commas', 'time;key;work\n0,25;ann;0,02\n1,5;bob;\n'],
  ['decimal commas in quotes', 'time,key,work\n"0,25",ann,"0,02"\n"1,5",bob,'],
  ['tabs, and a title above the names', 'Monday, morning\n\ntime\tkey\twork\n0.25\tann\t20 ms\n1.5\tbob'],
  [
    'further columns, also without a name, and empty rows',
    'id,time,key,work,,\n#1,0.25,ann,20ms,,\n,,,,,\n#2,1.5,bob,,x,',
  ],
  ['units in the names of columns', 'Key,Time (ms),work_us\nann,250,20000\nbob,1500,'],
  ['exponents, and full-width digits', 'time,key,work\n2.5E-1,ann,2e-2\n１.５,bob,'],
  ['a duration as a clock shows it', 'time,key,work\n0:00:00.25,ann,0:00:00.02\n0:00:01.5,bob,'],
])('%s', (_, text) => expect(readTrace(text)).toEqual(two));

test('fields keep separators, quotation marks and line ends that stand in quotes', () => {
  expect(readTrace('time,key\n1,"a,b"\n2,"say ""hi"""\n3,"two\nlines"')).toMatchObject([
    { key: 'a,b' },
    { key: 'say "hi"' },
    { key: 'two\nlines' },
  ]);
});

test.each(['time,key\n', 'time,key\n,\n# none today', '# nothing yet'])('%j is refused: it has no requests', (text) =>
  expect(problemOf(() => readTrace(text))).toContain('The trace has no requests'),
);

test('a key is the same however its accents are written', () => {
  expect(readTrace('time,key\n1,Zoe\u0308\n2,Zo\u00EB')).toMatchObject([{ key: 'Zo\u00EB' }, { key: 'Zo\u00EB' }]);
});

describe('times of a clock count from the first request', () => {
  test.each([
    ['dates', ['2024-01-31T12:00:00.25Z', '2024-01-31 13:00:01.5+01:00']],
    ['dates with points, as a German spreadsheet writes them', ['31.01.2024 12:00:00,25', '31.1.2024 12:00:01,5']],
    ['times of day', ['12:00:00.25', '12:00:01,5']],
    ['seconds since 1970', ['1700000000.25', '1700000001.5']],
    ['milliseconds since 1970', ['1700000000250', '1700000001500']],
    ['microseconds since 1970', ['1700000000250000', '1700000001500000']],
    ['nanoseconds since 1970', ['1700000000250000000', '1700000001500000000']],
  ])('%s', (_, [first, second]) => expect(readTrace(`time\n"${second}"\n"${first}"`)).toEqual([0, 1.25 * SECOND]));
});

test.each([
  ['1\n2\nsoon', 'Line 3: the time is "soon"; seconds such as 0.25,'],
  ['1\n-2', 'Line 2: the time is "-2"; seconds'],
  ['tme,key\n', 'Line 1: no column is called "tme" (did you mean time?)'],
  ['time,wrok\n', 'Line 1: no column is called "wrok" (did you mean work?)'],
  ['key,work\n', 'Line 1: the columns are "key,work"; a column time is expected, and none twice.'],
  ['time,time\n', 'Line 1: the columns are "time,time"'],
  [
    '0.1,3\n0.2,1',
    'Line 1: "0.1,3" may be several times, or a time and something else; a first line that names the columns is expected, such as time,work.',
  ],
  ['0,25\n0,5', 'Line 1: "0,25" may be several times'],
  ['time\n"1,234"', 'Line 2: "1,234" is ambiguous'],
  ['time,key\n1,a\n\n2,b,c', 'Line 4: 3 fields; as many as there are columns are expected, 2.'],
  ['time,key\n1,"a\n2,b\n3,"c"', 'Line 2: a quotation mark is in the middle of a field, or is not closed'],
  ['time,work\n1,fast', 'Line 2: the work is "fast"; seconds'],
  ['time,key\n#DIV/0!,ann', 'Line 2: the time is "#DIV/0!"'],
  [
    'time\n5\n2024-01-31T12:00:00Z',
    'Line 3: the time is "2024-01-31T12:00:00Z", the first one "5"; either all are dates',
  ],
  [
    'time\n2024-01-31T12:00:00Z\n2025-01-31T12:00:00Z',
    'Line 3: the time is "2025-01-31T12:00:00Z", the first one "2024-01-31T12:00:00Z"; no run is longer than 104 days.',
  ],
])('%j: the line is named', (text, problem) => expect(problemOf(() => readTrace(text))).toContain(problem));

describe('a parameter that is a trace', () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'balance')!;
  const configOf = async (set: { readonly [name: string]: string }) =>
    (await requestedScenario({ scenario: scenario.id, set }, catalog)).scenario.processes[0]!.config;

  test('it is read from text, and the requests come by it', async () => {
    expect(await configOf({ trace: '1\n2' })).toMatchObject({
      trace: [SECOND, 2 * SECOND],
      arrivals: 'trace',
      requests: 0,
    });
  });
  test('unless something else is said', async () =>
    expect(await configOf({ trace: '1\n2', arrivals: 'poisson' })).toMatchObject({ arrivals: 'poisson' }));
  test('what is none is refused', () => {
    expect(problemOf(() => applySettings(scenario, { set: { trace: [{ time: 1, user: 'a' }] } }, registry))).toMatch(
      /^trace is .* a trace is expected/,
    );
  });
});

test.each(['2024/01/03 12:00:0#', '2024/1/3 9:00:0#', '2024.01.03 12:00:0#', '2024年1月3日 9:00:0#'])(
  'a date with the year first is read: %s',
  (form) => expect(readTrace(`time\n${form.replace('#', '0')}\n${form.replace('#', '2')}`)).toEqual([0, 2 * SECOND]),
);

test.each(['time\n45294.5\n45294.500012', '45294.5\n45295', 'time;key\n45294,5;a\n45294,51;b'])(
  'a spreadsheet’s dates are not taken for seconds: %j',
  (text) => expect(() => readTrace(text)).toThrow(expect.objectContaining({ key: 'trace.serial' })),
);

test.each(['time (s)\n45294.5\n45295', 'time\n45294\n48000'])('seconds of a day are read: %j', (text) =>
  expect(readTrace(text)).toHaveLength(2),
);
