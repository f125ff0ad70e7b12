import { expect, test } from 'vitest';
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { warningsOf } from '../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../io/scenarios/written-warning.ts';
import { registry } from '../registry.ts';
import { run } from '../../dev/testing/run.ts';
import { family } from './scenarios.ts';
import { consulStop as consul, zookeeperStop as zookeeper } from './scenarios/graceful-stop.ts';

const codesOf = (scenario: Scenario) => warningsOf(scenario, registry).map((each) => writtenWarning(each).code);

const set = (scenario: Scenario, protocol: string, config: JsonObject): Scenario => ({
  ...scenario,
  processes: scenario.processes.map((each) =>
    each.protocol === protocol ? { ...each, config: { ...each.config, ...config } } : each,
  ),
});
const without = (scenario: Scenario, protocol: string): Scenario => ({
  ...scenario,
  processes: scenario.processes.filter((each) => each.protocol !== protocol),
  workload: [],
});
const only = (scenario: Scenario, nodes: readonly string[]): Scenario => ({
  ...scenario,
  processes: scenario.processes.map((each) => (each.protocol === 'zookeeper' ? { ...each, nodes } : each)),
});
const asking = (scenario: Scenario, node: string, process: string, request: JsonObject): Scenario => ({
  ...scenario,
  workload: [{ time: SECOND, node, process, request }],
});
const unlinked = { ...zookeeper.topology, links: zookeeper.topology.links.slice(1) };

test('the built-in scenarios give no warning', () => {
  expect(family.scenarios.flatMap(codesOf)).toEqual([]);
});

test.each([
  ['no-servers', set(zookeeper, 'zookeeper', { servers: [] })],
  ['no-servers', set(consul, 'consul', { servers: [''] })],
  ['named-but-absent', only(zookeeper, ['A', 'B', 'C', 'S1', 'S2'])],
  ['named-but-absent', without(consul, 'consul')],
  ['server-not-linked', { ...zookeeper, topology: unlinked }],
  ['zookeeper-server-twice', set(zookeeper, 'zookeeper', { observers: ['S1'] })],
  ['zookeeper-no-server', set(zookeeper, 'zookeeper', { connectTo: ['B'] })],
  ['zookeeper-timeout-bounds', set(zookeeper, 'zookeeper', { minSessionTimeout: 60 * SECOND })],
  ['zookeeper-session-timeout', set(zookeeper, 'zookeeper', { sessionTimeout: SECOND })],
  ['zookeeper-session-timeout', set(zookeeper, 'zookeeper', { sessionTimeout: 60 * SECOND })],
  ['zookeeper-path', set(zookeeper, 'zookeeper', { path: 'locks' })],
  ['zookeeper-storage', set(zookeeper, 'zookeeper', { storage: 'C', recipe: 'number' })],
  ['zookeeper-request-ignored', asking(zookeeper, 'S1', 'zookeeper', { kind: 'sync', path: '/' })],
  ['zookeeper-system-nodes', asking(zookeeper, 'A', 'zookeeper', { kind: 'getData', path: '/zookeeper/config' })],
  ['zookeeper-without-tcp', without(zookeeper, 'tcp')],
  ['zookeeper-no-clients', only(zookeeper, ['S1', 'S2', 'S3'])],
  ['gossip-probe-timeout', set(consul, 'gossip', { probeInterval: 500 * MILLISECOND })],
  ['consul-session-ttl', set(consul, 'consul', { sessionTtl: 5 * SECOND })],
  ['consul-check-interval', set(consul, 'consul', { check: 'interval', checkInterval: 100 * MILLISECOND })],
  ['consul-key', set(consul, 'consul', { lock: '/primary' })],
  ['consul-server-reads', set(consul, 'consul', { readers: ['S1'] })],
  ['consul-without-raft', without(consul, 'raft')],
  ['consul-raft-elsewhere', set(consul, 'consul', { servers: ['S1'] })],
  ['consul-without-gossip', set(consul, 'gossip', { above: '' })],
  ['consul-no-instances', set(consul, 'consul', { readers: ['app', 'db1', 'db2'] })],
  ['consul-request-ignored', asking(consul, 'app', 'consul', { kind: 'fail' })],
] as const)('%s is warned of, and the scenario still runs', (code, scenario) => {
  expect(codesOf(scenario)).toContain(code);
  expect(run(scenario, 6 * SECOND).events).not.toEqual([]);
});
