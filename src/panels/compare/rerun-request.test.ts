// Side by side: the same faults and arrivals for both, what is compared for one.
import { describe, expect, test } from 'vitest';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import { readScenario } from '../../../workers/io/scenarios/scenario.ts';
import { applySettings } from '../../../workers/io/scenarios/settings.ts';
import { builtinScenarios, registry } from '../../../workers/protocols/registry.ts';
import { parametersSet } from '../settings/live-changes.ts';
import { rerunRequestOfPair } from './rerun-request.ts';
import {
  differingSettings,
  differingParameters,
  appliesToOneRun,
  parameterValues,
} from '../../run/settings/compared.ts';

const unequal = builtinScenarios.find(({ id }) => id === 'balance-unequal')!;
const configure = (set: JsonObject) => ({ kind: 'configure', process: 'balance', set }) as const;

describe('what is done in one of two runs alone', () => {
  test.each([
    { policy: 'maglev' },
    { weights: [1, 2, 3, 4] },
    { choices: 3 },
    { policy: 'wrr', weights: [2, 1, 1, 1] },
  ])('sets what its balancers do: %j', (set) => {
    expect(appliesToOneRun(configure(set), unequal)).toBe(true);
  });

  test.each([
    { rate: 200 },
    { speeds: [1, 1, 1, 1] },
    { failing: ['S1'] },
    { draining: ['S1'] },
    { policy: 'wrr', rate: 200 },
  ])('is not what clients ask or servers do: %j', (set) => {
    expect(appliesToOneRun(configure(set), unequal)).toBe(false);
  });

  test('is no fault', () => {
    expect(appliesToOneRun({ kind: 'crash', node: 'S1' }, unequal)).toBe(false);
    expect(appliesToOneRun({ kind: 'cut', link: 'LB-S1' }, unequal)).toBe(false);
  });
});

const storm = builtinScenarios.find(({ id }) => id === 'balance-retry-storm')!;
test('what differs is told, whatever setting it is; the policy names the runs already', () => {
  const settings = { policy: 'round-robin', choices: 2, retryBudget: 20, weights: [1, 1], rate: 100 };
  const differences = (other: JsonObject) => differingSettings(storm, [settings, { ...settings, ...other }]);
  expect(differences({ retryBudget: 1000 })).toEqual(['retryBudget']);
  expect(differences({ policy: 'wrr', choices: 3, rate: 50, weights: [2, 1] })).toEqual(['weights']);
});

describe('two runs that run anew', () => {
  const first = unequal;
  const second = applySettings(unequal, { set: { policy: 'power-of-two' } }, registry);

  /** The settings of both runs of what is opened. */
  function opened(asked: 0 | 1, set: JsonObject, byHand: JsonObject = {}): readonly JsonObject[] {
    const request = rerunRequestOfPair([first, second], asked, { scenario: 'any', set }, byHand);
    const a = applySettings(
      readScenario(JSON.parse(JSON.stringify(request.scenario)), registry),
      { set: request.set ?? {} },
      registry,
    );
    const b = applySettings(a, { set: a.opening.beside ?? {} }, registry);
    return [a, b].map(({ processes }) => processes[0]!.config);
  }

  test('both have what is not compared', () => {
    for (const asked of [0, 1] as const) {
      expect(opened(asked, { rate: 60 })).toMatchObject([
        { rate: 60, policy: 'round-robin' },
        { rate: 60, policy: 'power-of-two' },
      ]);
    }
  });

  test('what is compared is set in the one that was asked', () => {
    expect(opened(0, { weights: [4, 2, 2, 1] })).toMatchObject([{ weights: [4, 2, 2, 1] }, { weights: [1, 1, 1, 1] }]);
    expect(opened(1, { policy: 'maglev' })).toMatchObject([{ policy: 'round-robin' }, { policy: 'maglev' }]);
  });

  test('the other one keeps what was set in it by hand', () => {
    expect(opened(0, { policy: 'wrr' }, { policy: 'maglev', rate: 1 })).toMatchObject([
      { policy: 'wrr' },
      { policy: 'maglev', rate: first.processes[0]!.config['rate'] },
    ]);
  });
});

describe('where no policy names the runs', () => {
  const prevote = builtinScenarios.find(({ id }) => id === 'raft-prevote')!;

  test('two runs may differ in every setting', () => {
    const other = applySettings(prevote, { set: { preVote: false, electionTimeoutMax: 400_000_000 } }, registry);
    expect(
      differingParameters(prevote, [parameterValues(prevote), parameterValues(other)]).map(({ name }) => name),
    ).toEqual(['electionTimeoutMax', 'preVote']);
    const { scenario, set } = rerunRequestOfPair(
      [prevote, other],
      1,
      { scenario: prevote, set: { heartbeatInterval: 50_000_000 } },
      {},
    );
    expect([set, (scenario as typeof prevote).opening.beside]).toEqual([
      {},
      { electionTimeoutMax: 400_000_000, heartbeatInterval: 50_000_000, preVote: false },
    ]);
  });

  test('a scenario that is about a comparison opens with it', () =>
    expect(prevote.opening.beside).toEqual({ preVote: false, checkQuorum: false }));
});

test('what was set by hand are the latest values of parameters; what the scenario sets it sets again', () => {
  const at = { time: 0, done: 0, order: 0 };
  const scenario = { ...unequal, interventions: [{ id: 'scripted', at, do: configure({ rate: 5 }) }] };
  const done = [
    ...scenario.interventions,
    { id: 'i1', at, do: configure({ policy: 'wrr' }) },
    { id: 'i2', at, do: configure({ policy: 'maglev', failing: ['S1'] }) },
  ];
  expect(parametersSet(scenario, done)).toEqual({ policy: 'maglev' });
});
