/** Shared by producers and consumers: connections, pending requests, and the cached metadata. */
import { extended } from '../../../../core/util/json.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { clientWith } from './changes.ts';
import { asBootstrap, hangUp, nextRequest, nodeOf, watchOpening } from '../connections.ts';
import { isOf, subscriptionOf } from '../topics.ts';
import type { GroupMember, RequestBody, LeaderOf } from '../messages.ts';
import type { ClientState, Endpoint, Pending, Process } from '../state.ts';

type RequestOptions = {
  readonly foreground?: boolean;
  /** The request gets no response. */
  readonly silent?: boolean;
};

/** The ending of the timers of an output's producer. */
export const OUTPUT_TIMER = ': output';

function setTimer(self: Process, { role, other }: ClientState, name: string, wait: Nanoseconds): void {
  self.setTimer(other && role === 'producer' ? name + OUTPUT_TIMER : name, wait, true);
}

/** Sends a request over the connection to that broker. */
export function ask(
  self: Process,
  state: ClientState,
  to: Endpoint,
  request: RequestBody,
  { foreground = false, silent = false }: RequestOptions = {},
): ClientState {
  const [lines, id] = nextRequest(self, state.lines, to);
  self.send(nodeOf(to), extended(request, { id }), undefined, !foreground);
  if (silent) return clientWith(state, { lines });
  // The first acknowledgement stands for the handshake, unless records may delay it.
  const opens = !hasConnection(state, to) && request.kind !== 'Produce';
  if (opens) watchOpening(self, to, id);
  const connectDeadline = opens
    ? self.monotonic + backoff(self, SETUP_FIRST, SETUP_MAX, silenceOf(state, to)?.failures ?? 1)
    : state.pending.find((each) => each.connects && each.to === to)?.until;
  const until = connectDeadline ?? deadlineOf(self, request);
  const after = clientWith(state, {
    lines,
    pending: [
      ...state.pending,
      { id, to, at: self.monotonic, until, connects: connectDeadline !== undefined, request },
    ],
  });
  if (state.produces || state.pending.every((pending) => pending.until > until)) watchTimeouts(self, after);
  return after;
}

/**
 * Sets the timer for the next timeout of a request. A producer notices that of a Produce request only when it next
 * sends or receives, or after it has been idle for `request.timeout.ms` (`NetworkClient.poll`).
 */
export function watchTimeouts(self: Process, state: ClientState): void {
  const idle = self.config['request.timeout.ms'] * MILLISECOND;
  const waits = state.pending.map(({ request, until }) =>
    request.kind === 'Produce' && until > self.monotonic ? idle : Math.max(0, until - self.monotonic),
  );
  // A consumer notices with its next `poll`.
  const delay = state.role === 'consumer' ? self.config['retry.backoff.ms'] * MILLISECOND : 0;
  if (waits.length > 0) setTimer(self, state, 'patience', Math.min(...waits) + delay);
}

/** `socket.connection.setup.timeout.ms` and its maximum (KIP-601). */
const SETUP_FIRST = 10 * SECOND;
const SETUP_MAX = 30 * SECOND;

/** When a request that is sent now times out. A coordinator may hold a JoinGroup until the rebalance times out. */
function deadlineOf({ config, monotonic }: Process, request: RequestBody): Nanoseconds {
  return monotonic + config['request.timeout.ms'] * MILLISECOND + (request.kind === 'JoinGroup' ? request.patience : 0);
}

/** Starts the timeouts of the requests that waited for a connection. Even a frozen broker's machine accepts one. */
export function connected(self: Process, state: ClientState, to: Endpoint): ClientState {
  const pending = state.pending.map((each) =>
    each.connects && each.to === to ? { ...each, connects: false, until: deadlineOf(self, each.request) } : each,
  );
  const after = clientWith(state, { pending });
  watchTimeouts(self, after);
  return after;
}

/** The state without the answered request, and that request (undefined if it was abandoned). */
export function answeredBy(state: ClientState, id: number): readonly [ClientState, Pending | undefined] {
  const asked = state.pending.find((pending) => pending.id === id);
  if (!asked) return [state, undefined];
  return [
    clientWith(state, {
      pending: state.pending.filter((pending) => pending !== asked),
      silent: isSilent(state, asked.to) ? state.silent.filter(({ node }) => node !== asked.to) : state.silent,
    }),
    asked,
  ];
}

/** Closes the connections to brokers whose responses have timed out, and fails all requests pending on them. */
export function overdue(self: Process, before: ClientState): ClientState {
  const late = before.pending.filter(({ until }) => until <= self.monotonic);
  const firsts = late.filter((each) => each === late.find(({ to }) => to === each.to));
  const state = firsts.reduce((rest, first) => giveUp(self, rest, first), before);
  watchTimeouts(self, state);
  return state;
}

/** Closes the connection of an unanswered request. */
export function giveUp(self: Process, state: ClientState, { to, at, request }: Pending): ClientState {
  self.note('kafka.timeout', {
    node: self.id,
    broker: nodeOf(to),
    request: request.kind,
    requests: state.pending.filter((each) => each.to === to).length,
    waited: Math.round((self.monotonic - at) / MILLISECOND),
  });
  return disconnect(self, state, to);
}

export function disconnect(self: Process, state: ClientState, to: Endpoint): ClientState {
  const lines = hangUp(self, state.lines, to);
  return hasConnection(state, to) ? disconnected(self, clientWith(state, { lines }), to) : state;
}

export const silenceOf = ({ silent }: ClientState, to: Endpoint) => silent.find(({ node }) => node === to);
export const isSilent = (state: ClientState, to: Endpoint): boolean => silenceOf(state, to) !== undefined;
const hasConnection = ({ lines }: ClientState, to: Endpoint): boolean => lines.some((line) => line.to === to);

/** `reconnect.backoff.ms` and `reconnect.backoff.max.ms`. */
const RECONNECT_FIRST = 50 * MILLISECOND;
export const RECONNECT_MAX = SECOND;
/** `retry.backoff.max.ms`. */
export const RETRY_MAX = SECOND;
/** The beginning of a timer's name, which ends with the broker. */
export const RECONNECT_TIMER = 'reconnect:';

/** The wait doubles with each failure in a row, and varies by 20% (KIP-144; `ClusterConnectionStates`). */
function backoff(self: Process, first: Nanoseconds, most: Nanoseconds, failures: number): Nanoseconds {
  const wait = Math.min(most, first * (1 << Math.min(failures - 1, 10)));
  const percent = 80 + self.random(41);
  return Math.min(most, (wait * percent) / 100);
}

/** Fails the requests that were pending on a lost connection, and plans the next attempt to connect. */
export function disconnected(self: Process, state: ClientState, from: Endpoint): ClientState {
  const failures = (silenceOf(state, from)?.failures ?? 0) + 1;
  const wait = backoff(self, RECONNECT_FIRST, RECONNECT_MAX, failures);
  const silence = { node: from, failures, until: self.monotonic + wait };
  const silent = [...state.silent.filter(({ node }) => node !== from), silence];
  // A coordinator is looked up again instead.
  if (from === nodeOf(from)) setTimer(self, state, RECONNECT_TIMER + from, wait);
  return clientWith(state, {
    silent,
    lines: state.lines.filter(({ to }) => to !== from),
    pending: state.pending.filter(({ to }) => to !== from),
  });
}

/** The connected broker with the fewest pending requests, or else any reachable one (`leastLoadedNode`). */
export function anyBroker(self: Process, state: ClientState): NodeId | undefined {
  const { brokers } = self.config;
  const first = brokers.length > 0 ? self.random(brokers.length) : 0;
  const order = brokers.map((_node, at) => brokers[(at + first) % brokers.length]!);
  const burden = (node: NodeId): number => state.pending.filter(({ to }) => to === node).length;
  const reachable = order.filter((node) => !isSilent(state, node));
  return (
    reachable.filter((node) => hasConnection(state, node)).sort((a, b) => burden(a) - burden(b))[0] ?? reachable[0]
  );
}

/** A placeholder for the node's id, as in a Kubernetes template. */
export const HOSTNAME = '${HOSTNAME}';

export function expanded(id: string, node: NodeId): string {
  return id.split(HOSTNAME).join(node);
}

export function instanceOf({ config, id }: Process): string {
  return expanded(config['group.instance.id'], id);
}

/** The identity that a consumer sends to its coordinator. */
export function memberOf(self: Process, { consumes }: ClientState): GroupMember {
  const { generation, member } = consumes!;
  return { group: self.config['group.id'], generation, member, instance: instanceOf(self) };
}

export function isAsking({ pending }: ClientState, ...kinds: readonly RequestBody['kind'][]): boolean {
  return pending.some(({ request }) => kinds.includes(request.kind));
}

/** The topics that a client writes or reads. */
export function topicsOf({ id, config }: Pick<Process, 'id' | 'config'>): readonly string[] {
  // An application names the topic with each message.
  const possible = config.application === '' ? [] : config.topics.map(({ name }) => name);
  const written = config.producers.includes(id) ? [config.topic, ...possible] : [];
  const consumed = config.consumers.includes(id) ? [...subscriptionOf(config), config.output] : [];
  return [...new Set([...written, ...consumed])].filter((topic) => topic !== '');
}

/** Requests metadata, unless such a request is pending. Responses without news delay the next one (KIP-580). */
export function refresh(self: Process, state: ClientState): ClientState {
  if (self.monotonic < state.unchanged.until) {
    setTimer(self, state, 'refresh', state.unchanged.until - self.monotonic);
    return state;
  }
  const node = anyBroker(self, state);
  if (
    node === undefined ||
    state.pending.some(({ request, to }) => request.kind === 'Metadata' && !isSilent(state, to))
  ) {
    return state;
  }
  return askForMetadata(self, state, node);
}

/** Asks one broker for metadata. This also reconnects to a lost broker, which gets nothing else until it responds. */
export function askForMetadata(self: Process, state: ClientState, broker: NodeId): ClientState {
  return ask(self, state, broker, { kind: 'Metadata', topics: topicsOf(self) });
}

/**
 * Whether a Metadata request only reconnects, as Java's `ApiVersions` does, so that its response is ignored. Java's
 * client has asked another broker when its last attempt failed, so it may still take the returning one for a leader.
 */
export function isReconnection({ config }: Process, state: ClientState, to: Endpoint): boolean {
  const isConnected = (broker: NodeId): boolean => hasConnection(state, broker) && !isSilent(state, broker);
  return Boolean(state.leaders) && isSilent(state, to) && config.brokers.some(isConnected);
}

/** Adopts a partition's leader unless the cached epoch is newer (KIP-320). */
export function learn(self: Process, state: ClientState, leaders: readonly LeaderOf[]): ClientState {
  const next = leaders.map((told) => {
    const known = state.leaders?.find(({ partition }) => partition === told.partition);
    return known && known.epoch > told.epoch ? known : told;
  });
  const lacksTopic = topicsOf(self).some((topic) => !next.some(({ partition }) => isOf(topic, partition)));
  if (lacksTopic || next.some(({ leader }) => leader === null)) setTimer(self, state, 'refresh', RETRY_MAX);
  if (!state.leaders) return clientWith(afterBootstrap(self, state), { leaders: next });
  const isSame = next.every(({ partition, epoch }) => leaderOf(state, partition)?.epoch === epoch);
  const responses = isSame ? state.unchanged.responses + 1 : 0;
  const wait = isSame ? backoff(self, self.config['retry.backoff.ms'] * MILLISECOND, RETRY_MAX, responses) : 0;
  return clientWith(state, { leaders: next, unchanged: { responses, until: self.monotonic + wait } });
}

/**
 * Half of the time, marks the connections so far as bootstrap ones, which are not used again. About every second Java
 * client is left with a connection to a random broker, for which the first one stands.
 */
function afterBootstrap(self: Process, state: ClientState): ClientState {
  if (self.random(2) === 0) return state;
  const setAside = <Item extends { readonly to: Endpoint }>(item: Item): Item =>
    item.to === nodeOf(item.to) && !isSilent(state, item.to) ? { ...item, to: asBootstrap(item.to) } : item;
  return clientWith(state, { lines: state.lines.map(setAside), pending: state.pending.map(setAside) });
}

/** A partition's leader, unless it is known to be unreachable. */
export function reachableLeader(state: ClientState, partition: string): NodeId | null {
  const leader = leaderOf(state, partition)?.leader ?? null;
  return leader === null || isSilent(state, leader) ? null : leader;
}

export function leaderOf({ leaders }: ClientState, partition: string): LeaderOf | undefined {
  return leaders?.find((known) => known.partition === partition);
}

/** Requests metadata for a partition without a reachable leader, if there is none yet. Later, failed connections do. */
export function seekLeader(self: Process, state: ClientState): ClientState {
  return state.leaders ? state : refresh(self, state);
}
