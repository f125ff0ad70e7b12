import { join } from 'node:path';
import type { Intervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { SECOND } from '../../../core/model/time.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../../io/scenarios/written-warning.ts';
import type { Command } from '../../../protocols/coordination/consul/state.ts';
import { cutsAround, registryScenario } from '../../../protocols/coordination/scenarios/consul-build.ts';
import { registry } from '../../../protocols/registry.ts';
import { at, notes, received, type Run } from '../../testing/run.ts';
import { runBare } from '../run.ts';
import { installCondaPackages, installDebianPackage } from '../programs.ts';
import type { Simulated, Suite } from '../suite.ts';
import { durationOf, generate, modes, type Case, type Outcome, type Result, type ConsulStep } from './cases.ts';
import { playOn } from './real.ts';

const VERSION = '1.7.3';
/** The instances after the first one start late, so that the first one gets the lock. */
const [LATE_START, FIRST_STEP] = [8, 20];

function interventionOf({ servers, instances }: Case, { kind, node }: ConsulStep): Intervention {
  switch (kind) {
    case 'kill':
      return { kind: 'crash', node, disk: 'kept' };
    case 'stop':
      return { kind: 'stop', node };
    case 'start':
      return { kind: 'restart', node };
    case 'freeze':
      return { kind: 'partition', cuts: cutsAround(['app', ...servers, ...instances], servers) };
    default:
      return { kind: 'request', node, process: 'consul', request: { kind } };
  }
}

function scenarioFor(given: Case, starts: readonly number[]): Scenario {
  const { servers, instances, check, checkStatus, checkInterval, probeInterval, lock, steps } = given;
  const text = { title: '', watch: '', try: '' };
  return registryScenario({
    id: 'coordination-conformance',
    text: { en: text, zh: text },
    servers,
    readers: ['app'],
    instances,
    config: {
      check,
      checkStatus,
      checkInterval: checkInterval * SECOND,
      mode: 'all',
      lookInterval: SECOND / 2,
      ...(lock && { lock: 'primary', sessionTtl: lock.sessionTtl * SECOND, lockDelay: lock.lockDelay * SECOND }),
    },
    gossip: { probeInterval: probeInterval * SECOND, probeTimeout: (probeInterval * SECOND) / 2 },
    parameters: [],
    interventions: [
      ...instances
        .slice(1)
        .flatMap((node, order) => [
          at(1, { kind: 'crash', node }, order),
          at(LATE_START * SECOND, { kind: 'restart', node }, order),
        ]),
      ...steps.map((step, index) => at(starts[index]!, interventionOf(given, step))),
    ],
  });
}

type Change = { readonly time: number; readonly value: string };

function readsOf(done: Run, mode: string): Change[] {
  return notes(done, 'consul.found')
    .filter(({ args }) => args['mode'] === mode)
    .map(({ time, args }) => ({ time, value: args['form'] ? 'error' : [args['nodes']].flat().join() }));
}

function holdersOf(done: Run, { steps }: Case, starts: readonly number[]): Change[] {
  const changes = [
    ...notes(done, 'consul.lock').map(({ time, node, args }) => ({ time, node, holds: !args['form'] })),
    ...notes(done, 'consul.session-lost').map(({ time, node }) => ({ time, node, holds: false })),
    ...steps.flatMap(({ kind, node }, index) =>
      kind === 'kill' ? [{ time: starts[index]!, node, holds: false }] : [],
    ),
  ];
  const holders = new Set<string>();
  return changes
    .toSorted((a, b) => a.time - b.time)
    .map(({ time, node, holds }) => {
      if (holds) holders.add(node!);
      else holders.delete(node!);
      return { time, value: [...holders].toSorted().join() };
    });
}

function firstHealthOf(done: Run, node: string): string {
  const commands = received(done, 'Write').map(({ input }) => (input.message as { readonly command: Command }).command);
  const first = commands.filter((command) => command.kind === 'register').find((command) => command.node === node)!;
  return first.passing ? 'passing' : 'critical';
}

const valueAt = (changes: readonly Change[], end: number): string =>
  changes.findLast(({ time }) => time < end)?.value ?? '';

function lastChange(changes: readonly Change[], start: number, end: number): number | null {
  const last = changes.findLast(({ time, value }, index) => time < end && value !== changes[index - 1]?.value);
  return last && last.time >= start ? Math.round((10 * (last.time - start)) / SECOND) / 10 : null;
}

function simulate(given: Case): Simulated<Result> {
  const starts = [FIRST_STEP * SECOND];
  for (const step of given.steps) starts.push(starts.at(-1)! + durationOf(given, step) * SECOND);
  const scenario = scenarioFor(given, starts);
  const done = runBare(scenario, starts.at(-1)!);
  const reads = modes.map((mode) => readsOf(done, mode));
  const answered = reads[0]!.filter(({ value }) => value !== 'error');
  const holders = holdersOf(done, given, starts);
  const outcomes = starts.slice(1).map((end, index) => ({
    reads: reads.map((changes) => valueAt(changes, end)),
    readAfter: lastChange(answered, starts[index]!, end),
    holders: valueAt(holders, end),
    heldAfter: lastChange(holders, starts[index]!, end),
  }));
  const registered = given.instances.map((node) => firstHealthOf(done, node));
  const warnings = warningsOf(scenario, registry).map((warning) => writtenWarning(warning).code);
  return { result: { registered, outcomes }, warnings };
}

/** How far two real runs may differ, in seconds: by the phases of probes, checks and keepalives. */
function toleranceOf({ checkInterval, probeInterval }: Case, { kind }: ConsulStep): number {
  const phase = { kill: 8 * probeInterval, freeze: 30, stop: 0 };
  return 3 + (kind === 'kill' || kind === 'freeze' || kind === 'stop' ? phase[kind] : checkInterval);
}

function differencesOf(real: Outcome, simulated: Outcome, tolerance: number): string[] {
  const values = (['reads', 'holders'] as const).filter((key) => String(real[key]) !== String(simulated[key]));
  const times = (['readAfter', 'heldAfter'] as const).filter(
    (key) => Math.abs((real[key] ?? 0) - (simulated[key] ?? 0)) > tolerance,
  );
  return [...values, ...times].map(
    (key) => `${key} ${JSON.stringify(simulated[key])} instead of ${JSON.stringify(real[key])}`,
  );
}

function differences(given: Case, real: Result, simulated: Result): string[] {
  const [expected, actual] = [real.registered.join(), simulated.registered.join()];
  const ofSteps = given.steps.flatMap((step, index) =>
    differencesOf(real.outcomes[index]!, simulated.outcomes[index]!, toleranceOf(given, step)).map(
      (text) => `step ${index + 1} (${step.kind} ${step.node}): ${text}`,
    ),
  );
  return [...(expected === actual ? [] : [`registered as ${actual} instead of ${expected}`]), ...ofSteps];
}

const programOf = (): string => join(installCondaPackages(`consul=${VERSION}`), 'consul');

export const consulSuite: Suite<Case, Result> = {
  name: 'consul',
  compares:
    'Clusters of 1 or 3 servers over the HTTP API, while services fail and agents are killed, stopped, restarted or frozen: the first health of a service, the result of each read mode and the holder of a lock after each step, exactly; the time until they change, within 3 s plus one check interval, 8 probe intervals (a kill) or the keepalive of 30 s (frozen servers)',
  departures: {},
  parallel: 10,
  prepare() {
    installDebianPackage('iproute2', '/usr/bin/ip');
    programOf();
    return Promise.resolve(`Consul ${VERSION}`);
  },
  generate,
  runReal: (given) => playOn(programOf(), given),
  simulate,
  differences,
};
