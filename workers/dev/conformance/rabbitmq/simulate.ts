/** Plays a case in Netsplit, a step every second. */
import type { AddressedIntervention, Intervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { tableGet } from '../../../core/util/table.ts';
import { qualified } from '../../../protocols/brokers/rabbitmq/definitions/names.ts';
import { headersOf } from '../../../protocols/brokers/rabbitmq/headers.ts';
import type { BrokerState, Message, Request } from '../../../protocols/brokers/rabbitmq/state.ts';
import { eventsOf, linkOf, nodeOf, scenarioOf } from '../../testing/small.ts';
import { bareKernel } from '../run.ts';
import type { Simulated } from '../suite.ts';
import { BODY_BYTES, type Action, type Case, type Transcript } from './cases.ts';
import { deliveryText, Inbox, stepText } from './transcript.ts';

const BROKER = 'broker';

function scenarioFor({ definitions, programs }: Case): Scenario {
  const names = programs.map(([name]) => name);
  const config = { brokers: [BROKER], messageBytes: BODY_BYTES, networkRecoveryInterval: 200 * MILLISECOND };
  return scenarioOf(
    {
      nodes: [BROKER, ...names].map(nodeOf),
      links: names.map((name) => linkOf(name, BROKER, { latency: MILLISECOND })),
    },
    [
      { protocol: 'tcp', nodes: 'all', config: { carries: ['rabbitmq'], nagle: false } },
      { protocol: 'rabbitmq', nodes: [BROKER], config: { ...config, definitions } },
      ...programs.map(([name, vhost]) => ({ protocol: 'rabbitmq', nodes: [name], config: { ...config, vhost } })),
    ],
    { horizon: 1000 * SECOND },
  );
}

function hear(inbox: Inbox, message: Message): void {
  if (message.kind === 'Handshake') inbox.forgetTags();
  if (message.kind === 'Ack' || message.kind === 'Nack') inbox.add(message.kind.toLowerCase());
  if (message.kind === 'GetEmpty') inbox.add('empty');
  if (message.kind === 'Close') inbox.add(`${message.code} ${message.text}`);
  if (message.kind === 'Return') inbox.add(`return ${message.origin}.${message.number}`);
  if (message.kind !== 'Deliver') return;
  const id = `${message.origin}.${message.number}`;
  inbox.add(deliveryText({ ...message, id, headers: headersOf(message) }), message.tag);
}

function requestOf(action: Action, inbox: Inbox): Request | null {
  if (action.kind !== 'answer') return action;
  const { how, multiple, requeue } = action;
  const tag = inbox.answer(action);
  if (tag === undefined) return null;
  return how === 'ack' ? { kind: 'ack', tag, multiple } : { kind: 'nack', tag, multiple, requeue };
}

export function simulate(given: Case): Simulated<Transcript> {
  const scenario = scenarioFor(given);
  const inboxes = new Map(given.programs.map(([name]) => [name, new Inbox()]));
  const interventions: AddressedIntervention[] = [];
  let kernel = bareKernel(scenario);
  let time = 0;
  // Which delivery a step answers depends on the run so far, so the kernel goes on with one more intervention.
  const advance = (action: Intervention | null): void => {
    if (action) interventions.push({ id: String(time), at: { time: time + 1, done: 0, order: 0 }, do: action });
    kernel = bareKernel(scenario, interventions, kernel.world);
    for (const { node, process, input } of eventsOf(kernel, (time += SECOND))) {
      const inbox = inboxes.get(node ?? '');
      if (inbox && process === 'rabbitmq' && input.kind === 'receive') hear(inbox, input.message as Message);
    }
    if (kernel.halt) throw new Error(JSON.stringify(kernel.halt));
  };

  advance(null);
  const result = given.steps.map(([node, action]) => {
    if (action.kind === 'crash' || action.kind === 'stop') {
      advance({ kind: action.kind, node });
      for (const inbox of inboxes.values()) inbox.take();
      advance({ kind: 'restart', node });
    } else {
      const request = requestOf(action, inboxes.get(node)!);
      advance(request && { kind: 'request', node, process: 'rabbitmq', request });
    }
    const { queues } = kernel.worldView.state(BROKER, 'rabbitmq') as BrokerState;
    const ready = given.queues.map(([queue, vhost]) => tableGet(queues, qualified(vhost, queue))?.ready.size ?? null);
    return stepText([...inboxes], ready);
  });
  return { result, warnings: [] };
}
