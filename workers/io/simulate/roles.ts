/** Selects the recorded calls that a system of parts can represent. */
import type { NodeId } from '../../core/model/topology.ts';
import { listRequests, type Call } from './calls.ts';
import { distinct, grouped } from './messages.ts';
import type { Setting } from './setting.ts';
import { flowsOf } from './traffic.ts';

const HOSTS_MAX = 90;

/** A host that calls one server more often than this per received request counts as a client. */
const REPEATS_MAX = 100;

const PRODUCER = 'producer';

/** A system has one broker: the busiest one. The brokers of Kafka are one cluster. */
function withOneBroker(calls: readonly Call[]): readonly Call[] {
  const transfers = calls.filter(({ arrow }) => arrow !== 'calls');
  const brokers = grouped(transfers, ({ kind, to }) => (kind === 'kafka' ? '' : to));
  const kept = new Set([...brokers.values()].toSorted((a, b) => b.length - a.length)[0]);
  return calls.filter((call) => call.arrow === 'calls' || kept.has(call));
}

/** A traced call that closes a cycle comes from the clients instead, so that the downstream load is kept. */
function asRequestOf(clients: NodeId | undefined, call: Call): readonly Call[] {
  if (!call.span || !clients) return [];
  const { cause: _cause, ...span } = call.span;
  return [{ ...call, from: clients, span }];
}

/** Keeps the busiest flows first, except those that close a cycle or exceed the number of parts. */
function withoutCircles(calls: readonly Call[]): readonly Call[] {
  const callees = new Map<NodeId, readonly NodeId[]>();
  const hosts = new Set<NodeId>();
  const reaches = (start: NodeId, end: NodeId): boolean => {
    const reached = new Set([start]);
    for (const host of reached) for (const next of callees.get(host) ?? []) reached.add(next);
    return reached.has(end);
  };
  const flows = [...flowsOf(calls).values()];
  const served = new Set(calls.map(({ arrow, from, to }) => (arrow === 'consumes' ? from : to)));
  const clients = calls.find(({ from, arrow }) => arrow === 'calls' && !served.has(from))?.from;
  const busiest = new Set<readonly Call[]>();
  for (const flow of flows.toSorted((a, b) => b.length - a.length)) {
    const { from, to } = flow[0]!;
    if (new Set([...hosts, from, to]).size > HOSTS_MAX) continue;
    hosts.add(from).add(to);
    busiest.add(flow);
  }
  // The host that is called first is nearer to the clients, so the reverse flow is dropped.
  return flows.flatMap((flow) => {
    const { from, to, arrow } = flow[0]!;
    if (!busiest.has(flow)) return [];
    if (arrow === 'calls' && reaches(to, from)) return flow.flatMap((call) => asRequestOf(clients, call));
    if (arrow === 'calls') callees.set(from, [...(callees.get(from) ?? []), to]);
    return flow;
  });
}

/** A host that receives few requests and sends many is a client. */
function withoutStrayRequests(calls: readonly Call[]): readonly Call[] {
  const asked = grouped(listRequests(calls), ({ to }) => to);
  const clients = [...flowsOf(calls).values()].flatMap((flow) => {
    const { from, arrow } = flow[0]!;
    return arrow !== 'consumes' && flow.length > REPEATS_MAX * (asked.get(from)?.length ?? Infinity) ? [from] : [];
  });
  return calls.filter(({ arrow, to }) => arrow !== 'calls' || !clients.includes(to));
}

export const producerOf = (host: NodeId): NodeId => `${host}-producer`;

/** Whether a host publishes as a service does: to each of its topics for each input, and never to itself. */
function publishesInTurn(published: readonly Call[], inputs: readonly Call[]): boolean {
  const topics = distinct(published.map(({ topic }) => topic));
  const consumed = distinct(inputs.flatMap(({ arrow, topic }) => (arrow === 'consumes' ? [topic] : [])));
  // Several topics of MQTT need a wildcard, which may match any.
  const hearsItself =
    topics.some((topic) => consumed.includes(topic)) || (published[0]!.kind === 'mqtt' && consumed.length > 1);
  return !hearsItself && Math.abs(published.length / topics.length - inputs.length) <= 1 + 0.2 * inputs.length;
}

/** If a host publishes independently of its inputs, its producer becomes a separate part. */
function withOwnProducers(calls: readonly Call[]): readonly Call[] {
  const sent = calls.filter(({ arrow }) => arrow === 'publishes').toSorted((a, b) => a.time - b.time);
  const received = calls.filter(({ arrow }) => arrow !== 'publishes');
  const published = grouped(sent, ({ from }) => from);
  const inputs = grouped(received, ({ from, arrow, to }) => (arrow === 'calls' ? to : from));
  const apart = [...published].flatMap(([host, own]) =>
    inputs.has(host) && !publishesInTurn(own, inputs.get(host)!) ? [host] : [],
  );
  // In a closed loop of programs, one has to start.
  const isClosed =
    apart.length === 0 && calls.every(({ from }) => inputs.has(from)) && unseenPublishes(calls).length === 0;
  const hosts = new Set(isClosed ? [...published.keys()].slice(0, 1) : apart);
  return calls.map((call) =>
    call.arrow === 'publishes' && hosts.has(call.from) ? { ...call, from: producerOf(call.from) } : call,
  );
}

/** Adds a producer for each topic that is delivered but has no recorded publisher. */
function unseenPublishes(calls: readonly Call[]): readonly Call[] {
  const published = distinct(calls.flatMap(({ arrow, topic }) => (arrow === 'publishes' ? [topic] : [])));
  const unseen = calls.filter(({ arrow, topic }) => arrow === 'consumes' && !published.includes(topic));
  return [...grouped(unseen, ({ topic }) => topic).values()].flatMap((own) => {
    const { from, group } = own[0]!;
    const once = own.filter((call) => (group === undefined ? call.from === from : call.group === group));
    return once.map((call): Call => ({ ...call, from: PRODUCER, arrow: 'publishes', latency: null }));
  });
}

export function fitted(recorded: readonly Call[]): Pick<Setting, 'calls' | 'guessed'> {
  const calls = withoutCircles(withoutStrayRequests(withOwnProducers(withOneBroker(recorded))));
  const unseen = unseenPublishes(calls);
  return {
    calls: [...unseen, ...calls].toSorted((a, b) => a.time - b.time),
    guessed: unseen.length > 0 ? ['producer'] : [],
  };
}
