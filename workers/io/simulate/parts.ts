/** A system of parts that makes the recorded calls: a part for each host. */
import { BALANCER } from './fit/instances.ts';
import { balancerBefore, TraceModel } from './fit/model.ts';
import { findSampling, fitArrivals } from './fit/arrivals.ts';
import { describeCallers } from './fit/callers.ts';
import { mayHoldUnseen } from './fit/connections.ts';
import { writeTime } from './fit/times.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { BrokerPart, topicsOf } from './broker-part.ts';
import { listRequests, type Call } from './calls.ts';
import { distinct, grouped, mean, median, rateOf, rounded, variation, type LatencyOf } from './messages.ts';
import { withLoopbackCallers, withSpans } from './causes.ts';
import { fitted } from './roles.ts';
import { linkOf, type Guess, type Setting } from './setting.ts';
import type { Traffic } from './traffic.ts';
import { unseenTransfersIn } from './transfers.ts';

const RESPONSE_BYTES_MAX = 100_000_000;
/** The run continues this long after a fixed number of requests. */
const TAIL = 5 * SECOND;
const COUNT_MAX = 1_000_000;
/** Below this coefficient of variation, times count as constant; an exponential distribution has 1. */
const STEADY = 0.4;
/** The fewest arrivals from which their distribution is estimated. */
const SAMPLE_MIN = 10;
/** A single request gives no rate, so this many are assumed, one per second. */
const REQUESTS_GUESSED = 10;

type Host = {
  /** The requests and messages that it gets, each with the time that the host took for it, if that is known. */
  readonly inputs: readonly Call[];
  /** Its own calls, by their server. */
  readonly callees: readonly (readonly Call[])[];
  readonly published: readonly Call[];
};

const latenciesOf = (calls: readonly Call[]): readonly number[] => calls.flatMap(({ latency }) => latency ?? []);

/** A balancer passes each request on to one of several services, and takes next to no time of its own. */
function isBalancer({ inputs, callees, published }: Host): boolean {
  const calls = callees.flat();
  const [whole, waiting] = [mean(latenciesOf(inputs)) ?? 0, mean(latenciesOf(calls)) ?? 0];
  return (
    callees.length > 1 &&
    published.length === 0 &&
    [...inputs, ...calls].every(({ arrow, kind }) => arrow === 'calls' && kind === 'service') &&
    Math.abs(calls.length / inputs.length - 1) < 0.1 &&
    waiting > 0 &&
    waiting < 1.2 * whole &&
    whole - waiting < Math.max(MILLISECOND / 2, 0.15 * whole)
  );
}

function balancerOf({ callees }: Host, nameOf: (host: NodeId) => string): JsonObject {
  const counts = callees.map((calls) => calls.length);
  const weights = counts.map((count) => Math.max(1, Math.round((20 * count) / Math.max(...counts))));
  const policy = Math.min(...weights) >= 19 ? { policy: 'round-robin' } : { policy: 'smooth-wrr', weights };
  return { ...BALANCER, ...policy, calls: callees.map(([call]) => nameOf(call!.to)) };
}

class System {
  readonly guessed = new Set<Guess>();
  /** How long the clients take to make their requests. */
  length: Nanoseconds = 0;
  readonly broker: BrokerPart | null;
  readonly model: TraceModel;
  readonly #nameOf: (host: NodeId) => string;

  constructor(calls: readonly Call[], latencyOf: LatencyOf, nameOf: (host: NodeId) => string) {
    this.model = new TraceModel(calls, latencyOf, nameOf);
    const transfers = calls.filter(({ arrow }) => arrow !== 'calls');
    this.broker = transfers.length > 0 ? new BrokerPart(transfers) : null;
    this.#nameOf = nameOf;
    if (this.broker?.guessesGroups) this.guessed.add('groups');
  }

  /** A producer publishes to all its topics with each request. */
  #fitProducer(published: readonly Call[]): JsonObject {
    const times = published.map(({ time }) => time);
    const topics = topicsOf(published).length;
    const rate = Math.min(COUNT_MAX, Math.max(0.001, rounded(rateOf(times) / topics)));
    const count = Math.min(COUNT_MAX, Math.ceil(times.length / topics));
    const isKnown = times.at(-1)! > times[0]!;
    if (!isKnown) this.guessed.add('rate');
    const requests = isKnown || count > 1 ? count : REQUESTS_GUESSED;
    const isSteady =
      times.length < SAMPLE_MIN || variation(times.slice(1).map((time, at) => time - times[at]!)) < STEADY;
    this.length = Math.max(this.length, ((requests + (isSteady ? 0 : 4 * Math.sqrt(requests))) / rate) * SECOND);
    return { rate: `${rate}/s`, requests, ...(isSteady && { arrivals: 'constant' }) };
  }

  #fitCallers(callees: Host['callees']): JsonObject {
    const calls = callees.flat().toSorted((a, b) => a.time - b.time);
    const { settings, length } = fitArrivals(calls, this.model.nameCall);
    const slowest = latenciesOf(calls).reduce((most, latency) => Math.max(most, latency), 0);
    this.length = Math.max(this.length, length + ('trace' in settings ? slowest : -TAIL));
    return { ...settings, ...(slowest > 2 * SECOND && { timeout: writeTime(10 * slowest) }) };
  }

  fitPart(id: NodeId, { inputs, callees, published }: Host): JsonObject {
    const broker = this.broker ? this.#nameOf(this.broker.hosts[0]!) : '';
    const publishes = topicsOf(published).map((topic) => `${broker}/${topic}`);
    if (inputs.length === 0) {
      return {
        is: 'clients',
        ...(callees.length > 0 ? this.#fitCallers(callees) : this.#fitProducer(published)),
        // Consumers need a moment to subscribe.
        ...(this.broker && { start: '1s' }),
        ...(publishes.length > 0 && { publishes }),
      };
    }
    if (latenciesOf(inputs).length === 0) this.guessed.add('work');
    const bytes = median(inputs.flatMap(({ arrow, bytes: size }) => (arrow === 'calls' && size) || []));
    return {
      ...this.model.fitServer(id, publishes),
      ...(bytes !== null && { responseBytes: Math.min(RESPONSE_BYTES_MAX, bytes) }),
      ...this.broker?.consumes(id, broker),
    };
  }
}

function hostsOf(calls: readonly Call[], latencyOf: LatencyOf): ReadonlyMap<NodeId, Host> {
  const made = grouped(calls, ({ from }) => from);
  const asked = grouped(listRequests(calls), ({ to }) => to);
  const atServer = (call: Call): Call =>
    call.latency === null ? call : { ...call, latency: Math.max(0, call.latency - 2 * latencyOf(call.from, call.to)) };
  const ids = distinct(calls.flatMap(({ from, arrow, to }) => (arrow === 'calls' ? [from, to] : [from])));
  return new Map(
    ids.map((id) => {
      const own = (wanted: Call['arrow']): readonly Call[] =>
        (made.get(id) ?? []).filter(({ arrow }) => arrow === wanted);
      const inputs = [...(asked.get(id) ?? []).map(atServer), ...own('consumes')];
      return [
        id,
        { inputs, callees: [...grouped(own('calls'), ({ to }) => to).values()], published: own('publishes') },
      ];
    }),
  );
}

/** @returns null if there are no requests and no published messages */
export function systemSetting(
  { calls: recorded, messages, latencyOf }: Traffic,
  nameOf: (host: NodeId) => string,
): Setting | null {
  const attributed = withLoopbackCallers(recorded);
  const unseen = unseenTransfersIn(messages);
  const { calls: kept, guessed } = fitted([...attributed, ...unseen]);
  if (kept.length === 0) return null;
  const isTrace = kept.some(({ span }) => span);
  const balancers = new Map([...hostsOf(kept, latencyOf)].filter(([, host]) => !isTrace && isBalancer(host)));
  const balanced = [...balancers].flatMap(([id, { callees }]) => [id, ...callees.map(([call]) => call!.to)]);
  const calls = isTrace ? describeCallers(kept, latencyOf) : withSpans(kept, new Set(balanced));
  const system = new System(calls, latencyOf, nameOf);
  if (unseen.length > 0) system.guessed.add('deliveries');
  if (attributed !== recorded) system.guessed.add('proxy');
  if (system.model.pools.some(mayHoldUnseen)) system.guessed.add('hold');
  if (calls.some(({ isRetried }) => isRetried)) system.guessed.add('retries');
  if (calls.some(({ isBackground }) => isBackground)) system.guessed.add('background');
  if (isTrace && findSampling(system.model.requests) === 1) system.guessed.add('sampling');
  if (!isTrace && calls.some(({ span }) => span?.cause !== undefined)) system.guessed.add('causes');
  const brokers = system.broker?.hosts ?? [];
  const hosts = [...hostsOf(calls, latencyOf)].filter(([id]) => !brokers.includes(id));
  const parts = Object.fromEntries(
    hosts.map(([id, host]) => [nameOf(id), balancers.has(id) ? balancerOf(host, nameOf) : system.fitPart(id, host)]),
  );
  const endOf = ({ arrow, to }: Call): string => nameOf(arrow === 'calls' ? system.model.enter(to) : brokers[0]!);
  const pairs = [...grouped(calls, (call) => JSON.stringify([call.from, endOf(call)])).values()].map(([call]) =>
    linkOf(nameOf(call!.from), endOf(call!), latencyOf(call!.from, call!.to)),
  );
  for (const [host, balancer] of system.model.balancers) {
    parts[nameOf(balancerBefore(host))] = balancer;
    pairs.push(linkOf(nameOf(balancerBefore(host)), nameOf(host), 0));
  }
  return {
    document: {
      parts: {
        ...parts,
        ...(system.broker && { [nameOf(brokers[0]!)]: system.broker.settings(messages, isTrace && system.model) }),
      },
      links: { pairs },
      // The times of spans already hold the handshakes.
      ...(isTrace && { transport: 'connected' }),
      until: writeTime(SECOND * Math.max(1, Math.ceil((system.length + TAIL) / SECOND))),
    },
    calls,
    hosts: [
      ...hosts.map(([id]) => id),
      ...brokers,
      ...distinct(recorded.flatMap(({ from }, at) => (from === attributed[at]!.from ? [] : from))),
    ],
    nodeOf: nameOf,
    guessed: [...guessed, ...system.guessed],
    traced: system.model,
  };
}
