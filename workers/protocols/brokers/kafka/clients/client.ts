/** Shared by producers and consumers: connections, pending requests, and the cached metadata. */
import { extended } from '../../../../core/util/json.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { hangUp, nextRequest } from '../connections.ts';
import { isOf, subscriptionOf } from '../topics.ts';
import type { GroupMember, RequestBody, LeaderOf } from '../messages.ts';
import type { ClientState, Pending, Process } from '../state.ts';

type RequestOptions = {
  /** How long the broker may hold the request, on top of `request.timeout.ms`. */
  readonly patience?: number;
  readonly foreground?: boolean;
  /** The request gets no response. */
  readonly silent?: boolean;
};

/** Sends a request over the connection to that broker. */
export function ask(
  self: Process,
  state: ClientState,
  to: NodeId,
  request: RequestBody,
  { patience = 0, foreground = false, silent = false }: RequestOptions = {},
): ClientState {
  const [lines, id] = nextRequest(self, state.lines, to);
  self.send(to, extended(request, { id }), undefined, !foreground);
  if (silent) return { ...state, lines };
  const wait = self.config['request.timeout.ms'] * MILLISECOND + patience;
  const until = self.monotonic + wait;
  if (state.pending.every((pending) => pending.until > until)) self.setTimer('patience', wait, true);
  return { ...state, lines, pending: [...state.pending, { id, to, at: self.monotonic, until, request }] };
}

/** The state without the answered request, and that request (undefined if it was abandoned). */
export function answeredBy(state: ClientState, id: number): readonly [ClientState, Pending | undefined] {
  const asked = state.pending.find((pending) => pending.id === id);
  if (!asked) return [state, undefined];
  return [
    {
      ...state,
      pending: state.pending.filter((pending) => pending !== asked),
      silent: state.silent.includes(asked.to) ? state.silent.filter((node) => node !== asked.to) : state.silent,
    },
    asked,
  ];
}

/** Closes the connections to brokers whose responses have timed out, and fails all requests pending on them. */
export function overdue(self: Process, before: ClientState): readonly [ClientState, readonly Pending[]] {
  const late = before.pending.filter(({ until }) => until <= self.monotonic);
  let state = before;
  const lost: Pending[] = [];
  for (const to of new Set(late.map((each) => each.to))) {
    const first = late.find((each) => each.to === to)!;
    const [after, gone] = disconnected({ ...state, lines: hangUp(self, state.lines, to) }, to);
    self.note('kafka.timeout', {
      node: self.id,
      broker: to,
      request: first.request.kind,
      requests: gone.length,
      waited: Math.round((self.monotonic - first.at) / MILLISECOND),
    });
    state = after;
    lost.push(...gone);
  }
  if (state.pending.length > 0) {
    self.setTimer('patience', Math.min(...state.pending.map(({ until }) => until)) - self.monotonic, true);
  }
  return [state, lost];
}

/** Fails the requests that were pending on a lost connection. */
export function disconnected(state: ClientState, from: NodeId): readonly [ClientState, readonly Pending[]] {
  const lost = state.pending.filter(({ to }) => to === from);
  const silent = state.silent.includes(from) ? state.silent : [...state.silent, from];
  return [
    {
      ...state,
      silent,
      lines: state.lines.filter(({ to }) => to !== from),
      pending: state.pending.filter(({ to }) => to !== from),
    },
    lost,
  ];
}

/** The broker with the fewest pending requests, preferably a reachable one. Ties are broken at random. */
export function anyBroker(self: Process, { pending, silent }: ClientState): NodeId | undefined {
  const { brokers } = self.config;
  const first = brokers.length > 0 ? self.random(brokers.length) : 0;
  const order = brokers.map((_node, at) => brokers[(at + first) % brokers.length]!);
  const burden = (node: NodeId): number =>
    pending.filter(({ to }) => to === node).length + (silent.includes(node) ? brokers.length * pending.length + 1 : 0);
  return order.toSorted((a, b) => burden(a) - burden(b))[0];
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

/** Requests metadata, unless such a request is pending. */
export function refresh(self: Process, state: ClientState): ClientState {
  const node = anyBroker(self, state);
  if (
    node === undefined ||
    state.pending.some(({ request, to }) => request.kind === 'Metadata' && !state.silent.includes(to))
  ) {
    return state;
  }
  return ask(self, state, node, { kind: 'Metadata', topics: topicsOf(self) });
}

/** How long a client waits before it tries a lost connection again (`reconnect.backoff.max.ms`). */
export const RECONNECT = SECOND;

export function refreshLater(self: Process): void {
  self.setTimer('refresh', RECONNECT, true);
}

/**
 * Refreshes the metadata, and probes the lost brokers. A new connection carries nothing else until its first response.
 */
export function look(self: Process, before: ClientState): ClientState {
  const lost = before.silent.filter((node) => !before.pending.some(({ to }) => to === node));
  const state = lost.reduce(
    (after, node) => ask(self, after, node, { kind: 'Metadata', topics: topicsOf(self) }),
    before,
  );
  if (state.silent.length > 0) refreshLater(self);
  return refresh(self, state);
}

/** Adopts a partition's leader unless the cached epoch is newer (KIP-320). */
export function learn(self: Process, state: ClientState, leaders: readonly LeaderOf[]): ClientState {
  const next = leaders.map((told) => {
    const known = state.leaders?.find(({ partition }) => partition === told.partition);
    return known && known.epoch > told.epoch ? known : told;
  });
  const lacksTopic = topicsOf(self).some((topic) => !next.some(({ partition }) => isOf(topic, partition)));
  if (lacksTopic || next.some(({ leader }) => leader === null)) refreshLater(self);
  return { ...state, leaders: next };
}

/** A partition's leader, unless it is known to be unreachable. */
export function reachableLeader(state: ClientState, partition: string): NodeId | null {
  const leader = leaderOf(state, partition)?.leader ?? null;
  return leader === null || state.silent.includes(leader) ? null : leader;
}

export function leaderOf({ leaders }: ClientState, partition: string): LeaderOf | undefined {
  return leaders?.find((known) => known.partition === partition);
}

/** For a partition without a reachable leader: requests metadata if there is none; else the refresh timer runs. */
export function seekLeader(self: Process, state: ClientState): ClientState {
  return state.leaders ? state : refresh(self, state);
}
