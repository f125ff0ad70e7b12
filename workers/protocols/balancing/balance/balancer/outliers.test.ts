// Envoy, docs "Outlier detection" and source/common/upstream/outlier_detection_impl.cc.
import { describe, expect, test } from 'vitest';
import type { AddressedIntervention } from '../../../../core/model/intervention.ts';
import type { JsonObject } from '../../../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import type { BalancerState } from '../state.ts';
import { notesOfRun, runSystem, systemOf } from '../testing/system.ts';

const base: JsonObject = { rate: 100, requests: 0, serviceMean: MILLISECOND, ejectAfter: 5, failing: ['S1'] };
const system = (servers: number, seconds: number, config: JsonObject) => ({
  ...systemOf({ clients: 1, servers }, { ...base, ...config }),
  horizon: seconds * SECOND,
});
const set = (second: number, values: JsonObject): AddressedIntervention => ({
  id: `${second}`,
  at: { time: second * SECOND, done: 0, order: 0 },
  do: { kind: 'configure', process: 'balance', set: values },
});
const ejected = (servers: number, config: JsonObject) =>
  notesOfRun(system(servers, 3, config), 'balance.eject').notes.map(({ args }) => args['target']);

describe('max_ejection_percent (since 1.28 without an exception for the first one): (ejected + 1) / servers', () => {
  test('10 %: none of four, one of ten', () => {
    const failing = ['S1', 'S2'];
    expect(ejected(4, { failing })).toEqual([]);
    expect(ejected(10, { failing })).toEqual(['S1']);
    expect(ejected(4, { failing, ejectMost: 50 })).toEqual(['S1', 'S2']);
  });
  test('it is said, and counted from nothing again', () => {
    const { notes } = notesOfRun(system(4, 1, {}), 'balance.spare');
    expect(notes[0]!.args).toMatchObject({ target: 'S1', errors: 5, out: 1, servers: 4, most: 10 });
    // S1 gets every fourth request, 25 in a second, and five make an outlier.
    expect(notes.length).toBe(5);
  });
});

describe('how long', () => {
  const two: JsonObject = { ejectMost: 50, rate: 1 };
  const times = (config: JsonObject, seconds: number) =>
    notesOfRun(system(2, seconds, { ...two, ...config }), 'balance.eject').notes.map(({ args }) => args['seconds']);

  test('base_ejection_time × how often, at most max_ejection_time: 300 s', () => {
    expect(times({ ejectTime: 100 * SECOND }, 1200)).toEqual([100, 200, 300, 300, 300]);
  });
  test('a base time above 300 s is its own limit', () =>
    expect(times({ ejectTime: 400 * SECOND }, 800)).toEqual([400, 400]));

  test('it comes back with the first sweep after that: every 10 s', () => {
    const { notes } = notesOfRun(system(2, 60, { ...two, rate: 10 }), 'balance.return');
    expect(notes.map(({ time }) => time / SECOND)).toEqual([40]);
  });
  test('for each interval without an ejection since it came back, one is forgiven', () => {
    const ejectionsAt = (seconds: number) =>
      (
        runSystem(system(2, seconds, { ...two, rate: 100, ejectTime: SECOND, sweepInterval: SECOND }), undefined, [
          set(6.5, { failing: [] }),
        ]).worldView.state('LB', 'balance') as BalancerState
      ).servers[0]!.ejections;
    // Out until 2 s, 5 s and 9 s.
    expect([6.9, 9.5, 10.5, 11.5, 12.5, 13.5].map(ejectionsAt)).toEqual([3, 3, 2, 1, 0, 0]);
  });
});

describe('who comes back', () => {
  const most: JsonObject = { ejectMost: 50, policy: 'edf' };

  test('after a passed health check at once: it knows nothing of what the requests met', () => {
    const { notes } = notesOfRun(system(4, 1, { ...most, healthInterval: 400 * MILLISECOND }), 'balance.readmit');
    expect(notes.map(({ time }) => Math.round(time / (100 * MILLISECOND)))).toEqual([4, 8]);
  });
  test('has its whole weight: slow start is for those that passed their health checks again', () => {
    const { notes } = notesOfRun(
      system(4, 5, { ...most, ejectTime: SECOND, sweepInterval: SECOND, slowStart: 10 * SECOND }),
      'balance.pick',
      [set(1, { failing: [] })],
    );
    const after = notes.filter(({ time }) => time > 4 * SECOND);
    expect(after.filter(({ args }) => args['server'] === 0).length).toBe(after.length / 4);
  });
});
