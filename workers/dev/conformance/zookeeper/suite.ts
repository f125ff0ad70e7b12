import type { TapeEvent } from '../../../core/model/event.ts';
import type { Intervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../../io/scenarios/written-warning.ts';
import { zookeeperScenario } from '../../../protocols/coordination/scenarios/zookeeper-build.ts';
import { registry } from '../../../protocols/registry.ts';
import { at } from '../../testing/run.ts';
import { notesIn } from '../../../protocols/shared/folds/notes.ts';
import { numbered } from '../../../protocols/shared/scenarios/topology.ts';
import { runBare } from '../run.ts';
import { installDebianPackage } from '../programs.ts';
import type { Simulated, Suite } from '../suite.ts';
import { generate, type Case, type Logs, type ZookeeperStep } from './cases.ts';
import { JAR, runReal } from './real.ts';

/** Time for all effects of a step. A request may wait for a whole attempt to connect. */
function durationOf({ servers, sessionTimeout }: Case, { kind }: ZookeeperStep): number {
  if (kind !== 'requests' && kind !== 'close') return 30 * SECOND;
  return 8 * SECOND + (servers === 1 ? sessionTimeout * MILLISECOND : 0);
}

const FIRST_STEP = 8 * SECOND;

function interventionsOf(step: ZookeeperStep, servers: readonly string[]): Intervention[] {
  if ('server' in step) {
    const node = servers[step.server]!;
    return [step.kind === 'kill-server' ? { kind: 'crash', node, disk: 'kept' } : { kind: 'restart', node }];
  }
  const node = `C${step.client + 1}`;
  const links = servers.map((server) => `${node}-${server}`);
  switch (step.kind) {
    case 'requests':
      return step.requests.map((request) => ({ kind: 'request', node, process: 'zookeeper', request }));
    case 'close':
      return [{ kind: 'request', node, process: 'zookeeper', request: { kind: 'closeSession' } }];
    case 'kill':
      return [{ kind: 'crash', node, disk: 'kept' }];
    case 'cut':
      return [{ kind: 'partition', cuts: links.map((link) => ({ link })) }];
    case 'heal':
      return [{ kind: 'heal', links }];
  }
}

function scenarioFor(given: Case, starts: readonly number[]): Scenario {
  const text = { title: '', watch: '', try: '' };
  const servers = numbered('S', given.servers);
  const observers = numbered('O', given.observers);
  const times = Object.entries({ ...given.settings, sessionTimeout: given.sessionTimeout });
  return zookeeperScenario({
    id: 'coordination-conformance',
    text: { en: text, zh: text },
    servers,
    observers,
    clients: numbered('C', given.clients),
    config: Object.fromEntries(times.map(([name, time]) => [name, time * MILLISECOND])),
    parameters: [],
    interventions: given.steps.flatMap((step, index) =>
      interventionsOf(step, [...servers, ...observers]).map((action, order) => at(starts[index]!, action, order)),
    ),
  });
}

/** What a client is told in an event, in the words of Driver.java. */
function linesOf(event: TapeEvent): string[] {
  return notesIn(event).flatMap(({ key, args }) => {
    if (key === 'zookeeper.told') return [[args.type, args.path].join(' ')];
    if (key === 'zookeeper.session-over') return ['expired'];
    if (key === 'zookeeper.connected' && args.form !== 'resumed') return [`session ${Number(args.timeout) * 1000}`];
    if (key !== 'zookeeper.answer' || args.asked === 'closeSession') return [];
    const { asked, error, path, data, version, children, results } = args;
    const lists = [...(children ?? []).toSorted(), ...(results ?? [])].join();
    const parts = [asked, error, error === 'OK' ? path : null, data, version === null ? null : `v${Number(version)}`];
    return [[...parts.filter((part) => part !== null), lists].join(' ').trim()];
  });
}

function simulate(given: Case): Simulated<Logs> {
  const starts = [FIRST_STEP];
  for (const step of given.steps) starts.push(starts.at(-1)! + durationOf(given, step));
  const scenario = scenarioFor(given, starts);
  const logs = starts.map(() => Array.from({ length: given.clients }, (): string[] => []));
  for (const event of runBare(scenario, starts.at(-1)! - 1).events) {
    if (!event.node?.startsWith('C')) continue;
    logs[starts.findIndex((start) => start > event.time)]![Number(event.node.slice(1)) - 1]!.push(...linesOf(event));
  }
  return { result: logs, warnings: warningsOf(scenario, registry).map((warning) => writtenWarning(warning).code) };
}

/** The ephemeral nodes of a session are deleted in the order of a hash table. */
function differences({ steps }: Case, real: Logs, simulated: Logs): string[] {
  const found = real.flatMap((clients, step) => {
    const isOrdered = !['close', 'kill', 'cut'].includes(steps[step - 1]?.kind ?? '');
    const textOf = (lines: readonly string[]): string => (isOrdered ? lines : lines.toSorted()).join('; ');
    return clients.flatMap((lines, client) => {
      const [expected, actual] = [textOf(lines), textOf(simulated[step]![client]!)];
      return expected === actual ? [] : [`step ${step}, client ${client + 1}: [${actual}] instead of [${expected}]`];
    });
  });
  return found.slice(0, 1);
}

export const zookeeperSuite: Suite<Case, Logs> = {
  name: 'zookeeper',
  compares:
    'Ensembles of 1 to 5 servers with the Java client, while servers and clients are killed or cut off: the negotiated session timeout, and every answer, error and watch event of each client, exactly and in order (in any order at the end of a session). Times are not compared',
  departures: {},
  parallel: 6,
  prepare() {
    installDebianPackage('zookeeper', JAR);
    installDebianPackage('default-jdk-headless', '/usr/bin/javac');
    installDebianPackage('iproute2', '/usr/bin/ip');
    return Promise.resolve('ZooKeeper 3.8.0');
  },
  generate,
  runReal,
  simulate,
  differences,
};
