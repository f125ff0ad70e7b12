/** A case in Netsplit. */
import type { Kernel } from '../../../core/kernel/kernel.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { DAY, MILLISECOND } from '../../../core/model/time.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../../io/scenarios/written-warning.ts';
import type { State } from '../../../protocols/brokers/zeromq/state.ts';
import { registry } from '../../../protocols/registry.ts';
import { actions, linkOf, nodeOf, scenarioOf, type Action } from '../../testing/small.ts';
import { bareKernel } from '../run.ts';
import type { Simulated } from '../suite.ts';
import { BUFFER_BYTES, LARGE, PAUSE_MS, type Case, type Program, type Seen, type ZeromqStep } from './cases.ts';

/** Like loopback. */
const LINK = { latency: 1000, bandwidth: 0, queue: 1e9 };
const SEGMENT_BYTES = 32_000;

/** When the link to each peer that a program meets works: TCP repeats a SYN after 1, 3 and 7 s at the latest. */
const MEETINGS_MS = [0, 700, 1700, 3700];

const linkBetween = (a: string, b: string): string => [a, b].sort().join('-');

function actionsOf({ node, atMs, ...step }: ZeromqStep): readonly Action[] {
  const time = (atMs + 1) * MILLISECOND;
  switch (step.kind) {
    case 'start':
      return [
        [time, { kind: 'restart', node }],
        ...step.meets.slice(1).flatMap((peer, index): Action[] => [
          [time - MILLISECOND, { kind: 'cut', link: linkBetween(node, peer) }],
          [time + MEETINGS_MS[index + 1]! * MILLISECOND, { kind: 'restore', link: linkBetween(node, peer) }],
        ]),
      ];
    case 'kill':
      return [[time, { kind: 'crash', node }]];
    case 'stop':
      return [[time, { kind: 'stop', node }]];
    default:
      return [[time, { kind: 'request', node, process: 'zeromq', request: step }]];
  }
}

function scenarioFor({ options, programs, steps }: Case): Scenario {
  const named = (...roles: Program['role'][]) => programs.filter(({ role }) => roles.includes(role));
  const readers = named('worker', 'consumer');
  const links = programs.flatMap(({ name, downstream }) =>
    downstream.map((peer) => linkOf(name, peer, LINK, null, linkBetween(name, peer))),
  );
  const config = {
    ...options,
    producers: named('producer').map(({ name }) => name),
    workers: named('worker').map(({ name }) => name),
    consumers: readers.map(({ name }) => name),
    handling: readers.map(({ handlingMs }) => Math.round(handlingMs * MILLISECOND)),
    SUBSCRIBE: readers.map(({ prefix }) => (options.pattern === 'PUB/SUB' ? prefix : '')),
    // Producers send only in the steps of the case.
    messages: 1,
    publishFrom: DAY,
  };
  const large = options.messageBytes === LARGE && { segmentBytes: SEGMENT_BYTES, receiveBuffer: 2 * BUFFER_BYTES };
  const down = programs.map(({ name: node }): Action => [1, { kind: 'crash', node }]);
  return scenarioOf(
    { nodes: programs.map(({ name }) => nodeOf(name)), links },
    [
      { protocol: 'tcp', nodes: 'all', config: { carries: ['zeromq'], nagle: false, delayedAck: 0, ...large } },
      { protocol: 'zeromq', nodes: 'all', config },
    ],
    {
      interventions: actions(...down, ...steps.flatMap(actionsOf)),
      horizon: (steps.at(-1)!.atMs + PAUSE_MS) * MILLISECOND,
    },
  );
}

/** The node is down only later, when its TCP has sent what it has. */
function hasExited({ worldView }: Kernel, { node, process }: TapeEvent): boolean {
  const state = process === 'zeromq' ? (worldView.state(node!, process) as State | undefined) : undefined;
  return state?.phase === 'lingering' && state.pipes.length === 0;
}

function reportsIn({ effects }: TapeEvent): string[] {
  return effects.flatMap((effect) => {
    if (effect.kind !== 'note') return [];
    const [origin, number, awaited] = ['origin', 'number', 'awaited'].map((slot) => String(effect.args[slot]));
    if (effect.key === 'broker.publish') return [`sent ${number}`];
    if (effect.key === 'broker.handle') return [`handled ${origin} ${number}`];
    if (effect.key === 'zeromq.answered') return [`answered ${number}`];
    if (effect.key === 'zeromq.mismatched') return [`answered ${number} for ${awaited}`];
    return effect.key === 'zeromq.unanswered' && effect.args['error'] ? [String(effect.args['error'])] : [];
  });
}

export function simulate(given: Case): Simulated<Seen> {
  const scenario = scenarioFor(given);
  const kernel = bareKernel(scenario);
  const seen: string[] = [];
  for (let event = kernel.step(scenario.horizon); event; event = kernel.step(scenario.horizon)) {
    const { node, time } = event;
    for (const what of [...reportsIn(event), ...(hasExited(kernel, event) ? ['exited'] : [])]) {
      seen.push(`${given.steps.findLastIndex(({ atMs }) => (atMs + 1) * MILLISECOND <= time)} ${node} ${what}`);
    }
  }
  if (kernel.halt) throw new Error(kernel.halt.key);
  return { result: seen, warnings: warningsOf(scenario, registry).map((warning) => writtenWarning(warning).code) };
}
