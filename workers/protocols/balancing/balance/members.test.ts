import { expect, test } from 'vitest';
import { Kernel } from '../../../core/kernel/kernel.ts';
import { SECOND } from '../../../core/model/time.ts';
import { actions, eventsOf, linkOf, nodeOf, scenarioOf, setupOf } from '../../../dev/testing/small.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { balanceDefinition } from './definition.ts';
import { balanceSettings } from './settings.ts';

test.each(balanceSettings.policy.choices)('%s: a copy replaces a busy server, and no request is lost', (policy) => {
  const config = {
    policy,
    balancers: ['lb'],
    servers: ['a'],
    weights: [3],
    speeds: [0.5],
    rate: 50,
    requests: 50,
    serviceMean: SECOND / 50,
    healthInterval: SECOND / 2,
  };
  const topology = { nodes: ['c', 'lb', 'a'].map(nodeOf), links: [linkOf('c', 'lb'), linkOf('lb', 'a')] };
  const changes = [
    { kind: 'add-node', node: nodeOf('b'), like: 'a' },
    { kind: 'add-link', link: linkOf('lb', 'b') },
    { kind: 'remove-node', node: 'a', leaves: true },
  ] as const;
  const scenario = scenarioOf(topology, [{ protocol: 'balance', nodes: 'all', config }]);
  const kernel = new Kernel(setupOf(scenario, [balanceDefinition], actions([SECOND / 2, { kind: 'redraw', changes }])));
  const replies = eventsOf(kernel, 5 * SECOND).flatMap((event) => notesOf(event, 'balance.reply'));
  expect(replies.filter(({ status }) => status === 200)).toHaveLength(50);
  expect(replies.some(({ target }) => target === 'b')).toBe(true);
  expect(kernel.worldView.nodes).toEqual(['c', 'lb', 'b']);
  expect(kernel.worldView.config('b', 'balance')).toMatchObject({ weights: [3, 3], speeds: [0.5, 0.5] });
  expect(kernel.world.violations).toEqual([]);
});
