// Each rule that can be turned off, and the check that finds it missing. With all rules on, the same runs break
// nothing.
import { expect, test } from 'vitest';
import { huntSeed } from '../../../analysis/hunt/hunt.ts';
import { applySettings } from '../../../io/scenarios/settings.ts';
import { survivableFaults } from '../../../core/model/fault.ts';
import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { registry } from '../../registry.ts';
import { at, run, violations } from '../../../dev/testing/run.ts';
import { poison } from '../scenarios/rabbitmq/poison.ts';
import { brokerRestart } from '../scenarios/rabbitmq/restart.ts';
import { topicExchange } from '../scenarios/rabbitmq/topic.ts';
import { workQueue } from '../scenarios/rabbitmq/work-queue.ts';
import { rabbitmqBugs } from './checks.ts';

/** The power fails while messages wait that were confirmed. */
const powerFailure = [
  at(900 * MILLISECOND, { kind: 'crash', node: 'broker', disk: 'synced' }),
  at(SECOND, { kind: 'restart', node: 'broker' }),
];

/** Heartbeats have had their time by then. */
const AT_REST = 400 * SECOND;

const cases: readonly (readonly [
  bug: string,
  scenario: Scenario,
  invariant: string,
  more?: readonly AddressedIntervention[],
])[] = [
  ['unacknowledged-forgotten', workQueue, 'broker.kept'],
  ['requeued-last', applySettings(workQueue, { set: { publishRate: 20 } }, registry), 'rabbitmq.requeued-first'],
  ['confirmed-unsynced', { ...brokerRestart, interventions: [] }, 'broker.kept', powerFailure],
  ['prefetch-ignored', workQueue, 'rabbitmq.prefetch'],
  ['copy-for-each-binding', topicExchange, 'rabbitmq.one-copy'],
];

test.each(cases.map(([bug, scenario, invariant, more = []]) => ({ bug, scenario, invariant, more })))(
  '$bug',
  ({ bug, scenario, invariant, more }) => {
    const broken = (bugs: readonly string[]): readonly string[] =>
      violations(run({ ...scenario, bugs }, AT_REST, more)).map((said) => said.slice(0, said.indexOf(' ')));
    expect(broken([bug])).toContain(invariant);
    expect(broken([])).toEqual([]);
  },
);

test('every rule has its case', () => expect(cases.map(([bug]) => bug)).toEqual(rabbitmqBugs.map(({ name }) => name)));

test('a dead letter that a power failure puts back into its first queue is not lost', () => {
  expect(huntSeed({ scenario: poison, registry, faults: survivableFaults }, 301).outcome.result).toBe('fine');
});

test('a message that only a consumer still had after a power failure is accounted for when that gives it up', () => {
  const scenario = applySettings(workQueue, { set: { confirms: false } }, registry);
  expect(huntSeed({ scenario, registry, faults: survivableFaults }, 32).outcome.result).toBe('fine');
});
