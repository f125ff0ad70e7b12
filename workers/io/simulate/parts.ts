/** A system of parts that makes the recorded calls: a part for each host. */
import { TraceModel } from './fit/model.ts';
import { fitArrivals } from './fit/arrivals.ts';
import { fitTimes, writeTime } from './fit/times.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import type { JsonObject } from '../../core/util/json.ts';
import { BrokerPart, topicsOf } from './broker-part.ts';
import type { Call } from './calls.ts';
import { distinct, grouped, mean, median, rateOf, rounded, sum, variation, type LatencyOf } from './messages.ts';
import { fitted, REPEATS_MAX } from './roles.ts';
import { linkOf, type Guess, type Setting } from './setting.ts';
import type { Traffic } from './traffic.ts';

const RESPONSE_BYTES_MAX = 100_000_000;
/** The run goes on so long after a counted number of requests. */
const TAIL = 5 * SECOND;
const COUNT_MAX = 1_000_000;
/** Below this coefficient of variation, times count as constant; an exponential distribution has 1. */
const STEADY = 0.4;
/** Below this one, a mean says all. */
const ALIKE = 0.05;
/** Fewer arrivals tell nothing about their distribution. */
const SAMPLE_MIN = 10;
/** Where one request tells no rate, so many come, one a second. */
const REQUESTS_GUESSED = 10;

type Host = {
  /** The requests and messages that it gets, each with the time that the host took for it, if that is known. */
  readonly inputs: readonly Call[];
  /** Its own calls, by their server. */
  readonly callees: readonly (readonly Call[])[];
  readonly published: readonly Call[];
};

const latenciesOf = (calls: readonly Call[]): readonly number[] => calls.flatMap(({ latency }) => latency ?? []);

/** A server that is called twice for each request is listed twice; one that is called for every other has a share. */
function callsOf({ callees }: Host, requests: number, nameOf: (host: NodeId) => string): JsonObject {
  const entries = callees.flatMap((calls) => {
    const ratio = Math.min(REPEATS_MAX, calls.length / requests);
    // The two ends of a recording cut a few requests in two.
    const times = Math.max(1, Math.ceil(ratio - 0.03));
    const share = ratio / times > 0.97 ? 1 : rounded(ratio / times);
    return Array.from({ length: times }, () => ({ name: nameOf(calls[0]!.to), share }));
  });
  return {
    ...(entries.length > 0 && { calls: entries.map(({ name }) => name) }),
    ...(entries.some(({ share }) => share < 1) && { callShares: entries.map(({ share }) => share) }),
  };
}

/** Calls at once leave together. */
function isParallel({ inputs, callees }: Host): boolean {
  const calls = callees.flat().toSorted((a, b) => a.time - b.time);
  const together = calls.slice(1).filter(({ time }, at) => time - calls[at]!.time < 0.05 * (calls[at]!.latency ?? 0));
  return together.length > 0.6 * (calls.length - inputs.length);
}

/** The time that a host takes for a request: all of it, and the part in which it waits for its calls. */
function timesOf(host: Host): { readonly whole: number; readonly waiting: number; readonly manner: JsonObject } {
  const all = sum(host.callees.map((calls) => (mean(latenciesOf(calls)) ?? 0) * calls.length)) / host.inputs.length;
  const whole = mean(latenciesOf(host.inputs)) ?? all + MILLISECOND;
  const means = host.callees.map(
    (calls) => (mean(latenciesOf(calls)) ?? 0) * Math.min(1, calls.length / host.inputs.length),
  );
  const longest = Math.max(0, ...means);
  if (longest > 1.2 * whole) return { whole, waiting: 0, manner: { async: true } };
  const isSeveral = host.callees.flat().length > 1.1 * host.inputs.length;
  const parallel = isSeveral && (isParallel(host) || all > 1.2 * whole);
  return { whole, waiting: parallel ? longest : all, manner: parallel ? { parallel } : {} };
}

/** The most requests that were under way at once. */
function concurrencyOf(inputs: readonly Call[]): number {
  const steps = inputs.flatMap(({ time, latency }) => [[time, 1] as const, [time + (latency ?? 0), -1] as const]);
  let [now, most] = [0, 0];
  for (const [, step] of steps.toSorted(([a], [b]) => a - b)) most = Math.max(most, (now += step));
  return most;
}

/** A balancer passes each request on to one of several services, and takes next to no time of its own. */
function isBalancer(host: Host): boolean {
  const { inputs, callees, published } = host;
  const { whole, waiting } = timesOf(host);
  return (
    callees.length > 1 &&
    published.length === 0 &&
    [...inputs, ...callees.flat()].every(({ arrow, kind }) => arrow === 'calls' && kind === 'service') &&
    Math.abs(callees.flat().length / inputs.length - 1) < 0.1 &&
    waiting > 0 &&
    whole - waiting < Math.max(MILLISECOND / 2, 0.15 * whole)
  );
}

function balancerOf({ callees }: Host, nameOf: (host: NodeId) => string): JsonObject {
  const counts = callees.map((calls) => calls.length);
  const weights = counts.map((count) => Math.max(1, Math.round((20 * count) / Math.max(...counts))));
  const policy = Math.min(...weights) >= 19 ? { policy: 'round-robin' } : { policy: 'smooth-wrr', weights };
  return { is: 'balancer', ...policy, calls: callees.map(([call]) => nameOf(call!.to)) };
}

function serverOf(host: Host, nameOf: (host: NodeId) => string): JsonObject {
  const { inputs, callees, published } = host;
  const requests = inputs.filter(({ arrow }) => arrow === 'calls');
  const isStore = callees.length + published.length === 0 && requests.length === inputs.length;
  const is = isStore ? requests[0]!.kind : 'service';
  const { whole, waiting, manner } = timesOf(host);
  const failures = (calls: readonly Call[]): number => calls.filter(({ failed }) => failed).length;
  const errors = rounded((failures(inputs) - failures(callees.flat())) / inputs.length);
  const times = latenciesOf(inputs);
  const bytes = median(requests.flatMap((call) => call.bytes || []));
  const workers = Math.min(100_000, Math.max(4, 2 * concurrencyOf(inputs)));
  return {
    is,
    ...(requests.length > 0 && { [is === 'database' ? 'connections' : 'workers']: workers }),
    ...(inputs.every(({ isSerial }) => isSerial) && { workers: 1 }),
    ...(callees.length === 0 && times.length >= SAMPLE_MIN && variation(times) > ALIKE
      ? { work: fitTimes(times) }
      : { work: writeTime(whole - waiting), ...(variation(times) < STEADY && { distribution: 'constant' }) }),
    ...(errors > 0 && { errors }),
    ...(bytes !== null && { responseBytes: Math.min(RESPONSE_BYTES_MAX, bytes) }),
    ...manner,
    ...callsOf(host, inputs.length, nameOf),
  };
}

/** The requests of a client: it publishes to all its topics with each one, or else they are its busiest flow. */
function loadOf({ callees, published }: Host): {
  readonly count: number;
  readonly rate: number;
  readonly times: readonly number[];
} {
  const busiest = published.length > 0 ? published : callees.toSorted((a, b) => b.length - a.length)[0]!;
  const times = busiest.map(({ time }) => time);
  const topics = Math.max(1, topicsOf(published).length);
  const rate = Math.min(COUNT_MAX, Math.max(0.001, rounded(rateOf(times) / topics)));
  return { count: Math.min(COUNT_MAX, Math.ceil(busiest.length / topics)), rate, times };
}

class System {
  readonly guessed = new Set<Guess>();
  /** How long the clients take to make their requests. */
  length: Nanoseconds = 0;
  readonly broker: BrokerPart | null;
  readonly traced: TraceModel | null;
  readonly #nameOf: (host: NodeId) => string;

  constructor(calls: readonly Call[], latencyOf: LatencyOf, nameOf: (host: NodeId) => string) {
    this.traced = calls.some(({ span }) => span) ? new TraceModel(calls, latencyOf, nameOf) : null;
    if (this.traced) this.guessed.add('sampling');
    const transfers = calls.filter(({ arrow }) => arrow !== 'calls');
    this.broker = transfers.length > 0 ? new BrokerPart(transfers) : null;
    this.#nameOf = nameOf;
    if (this.broker?.guessesGroups) this.guessed.add('groups');
  }

  #clientsOf(host: Host): JsonObject {
    const { count, rate, times } = loadOf(host);
    const isKnown = times.at(-1)! > times[0]!;
    if (!isKnown) this.guessed.add('rate');
    const requests = isKnown || count > 1 ? count : REQUESTS_GUESSED;
    const isSteady =
      times.length < SAMPLE_MIN || variation(times.slice(1).map((time, at) => time - times[at]!)) < STEADY;
    const slowest = latenciesOf(host.callees.flat()).reduce((most, latency) => Math.max(most, latency), 0);
    this.length = Math.max(
      this.length,
      ((requests + (isSteady ? 0 : 4 * Math.sqrt(requests))) / rate) * SECOND + slowest,
    );
    const calls = callsOf(host, count, this.#nameOf);
    return {
      is: 'clients',
      rate: `${rate}/s`,
      requests,
      ...(isSteady && { arrivals: 'constant' }),
      // Consumers need a moment to subscribe.
      ...(this.broker && { start: '1s' }),
      ...calls,
      ...(host.callees.length > 1 && { parallel: true }),
      ...(slowest > 2 * SECOND && { timeout: writeTime(10 * slowest) }),
    };
  }

  /** Undefined for a host that only publishes, and where the recording is no trace. */
  #tracedPartOf(id: NodeId, { inputs, callees }: Host, publishes: readonly string[]): JsonObject | undefined {
    if (!this.traced || inputs.length + callees.length === 0) return undefined;
    if (inputs.length > 0) return this.traced.fitServer(id, publishes);
    const calls = callees.flat().toSorted((a, b) => a.time - b.time);
    const { settings, length } = fitArrivals(calls, this.traced.nameCall);
    const slowest = latenciesOf(calls).reduce((most, latency) => Math.max(most, latency), 0);
    this.length = Math.max(this.length, length + ('trace' in settings ? slowest : -TAIL));
    return {
      is: 'clients',
      ...settings,
      ...(this.broker && { start: '1s' }),
      ...(publishes.length > 0 && { publishes }),
      ...(slowest > 2 * SECOND && { timeout: writeTime(10 * slowest) }),
    };
  }

  partOf(id: NodeId, host: Host, balancers: ReadonlySet<NodeId>): JsonObject {
    const { inputs, published } = host;
    const broker = this.broker ? this.#nameOf(this.broker.hosts[0]!) : '';
    const publishes = topicsOf(published).map((topic) => `${broker}/${topic}`);
    const traced = this.#tracedPartOf(id, host, publishes);
    if (traced) return { ...traced, ...this.broker?.consumes(id, broker) };
    if (balancers.has(id)) return balancerOf(host, this.#nameOf);
    if (inputs.some(({ arrow }) => arrow === 'calls')) this.guessed.add('workers');
    if (inputs.length > 0 && latenciesOf(inputs).length === 0) this.guessed.add('work');
    return {
      ...(inputs.length === 0 ? this.#clientsOf(host) : serverOf(host, this.#nameOf)),
      ...(published.length > 0 && { publishes }),
      ...this.broker?.consumes(id, broker),
    };
  }
}

function hostsOf(calls: readonly Call[], latencyOf: LatencyOf): ReadonlyMap<NodeId, Host> {
  const made = grouped(calls, ({ from }) => from);
  const asked = grouped(
    calls.filter(({ arrow }) => arrow === 'calls'),
    ({ to }) => to,
  );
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

/** @returns null where nobody asks or publishes anything */
export function systemSetting(
  { calls: recorded, messages, latencyOf }: Traffic,
  nameOf: (host: NodeId) => string,
): Setting | null {
  const { calls, guessed } = fitted(recorded);
  if (calls.length === 0) return null;
  const system = new System(calls, latencyOf, nameOf);
  const brokers = system.broker?.hosts ?? [];
  const hosts = [...hostsOf(calls, latencyOf)].filter(([id]) => !brokers.includes(id));
  const balancers = new Set(hosts.flatMap(([id, host]) => (host.inputs.length > 0 && isBalancer(host) ? [id] : [])));
  const parts = Object.fromEntries(hosts.map(([id, host]) => [nameOf(id), system.partOf(id, host, balancers)]));
  const endOf = ({ arrow, to }: Call): string => nameOf(arrow === 'calls' ? to : brokers[0]!);
  const pairs = [...grouped(calls, (call) => JSON.stringify([call.from, endOf(call)])).values()].map(([call]) =>
    linkOf(nameOf(call!.from), endOf(call!), latencyOf(call!.from, call!.to)),
  );
  return {
    document: {
      parts: { ...parts, ...(system.broker && { [nameOf(brokers[0]!)]: system.broker.settings(messages) }) },
      links: { pairs },
      until: writeTime(SECOND * Math.max(1, Math.ceil((system.length + TAIL) / SECOND))),
    },
    calls,
    hosts: [...hosts.map(([id]) => id), ...brokers],
    nodeOf: nameOf,
    guessed: [...guessed, ...system.guessed],
    ...(system.traced && { traced: system.traced }),
  };
}
