import { expect, test } from 'vitest';
import { link } from '../../../workers/protocols/shared/scenarios/topology.ts';
import type { LinkAt, NodeAt } from '../../run/state/types.ts';
import { linkStateKey } from './link-state.ts';

function keyOfAB(cut: readonly (number | null)[], down: string): string {
  const nodes = ['A', 'B', 'C'].map((id) => ({ spec: { id }, up: id !== down }) as NodeAt);
  return linkStateKey({ spec: link('A', 'B'), state: { cut } } as LinkAt, { nodes });
}

test('a link is not up while a node at either end is down', () => {
  expect(['A', 'B', 'C'].map((down) => keyOfAB([null, null], down))).toEqual([
    'link.node-down',
    'link.node-down',
    'link.up',
  ]);
});

test('a cut is named first, since it outlasts a restart', () => {
  expect([keyOfAB([0.5, 0.5], 'A'), keyOfAB([0.5, null], 'A')]).toEqual(['link.cut', 'link.cut-one-way']);
});
