// What a client and a server of grpc-js 1.14 did, with the times that their handlers were given.
import { expect, test } from 'vitest';
import { applySettings } from '../../../io/scenarios/settings.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { MICROSECOND, MILLISECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { notes, run, violations, type Run } from '../../../dev/testing/run.ts';
import { link } from '../../shared/scenarios/topology.ts';
import { deadline } from '../scenarios/web/calls.ts';

/** One client and one server on the same machine, whose handler goes on whatever becomes of its call. */
function called(handling: number, config: JsonObject = {}): Run {
  const [process] = deadline.processes;
  const topology = {
    ...deadline.topology,
    nodes: deadline.topology.nodes.slice(0, 2),
    links: [link('phone', 'cart', { latency: 10 * MICROSECOND })],
  };
  const processes = [
    {
      ...process!,
      config: {
        ...process!.config,
        chain: ['phone', 'cart'],
        calls: 1,
        deadline: 0,
        heeds: false,
        handling: [handling * MILLISECOND],
        ...config,
      },
    },
  ];
  const done = run(applySettings({ ...deadline, parameters: [], topology, processes }, {}, registry), deadline.horizon);
  expect(violations(done)).toEqual([]);
  return done;
}

const atServer = (done: Run): readonly string[] =>
  ['calls.begin', 'calls.answer', 'calls.unheeded', 'calls.vain', 'calls.refuse']
    .flatMap((key) => notes(done, key).map(({ time }) => ({ key, time })))
    .toSorted((a, b) => a.time - b.time)
    .map(({ key }) => key);
const ends = (done: Run): readonly unknown[] =>
  notes(done, 'calls.end').map(({ args }) => [args['status'], Math.round(Number(args['took']) / 10) * 10]);

test('an ordinary call starts, finishes and is answered', () => {
  const done = called(1);
  expect([atServer(done), ends(done)]).toEqual([['calls.begin', 'calls.answer'], [['OK', 0]]]);
});

test('after a deadline of 100 ms a handler of 300 ms finishes all the same', () => {
  const done = called(300, { deadline: 100 * MILLISECOND });
  expect([atServer(done), ends(done)]).toEqual([
    ['calls.begin', 'calls.unheeded', 'calls.vain'],
    [['DEADLINE_EXCEEDED', 100]],
  ]);
});

test('cancelled after 80 ms, it finishes all the same', () => {
  const done = called(300, { cancelAfter: 80 * MILLISECOND });
  expect([atServer(done), ends(done)]).toEqual([['calls.begin', 'calls.unheeded', 'calls.vain'], [['CANCELLED', 80]]]);
});

test('a server that shuts down after 100 ms finishes its call, and refuses the next one', () => {
  const done = called(250, { calls: 2, interval: 150 * MILLISECOND, shutDownAt: 100 * MILLISECOND });
  expect([atServer(done), ends(done)]).toEqual([
    ['calls.begin', 'calls.refuse', 'calls.answer'],
    [
      ['UNAVAILABLE', 0],
      ['OK', 250],
    ],
  ]);
});
