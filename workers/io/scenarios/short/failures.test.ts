import { expect, test } from 'vitest';
import { listGoals, listStatedFailures } from '../../../core/model/stated-failures.ts';
import { registry } from '../../../protocols/registry.ts';
import { withExpectations } from '../expectations.ts';
import { expandShort } from './expand.ts';
import { shortened } from './shorten.ts';

const parts = {
  users: { is: 'clients', rate: '20/s', calls: 'api' },
  api: { is: 'service', count: 2, region: ['a', 'b'] },
};
const read = (more: object) => expandShort({ parts, ...more }, registry).scenario;

test('failures change nothing in a run', () => {
  const failures = [
    { crash: 'api', every: '30d', for: '1h' },
    { configure: 'api', set: { errors: '50%' }, every: '1y', for: '20min' },
    { 'rolling-update': 'api', every: '1d' },
  ];
  const events = [{ at: '1s', configure: 'api', set: { work: '50ms' }, for: '1s' }];
  expect({ ...read({ failures, events }), source: null }).toEqual({ ...read({ events }), source: null });
});

test.each([
  ['90s', 90],
  ['1.5 h', 5400],
  ['30d', 2_592_000],
  ['2 weeks', 1_209_600],
  ['1y', 31_536_000],
  ['３天', 259_200],
])('every %s is %d seconds', (every, everyS) => {
  const { source } = read({ failures: { crash: 'a', every, for: '1s' } });
  expect(listStatedFailures(source!.document)).toEqual([
    { fault: 'crash', target: 'a', event: { crash: 'a' }, everyS, forS: 1 },
  ]);
});

test('each mistake in a failure gets one sentence with its place', () => {
  const messageOf = (failure: unknown): string => {
    try {
      return `read: ${read({ failures: [failure] }).id}`;
    } catch (error) {
      return (error as Error).message;
    }
  };
  const mistakes = [
    { crash: 'apu', every: '1d', for: '1h' },
    { crash: 'api', for: '1h' },
    { crash: 'api', every: '1d' },
    { crash: 'api', every: 30, for: '1h' },
    { crash: 'api', every: '1m', for: '1s' },
    { crash: 'api', every: '1h', for: '2h' },
    { crash: 'api', at: '1s', every: '1d', for: '1h' },
    { 'rolling-update': 'api', every: '1d', for: '1h' },
    { configure: 'api', set: { erors: '1%' }, every: '1d', for: '1h' },
    { restart: 'api', every: '1d' },
    'api',
  ];
  expect(mistakes.map(messageOf)).toMatchInlineSnapshot(`
    [
      "failures[0].crash is "apu", and the scenario has no such thing (did you mean "api"?).",
      "failures[0].every is missing.",
      "failures[0].for is missing.",
      "failures[0].every is 30; a time above 0 is expected, such as 90s, 20min, 2h, 30d or 1y.",
      "failures[0].every is "1m"; a time above 0 is expected, such as 90s, 20min, 2h, 30d or 1y.",
      "failures[0].for must be shorter than “every”, the time from one start to the next.",
      ""failures[0].at" is not known here; leave it out, or use a key such as every.",
      ""failures[0].for" is not known here; leave it out.",
      ""failures[0].set.erors" is not known here (did you mean "errors"?).",
      "failures[0] does not say what happens; the usual keys are crash, pause, cut, partition, configure, set-link, stop, rolling-update, rolling-restart.",
      "failures[0] does not say what happens; the usual keys are crash, pause, cut, partition, configure, set-link, stop, rolling-update, rolling-restart.",
    ]
  `);
});

test('a goal stays in the source, and no run judges it', () => {
  const written = read({ expect: ['availability >= 99.9%', 'failed == 0'] });
  const scenario = withExpectations(written, ['users.availability>=99%', 'late == 0'], registry);
  expect(scenario.expect).toEqual(['failed == 0', 'late == 0']);
  expect(listGoals(shortened(scenario, registry).document)).toEqual([
    'availability >= 99.9%',
    'users.availability>=99%',
  ]);
  expect(() => read({ expect: ['availability >= 99.9'] })).toThrow(/99\.9/);
});
