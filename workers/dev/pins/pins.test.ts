// No change to a built-in scenario, or to what it gives, lands unnoticed; and every earlier definition can be restored.
import { beforeAll, describe, expect, test } from 'vitest';
import { definitionAt } from '../../io/recordings/revisions.ts';
import { readScenario } from '../../io/scenarios/scenario.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { pinnedIds, readPin } from './files.ts';
import { changeOf, hashOf, runToHorizon } from './pin.ts';

/** What a scenario is there to show: a check that fails on the way. */
const failing: { readonly [id: string]: readonly string[] } = {
  'routing-policies-never-settle': ['path-vector.settles'],
  'maelstrom-lost-message': ['maelstrom.valid', 'maelstrom.strictly-valid'],
};

/** The scenarios with an outage that no intervention just precedes: from a load, a setting or a program's own act. */
const failsByItself = new Set([
  'balance-health-flapping',
  'balance-plain-or-weighted',
  'balance-unequal',
  'broker-expiry',
  'broker-full-queue',
  'broker-rabbitmq-memory-alarm',
  'broker-rabbitmq-vhosts',
  'broker-slow-subscriber',
  'broker-unroutable',
  'coordination-fencing',
  'message-deadline',
  'message-slow-subscriber',
  'message-storm',
  'message-stream',
  'message-who-waits',
  'paxos-two-proposers',
  'raft-joint',
  'raft-lease-chaos',
  'raft-membership',
  'raft-transfer',
  'system-cache-stampede',
  'system-grpc-one-pod',
  'system-late-autoscaler',
  'system-scale-out',
]);

/** The scenarios whose outage lasts to the horizon. Every other one recovers, and has to say so. */
const neverRecovers = new Set([
  'balance-health-flapping',
  'balance-plain-or-weighted',
  'balance-unequal',
  'broker-lag',
  'broker-rabbitmq-memory-alarm',
  'broker-rebalance',
  'broker-stuck-request',
  'broker-unclean-election',
  'commit-blocked',
  'message-deadline',
  'message-slow-subscriber',
  'message-storm',
  'message-who-waits',
  'paxos-two-proposers',
  'raft-disruptive',
  'system-grpc-one-pod',
  'system-metastable',
  'system-scale-out',
]);

test('no scenario is removed or renamed: links name it by its id', () => {
  expect(builtinScenarios.map(({ id }) => id)).toEqual(expect.arrayContaining(pinnedIds()));
});

describe.each(builtinScenarios.map((scenario) => [scenario.id, scenario] as const))('%s', (id, scenario) => {
  const pin = readPin(id);
  let run: ReturnType<typeof runToHorizon>;
  beforeAll(() => {
    run = runToHorizon(pin?.definition ?? scenario, registry);
  });

  test('has its pinned definition, and gives the pinned digest and metrics at its horizon', () => {
    expect(changeOf(scenario, pin, run.outcome)?.advice).toBeUndefined();
  });

  test('runs to its horizon without a violation, unless it shows one, and routers come to rest', () => {
    expect(run.outcome.violations.map(({ invariant }) => invariant)).toEqual(failing[id] ?? []);
    // In the other families, a client may go on asking to the end.
    const mustSettle = scenario.family === 'routing' && !failing[id];
    expect(mustSettle && !run.isSettled).toBe(false);
  });

  test('raises no alarm without a cause, and ends its outages unless it shows one that lasts', () => {
    const { outages } = run.report;
    expect({
      failsByItself: outages.some(({ cause }) => cause === null),
      neverRecovers: outages.some(({ to }) => to === null),
    }).toEqual({ failsByItself: failsByItself.has(id), neverRecovers: neverRecovers.has(id) });
  });

  test.each(Object.entries(pin?.earlier ?? {}))(
    'is restored to revision %s, which is still a valid scenario',
    async (revision, hash) => {
      const definition = (await definitionAt(pin!.definition, Number(revision))) ?? {};
      expect(hashOf(definition)).toBe(hash);
      expect(readScenario(definition, registry).id).toBe(id);
    },
  );
});
