/** A broker and programs that do what a test says, a step every so often. */
import { Kernel } from '../../../../core/kernel/kernel.ts';
import type { AddressedIntervention } from '../../../../core/model/intervention.ts';
import type { Json, JsonObject } from '../../../../core/util/json.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import { tableGet, tableValues } from '../../../../core/util/table.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import { ask, eventsOf, linkOf, nodeOf, scenarioOf, setupOf } from '../../../../dev/testing/small.ts';
import { tcpDefinition } from '../../../messaging/tcp/definition.ts';
import { rabbitmqDefinition } from '../definition.ts';
import { definitionsOf as definitionsFrom, type Definitions } from '../definitions/definitions.ts';
import type { BrokerState, Message, Request } from '../state.ts';

/** The programs, and when the first step is done: by then all are connected. */
const programs = ['p', 'c1', 'c2', 'c3'];
const BEGIN = SECOND;
const STEP = 20 * MILLISECOND;

export type Step = readonly [program: string, request: Request];
export type Played = {
  readonly events: readonly TapeEvent[];
  readonly kernel: Kernel;
  /** What a program was sent, in order. */
  heard(program: string): readonly Message[];
  /** Numbers of messages that a program was sent; those delivered again have a star. */
  got(program: string): readonly string[];
  /** What is ready in a queue, in order. */
  ready(queue: string): readonly number[];
};

export function definitionsOf(definitions: Json): Definitions {
  return definitionsFrom({ definitions, version: '4.2', default_queue_type: 'classic', brokers: ['b'] });
}

/** When the step of that number is done. */
export function timeOf(step: number): Nanoseconds {
  return BEGIN + step * STEP;
}

export function play(
  definitions: Json,
  steps: readonly Step[],
  {
    until = timeOf(steps.length + 5),
    config = {},
    actions = [],
  }: {
    readonly until?: Nanoseconds;
    readonly config?: JsonObject;
    readonly actions?: readonly AddressedIntervention[];
  } = {},
): Played {
  const processes = [
    { protocol: 'tcp', nodes: 'all', config: { carries: ['rabbitmq'] } },
    {
      protocol: 'rabbitmq',
      nodes: 'all',
      config: { brokers: ['b'], definitions, networkRecoveryInterval: 100 * SECOND, ...config },
    },
  ] as const;
  const topology = { nodes: ['b', ...programs].map(nodeOf), links: programs.map((program) => linkOf(program, 'b')) };
  const workload = steps.map(([program, request], at) => ask(timeOf(at), program, 'rabbitmq', request));
  const kernel = new Kernel(
    setupOf(
      scenarioOf(topology, processes, { workload, horizon: 100 * SECOND }),
      [tcpDefinition, rabbitmqDefinition],
      actions,
    ),
  );
  const events = eventsOf(kernel, until);
  if (kernel.halt) throw new Error(JSON.stringify(kernel.halt));
  const heard = (program: string): readonly Message[] =>
    events.flatMap(({ node, process, input }) =>
      node === program &&
      process === 'rabbitmq' &&
      input.kind === 'receive' &&
      (input.message as Message).kind !== 'Handshake'
        ? [input.message as Message]
        : [],
    );
  return {
    events,
    kernel,
    heard,
    got: (program) =>
      heard(program).flatMap((message) =>
        message.kind === 'Deliver' ? [`${message.number}${message.redelivered ? '*' : ''}`] : [],
      ),
    ready: (queue) =>
      tableValues(tableGet((kernel.worldView.state('b', 'rabbitmq') as BrokerState).queues, queue)!.ready).map(
        ({ number }) => number,
      ),
  };
}

/** So many messages for a queue. */
export function published(count: number, more: Partial<Extract<Request, { kind: 'publish' }>> = {}): readonly Step[] {
  return Array.from({ length: count }, () => ['p', { kind: 'publish', key: 'q', ...more }] as const);
}
