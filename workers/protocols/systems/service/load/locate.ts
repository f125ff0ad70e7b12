/** Follows a request down its calls to its current place. A queued request takes the place of those ahead of it. */
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { Limit, SystemTimes } from '../../../../core/model/presentation/system.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { otherEnd, type LinkSpec, type NodeId } from '../../../../core/model/topology.ts';
import { isObject } from '../../../../core/util/json.ts';
import { numberMapGet, numberMapValues } from '../../../../core/util/number-map.ts';
import { tableValues } from '../../../../core/util/table.ts';
import type { ForwardedRequest, PendingRetry } from '../../../balancing/balancer.ts';
import { configOf, stateOf } from '../../../shared/folds/access.ts';
import { queuedJobs } from '../../../shared/requests/queue.ts';
import { poolFor } from '../calling/pools.ts';
import { service } from '../protocol.ts';
import type { Call, HttpResponse, InstanceState, Job, Message } from '../state.ts';
import { spanOf } from '../trace.ts';

/** A node, or with `caller` the network between the two. `usual`: the request is not abnormally delayed there. */
export type RequestSite = {
  readonly part: string;
  readonly node: NodeId;
  readonly reason:
    | Exclude<Limit['reason'], 'busy'>
    | 'down'
    | 'paused'
    | 'not-ready'
    | 'none-ready'
    | 'leaderless'
    | 'erring'
    | 'slow'
    | 'usual';
  readonly caller: NodeId | null;
  /** The nodes whose calls lead there, the first caller first. */
  readonly via: readonly NodeId[];
  /** A node on the way whose workers or connections are all held up there, or a balancer without a server left. */
  readonly blocked: { readonly node: NodeId; readonly what: 'workers' | 'pool' | 'servers' } | null;
};

/** A place as its caller `node` sees it: with `via` beginning at that node. */
export function reachedFrom(node: NodeId, place: RequestSite): RequestSite {
  const { part, reason, caller, via, blocked } = place;
  if (reason === 'usual' || node === place.node) return place;
  const way = via.includes(node) ? via.slice(via.indexOf(node)) : [node, ...via];
  return { part, node: place.node, reason, caller, via: way, blocked };
}

/** A request as its caller knows it. `at`: when it was sent. */
export type Sent = { readonly client: NodeId; readonly request: number; readonly at: Nanoseconds };

/** The requests and calls at a node. `workers`: the requests that occupy its workers, and so block its queue. */
type Contents = {
  readonly bySpan: ReadonlyMap<string, Job | ForwardedRequest | PendingRetry>;
  readonly workers: readonly (Job | ForwardedRequest)[];
  readonly calls: readonly Call[];
};

/** The name of a node's part, or the node's own name if it belongs to none. */
export function partName(worldView: WorldView, node: NodeId): string {
  return configOf(service, worldView, node)?.part || node;
}

export const SAMPLES_A_WINDOW = 16;

/** How many requests and calls the searches may list for each event of the run. */
const LISTED_AN_EVENT = 4;

const noContents: Contents = { bySpan: new Map(), workers: [], calls: [] };

/** Valid for one instant only, because it caches the contents of the nodes that it visits. */
export class Locator {
  readonly worldView: WorldView;
  readonly time: Nanoseconds;
  /** The time between two samples. */
  readonly interval: Nanoseconds;
  readonly #unloaded: SystemTimes['unloaded'];
  readonly #contents = new Map<NodeId, Contents>();
  #answers: readonly HttpResponse[] | undefined;
  /** The queues visited so far, because in a deadlock the search would go in a circle. */
  readonly #passed = new Set<NodeId>();

  constructor(worldView: WorldView, time: Nanoseconds, { window, unloaded }: SystemTimes) {
    this.worldView = worldView;
    this.time = time;
    this.interval = window / SAMPLES_A_WINDOW;
    this.#unloaded = unloaded;
  }

  place(node: NodeId, reason: RequestSite['reason'], caller: NodeId | null = null): RequestSite {
    return { part: partName(this.worldView, node), node, reason, caller, via: [], blocked: null };
  }

  /** The node's place if the node is down or paused. */
  stopped(node: NodeId): RequestSite | undefined {
    if (!this.worldView.isUp(node)) return this.place(node, 'down');
    return this.worldView.isPaused(node) ? this.place(node, 'paused') : undefined;
  }

  /** The nodes of a client's broker that are down or paused, or else their cut links, or else all of them. */
  atBroker(client: NodeId, reason: RequestSite['reason'] = 'slow'): readonly RequestSite[] {
    const protocol = configOf(service, this.worldView, client)!.broker;
    const { broker, brokers = broker ? [broker] : [] } = (this.worldView.config(client, protocol) ?? {}) as {
      readonly broker?: NodeId;
      readonly brokers?: readonly NodeId[];
    };
    // No setting names a broker's part, and a new one would change every saved system. Its first node is NAME-1.
    const part = brokers.length > 1 ? brokers[0]!.replace(/-\d+$/, '') : brokers[0]!;
    const stopped = brokers.flatMap((node) => this.stopped(node) ?? []);
    const cut = brokers.flatMap((node) => this.cutLinks(node));
    const places = [stopped, cut].find(({ length }) => length > 0) ?? brokers.map((node) => this.place(node, reason));
    return places.map((place) => ({ ...place, part }));
  }

  /**
   * A replicated store as a whole, or the stopped server or cut link at which the client's oldest request waits.
   * @param turn chooses among several cut links or crashed servers, so that many requests are spread evenly over them
   */
  atStore(client: NodeId, servers: readonly NodeId[], reason: RequestSite['reason'], turn: number): RequestSite {
    const running = servers.filter((node) => this.worldView.isUp(node));
    if (running.length === 0) return this.place(servers[turn % servers.length]!, 'down');
    if (reason !== 'slow') return this.place(servers[0]!, reason);
    const leaders = 2 * running.length > servers.length ? running.filter((node) => this.#mayLead(node)) : [];
    if (leaders.length === 0) return this.place(servers[0]!, 'leaderless');
    const { pending = [] } = (this.worldView.state(client, 'kv') ?? {}) as {
      readonly pending?: readonly { readonly server: NodeId }[];
    };
    const asked = pending[0]?.server ?? leaders[0]!;
    const cuts = running.flatMap((node) => this.cutLinks(node)).filter(({ caller }) => caller === client);
    const cutTo = (server: NodeId) => cuts.find(({ node }) => node === server);
    const cut = leaders.every(cutTo) ? cuts[turn % cuts.length] : cutTo(asked);
    return this.stopped(asked) ?? cut ?? this.place(servers[0]!, reason);
  }

  /** The full form allows other logs than Raft, and then any server may be the leader. */
  #mayLead(server: NodeId): boolean {
    const state = this.worldView.state(server, 'raft');
    return !isObject(state) || state['role'] === 'leader';
  }

  cutLinks(node: NodeId): readonly RequestSite[] {
    const { worldView } = this;
    const isCut = ({ id, ends }: LinkSpec): boolean =>
      ends.every((end) => worldView.isUp(end)) && ends.some((end) => !worldView.isLinkUsable(id, end));
    const links = worldView.links.filter((link) => link.ends.includes(node) && isCut(link));
    return links.map((link) => this.place(node, 'slow', otherEnd(link, node)));
  }

  /** Whether the control plane keeps an instance stopped because it is not needed. */
  isOnStandby(node: NodeId): boolean {
    const state = stateOf(service, this.worldView, configOf(service, this.worldView, node)!.controlPlane);
    const control = state?.role === 'control' ? state.control : null;
    return control !== null && control.rollout.order.indexOf(node) >= control.replicas.ready;
  }

  contents(node: NodeId): Contents {
    if (!this.#contents.has(node)) this.#contents.set(node, this.#listContents(node));
    return this.#contents.get(node)!;
  }

  /**
   * The number of events before the searches so far may be repeated. A search is linear in the requests in flight, so a
   * large backlog is searched less often, and the cost of an event stays the same.
   */
  get eventsToWait(): number {
    let listed = 0;
    for (const { bySpan, calls } of this.#contents.values()) listed += bySpan.size + calls.length;
    return Math.floor(listed / LISTED_AN_EVENT);
  }

  #listContents(node: NodeId): Contents {
    const state = stateOf(service, this.worldView, node);
    if (!state) return noContents;
    if (state.role === 'balancer') {
      const workers = [...numberMapValues(state.underway), ...numberMapValues(state.connecting)];
      const held = [...workers, ...state.again];
      return { bySpan: new Map(held.map((each) => [spanOf(each.client, each.request), each])), workers, calls: [] };
    }
    const [busy, calling] = [state.busy, state.calling].map((map) => numberMapValues<{ job: Job }>(map).map(jobOf));
    const jobs = [...busy!, ...calling!, ...tableValues(state.cache.fetching).flat()];
    // The broker hands a consumer its next message only after the calls for the last one, blocking or not.
    const workers = configOf(service, this.worldView, node)!.consumes ? jobs : busy!;
    return {
      bySpan: new Map(jobs.map((job) => [job.scope.parent, job])),
      workers,
      calls: numberMapValues(state.calls),
    };
  }

  #slowOrUsual(node: NodeId, takes: Nanoseconds): RequestSite['reason'] {
    return takes > this.#unloaded(partName(this.worldView, node)) ? 'slow' : 'usual';
  }

  ofCall(from: NodeId, { id, target, node, at }: Call): RequestSite {
    const { route, part, nodes } = configOf(service, this.worldView, from)!.calls[target]!;
    if (route === 'kv') {
      const reason = this.#slowOrUsual(from, this.time - (at ?? this.time));
      return reachedFrom(from, { ...this.atStore(from, nodes, reason, id), part });
    }
    if (at !== null) return this.ofRequest(from, node!, { client: from, request: id, at });
    const { waiting } = poolFor(stateOf(service, this.worldView, from) as InstanceState, node ?? '');
    return numberMapGet(waiting, id) ? this.behindPool(from, [node!], id) : this.place(from, 'usual');
  }

  ofRequest(from: NodeId, to: NodeId, sent: Sent): RequestSite {
    return reachedFrom(from, this.#atCallee(from, to, sent));
  }

  #atCallee(from: NodeId, to: NodeId, sent: Sent): RequestSite {
    const { client, request, at } = sent;
    const stopped = this.stopped(to);
    if (stopped) return stopped;
    const begun = this.contents(to).bySpan.get(spanOf(client, request));
    if (begun) return this.#ofBegun(to, begun);
    if (this.#mayBeQueued(from, to, sent)) return this.behindQueue(to, 'waiting', request);
    // The answer may have arrived, and lie unread at a frozen caller.
    const reason = this.#slowOrUsual(from, this.time - at);
    const isAnswerLate = reason === 'slow' && this.#crossesQuickly(from, to, sent);
    return this.stopped(from) ?? (isAnswerLate ? this.place(to, 'usual') : this.place(to, reason, from));
  }

  /** Whether the answer is on a sound link that takes little of the request's time. The time was then lost before. */
  #crossesQuickly(from: NodeId, to: NodeId, { client, request, at }: Sent): boolean {
    const { worldView } = this;
    const { links } = worldView;
    const index = links.findIndex(({ ends }) => ends.includes(from) && ends.includes(to));
    const link = links[index];
    if (!link?.ends.every((end) => worldView.isLinkUsable(link.id, end))) return false;
    const isQuick = link.directions.every(({ latency, loss }, direction) => {
      const { queueing, transmission, packets } = worldView.traffic[index]![direction]!;
      return loss === 0 && 8 * (latency + (queueing + transmission) / Math.max(1, packets)) < this.time - at;
    });
    if (!isQuick) return false;
    this.#answers ??= (worldView.messages(service.name) as Message[]).filter((each) => each.kind === 'Response');
    return this.#answers.some((answer) => answer.client === client && answer.request === request);
  }

  /** Whether a request may wait at `to`. The queue is searched only for one sent long before its head arrived. */
  #mayBeQueued(from: NodeId, to: NodeId, { client, request, at }: Sent): boolean {
    const state = stateOf(service, this.worldView, to);
    if (state?.role === 'balancer') return state.waiting.size + state.backlogged > 0;
    const head = state && queuedJobs(state.waiting, 'FIFO', 1)[0];
    if (!head) return false;
    if (this.#slowOrUsual(from, head.arrivedAt - at) === 'usual') return true;
    const span = spanOf(client, request);
    return queuedJobs(state.waiting, 'FIFO').some(({ scope }) => scope.parent === span);
  }

  #ofBegun(node: NodeId, begun: Job | ForwardedRequest | PendingRetry): RequestSite {
    const config = configOf(service, this.worldView, node)!;
    if ('server' in begun) return this.ofRequest(node, config.servers[begun.server]!, begun);
    if ('due' in begun) {
      const tried = config.servers[begun.history!.tried.at(-1)!]!;
      return reachedFrom(node, this.stopped(tried) ?? this.place(tried, 'usual'));
    }
    const { id, scope, source, arrivedAt } = begun;
    const { role, busy, calling } = stateOf(service, this.worldView, node) as InstanceState;
    const { calls } = this.contents(node);
    // Requests that a cache has coalesced wait for the call of the first one.
    const isForKey = (call: Call): boolean => role === 'cache' && call.scope.key === scope.key;
    const call = calls.find(({ job }) => job === id) ?? calls.find(isForKey);
    if (call) return this.ofCall(node, call);
    const worker = numberMapGet(busy, id);
    const waiting = numberMapGet(calling, id);
    if (!worker || waiting) {
      const reason = this.#slowOrUsual(node, this.time - arrivedAt);
      const isPublishing = waiting?.open === 1 && config.waitForPublish;
      return isPublishing && reason === 'slow' ? reachedFrom(node, this.atBroker(node)[0]!) : this.place(node, reason);
    }
    if (!worker.isAnswered || source.kind !== 'call') {
      return this.place(node, this.#slowOrUsual(node, worker.until - worker.from));
    }
    return (
      this.stopped(source.from) ??
      this.place(node, this.#slowOrUsual(source.from, this.time - worker.until), source.from)
    );
  }

  /**
   * The place of one of the node's workers, or the node itself if nothing holds that worker up.
   * @param turn chooses the worker, so that many requests are spread evenly over the workers
   */
  behindQueue(node: NodeId, reason: RequestSite['reason'], turn: number): RequestSite {
    const { workers } = this.contents(node);
    if (workers.length === 0 || this.#passed.has(node)) return this.place(node, reason);
    this.#passed.add(node);
    const place = this.#ofBegun(node, workers[turn % workers.length]!);
    this.#passed.delete(node);
    if (place.reason === 'usual') return this.place(node, reason);
    const hasWorkers = stateOf(service, this.worldView, node)?.role !== 'balancer';
    return place.node === node || !hasWorkers
      ? place
      : { ...place, blocked: place.blocked ?? { node, what: 'workers' } };
  }

  /** Like `behindQueue`, for a pool of connections to one of `callees`. Each is used by a call or held by a job. */
  behindPool(node: NodeId, callees: readonly NodeId[], turn: number): RequestSite {
    const state = stateOf(service, this.worldView, node) as InstanceState;
    const holders = new Set(callees.flatMap((callee) => numberMapValues(poolFor(state, callee).holders)));
    const calls = this.contents(node).calls.filter(
      (call) => call.at !== null && (callees.includes(call.node!) || holders.has(call.job)),
    );
    const place = calls.length > 0 ? this.ofCall(node, calls[turn % calls.length]!) : this.stopped(callees[0]!);
    return !place || place.reason === 'usual'
      ? this.place(node, 'pool')
      : { ...reachedFrom(node, place), blocked: { node, what: 'pool' } };
  }
}

const jobOf = ({ job }: { readonly job: Job }): Job => job;
