// What a cut would move is what it does move, whatever protocol finds the ways.
import { expect, test } from 'vitest';
import type { Detours } from '../core/contract/types.ts';
import { link } from '../protocols/shared/scenarios/topology.ts';
import { detoursOf } from './detours.ts';
import { KeyframeStore } from '../core/tape/keyframes.ts';
import { Tape } from '../core/tape/tape.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { SECOND } from '../core/model/time.ts';
import { registry } from '../protocols/registry.ts';
import { plainNode, routingScenario } from '../protocols/routing/scenarios/build.ts';
import { finish } from '../dev/testing/small.ts';

/** What is said of a link of this run at a time. */
function saidAt(scenario: Scenario, seconds: number, id: string): Detours | null {
  const tape = Tape.start(
    { scenario, seed: scenario.seed, registry, interventions: scenario.interventions },
    new KeyframeStore(1e7),
  );
  return finish(detoursOf(tape, finish(tape.locate(seconds * SECOND)), id));
}

/** From a to b directly, over c (cheaper), or over d and e; data from a to b. */
const networkOf = (
  protocol: string,
  config: { readonly [name: string]: string | readonly string[] | boolean } = {},
): Scenario =>
  routingScenario({
    id: 'routing-test',
    text: { en: { title: '', watch: '', try: '' }, zh: { title: '', watch: '', try: '' } },
    nodes: ['a', 'b', 'c', 'd', 'e', 'z'].map(plainNode),
    links: [
      link('a', 'b', { cost: 1 }),
      link('a', 'c', { cost: 2 }),
      link('b', 'c', { cost: 2 }),
      link('a', 'd', { cost: 2 }),
      link('d', 'e', { cost: 2 }),
      link('b', 'e', { cost: 2 }),
      link('b', 'z', { cost: 1 }),
    ],
    processes: [
      { protocol, nodes: 'all', config },
      { protocol: 'probe', nodes: 'all', config: { from: 'a', to: 'z', interval: SECOND / 10, count: 0 } },
    ],
  });

test.each(['link-state', 'distance-vector', 'path-vector'])(
  '%s: the data goes the next way, and without one it does not arrive',
  (protocol) => {
    const scenario = networkOf(protocol, protocol === 'path-vector' ? { aigp: true } : {});
    expect(saidAt(scenario, 60, 'a-b')).toEqual({
      gains: [
        { link: 'a-c', more: 1 },
        { link: 'b-c', more: 1 },
      ],
      stranded: 0,
    });
    expect(saidAt(scenario, 60, 'd-e')).toEqual({ gains: [], stranded: 0 });
    expect(saidAt(scenario, 60, 'b-z')).toEqual({ gains: [], stranded: 1 });
  },
);

test('a policy counts, not only the cost: who allows no way over c goes round', () => {
  const rankings = ['a b z', 'a d e b z', 'b z', 'e b z', 'd e b z'];
  const scenario = networkOf('path-vector', { origins: ['z'], rankings });
  expect(
    saidAt(scenario, 60, 'a-b')
      ?.gains.map(({ link: id }) => id)
      .toSorted(),
  ).toEqual(['a-d', 'b-e', 'd-e']);
});

test('what is done later does not count', () => {
  const scenario = networkOf('link-state');
  const later = {
    id: 'later',
    at: { time: 61 * SECOND, done: 0, order: 0 },
    do: { kind: 'cut', link: 'a-c' },
  } as const;
  expect(saidAt({ ...scenario, interventions: [later] }, 60, 'a-b')?.gains.map(({ link: id }) => id)).toEqual([
    'a-c',
    'b-c',
  ]);
});
