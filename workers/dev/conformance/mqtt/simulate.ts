/** A case in Netsplit. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Intervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { DAY, MILLISECOND, SECOND, type Nanoseconds } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../../io/scenarios/written-warning.ts';
import type { ClientState, Publish } from '../../../protocols/brokers/mqtt/state.ts';
import { registry } from '../../../protocols/registry.ts';
import { actions, linkOf, nodeOf, scenarioOf, type Action } from '../../testing/small.ts';
import { bareKernel } from '../run.ts';
import type { Simulated } from '../suite.ts';
import { WAIT_SECONDS, type Case, type Client, type Seen, type Step } from './cases.ts';

const STEP = 20 * MILLISECOND;
const LATENCY = MILLISECOND / 20;

function configOf(client: Client): JsonObject {
  const { name, filter, qos, will } = client;
  return {
    clientId: client.clientId,
    protocolVersion: client.version,
    clean: client.clean,
    sessionExpiryInterval: client.expirySeconds * SECOND,
    receiveMaximum: client.receiveMaximum,
    qos,
    subscriptionQos: qos,
    handling: [client.stalls ? 3600 * SECOND : 0],
    resultTopics: [client.resultTopic],
    ...(filter !== null && { consumers: [name], subscriptions: [filter] }),
    // Only producers have a will. They publish nothing by themselves here.
    ...(will && {
      producers: [name],
      publishFrom: DAY,
      willTopic: 'will/%c',
      willQos: will.qos,
      willRetain: will.retain,
      willDelayInterval: will.delaySeconds * SECOND,
    }),
  };
}

function interventionsOf({ node, ...step }: Step): readonly Intervention[] {
  switch (step.kind) {
    case 'wait':
      return [];
    case 'start':
      // The TCP of a node that was stopped may still wait for a frozen peer.
      return [
        { kind: 'crash', node },
        { kind: 'restart', node },
      ];
    case 'stop':
      return [{ kind: 'stop', node }];
    case 'kill':
      return [{ kind: 'crash', node }];
    case 'freeze':
      return [{ kind: 'crash', node, disk: 'synced' }];
    default:
      return [{ kind: 'request', node, process: 'mqtt', request: step }];
  }
}

/** When each step begins, and the last one ends. */
function timesOf({ steps }: Case): readonly Nanoseconds[] {
  const times = [STEP];
  for (const { kind } of steps) times.push(times.at(-1)! + (kind === 'wait' ? WAIT_SECONDS * SECOND : STEP));
  return times;
}

/** Clients connect only in the steps of the case. */
function scenarioFor(given: Case): Scenario {
  const { autosaveSeconds, ...broker } = given.broker;
  const names = given.clients.map(({ name }) => name);
  const common = { broker: 'broker', keepalive: 600 * SECOND, reconnectPeriod: DAY, queueQoSZero: false };
  const times = timesOf(given);
  const down = names.map((node): Action => [1, { kind: 'crash', node }]);
  const steps = given.steps.flatMap((step, index) =>
    interventionsOf(step).map((action): Action => [times[index]!, action]),
  );
  return scenarioOf(
    {
      nodes: ['broker', ...names].map(nodeOf),
      links: names.map((name) => linkOf('broker', name, { latency: LATENCY })),
    },
    [
      { protocol: 'tcp', nodes: 'all', config: { carries: ['mqtt'], nagle: false } },
      {
        protocol: 'mqtt',
        nodes: ['broker'],
        config: { ...common, ...broker, mosquittoQuirks: true, autosave_interval: autosaveSeconds * SECOND },
      },
      ...given.clients.map((client) => ({
        protocol: 'mqtt',
        nodes: [client.name],
        config: { ...common, ...configOf(client) },
      })),
    ],
    {
      interventions: actions(...down, ...steps),
      horizon: times.at(-1)!,
    },
  );
}

function lineOf({ origin, number, bytes, qos, topic, retain, attempt }: Publish): string {
  const flags = `${retain ? 'retained' : 'live'}${attempt > 1 && qos === 1 ? ' dup' : ''}`;
  return bytes === 0 ? `got - q${qos} ${topic} - ${flags}` : `got ${origin} q${qos} ${topic} ${number} ${flags}`;
}

function reportsIn({ effects }: TapeEvent): string[] {
  return effects.flatMap((effect) => {
    if (effect.kind !== 'note') return [];
    if (effect.key === 'mqtt.connected') return [String(effect.args['form'] ?? 'connected')];
    return effect.key === 'mqtt.lost' ? ['closed'] : effect.key === 'broker.confirm' ? ['confirmed'] : [];
  });
}

export function simulate(given: Case): Simulated<Seen> {
  const scenario = scenarioFor(given);
  const kernel = bareKernel(scenario);
  const times = timesOf(given);
  const seen: string[] = [];
  const known = new Set<Publish>();
  for (let event = kernel.step(scenario.horizon); event; event = kernel.step(scenario.horizon)) {
    const { node, process, time } = event;
    if (process !== 'mqtt' || node === null || node === 'broker') continue;
    const { line = [] } = (kernel.worldView.state(node, process) as ClientState | undefined) ?? {};
    const got = [...new Set(line)].filter((message) => !known.has(message)).map(lineOf);
    for (const message of line) known.add(message);
    const step = times.findLastIndex((begin) => begin <= time);
    seen.push(...[...reportsIn(event), ...got].map((what) => `${step} ${node} ${what}`));
  }
  if (kernel.halt) throw new Error(kernel.halt.key);
  return { result: seen, warnings: warningsOf(scenario, registry).map((warning) => writtenWarning(warning).code) };
}
