/** Traces a failure to its origin. A node that returns an error records the cause, and its caller inherits it. */
import { isNote, type NoteKey } from '../../../../core/model/note.ts';
import type { Effect, NoteArgs, TapeEvent } from '../../../../core/model/event.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { isObject } from '../../../../core/util/json.ts';
import { joinNames } from '../../../../core/util/names.ts';
import { tableGet, tableSet, type Table } from '../../../../core/util/table.ts';
import { durationInNote } from '../../../shared/folds/notes.ts';
import { configOf, stateOf } from '../../../shared/folds/access.ts';
import type { ConnectionEnded } from '../../../shared/layers/socket.ts';
import { groupOfCall, isAsync } from '../endpoints.ts';
import { service } from '../protocol.ts';
import type { InstanceState } from '../state.ts';
import { spanOf } from '../trace.ts';
import { reachedFrom, type Locator, type RequestSite } from './locate.ts';

/** The last cause for each node and subject, such as its answers or its calls to one part. */
export type Causes = Table<{ readonly place: RequestSite; readonly at: Nanoseconds; readonly nextEvent: number }>;

const ATTEMPTS: readonly NoteKey[] = ['service.return', 'service.pool', 'balance.bad', 'balance.timeout'];
/** Notes of calls that were not even attempted, because earlier attempts failed. */
const UNTRIED: readonly NoteKey[] = ['service.breaker-refuses', 'balance.nobody'];
const ANSWERS: readonly NoteKey[] = ['service.refuse', 'balance.reply'];
/** Notes of a user's request or a message that has failed for good. */
const FINAL_FAILURES: readonly NoteKey[] = ['service.fail', 'service.skip'];
export const failureNotes = new Set<NoteKey>([
  ...ATTEMPTS,
  ...UNTRIED,
  ...ANSWERS,
  'service.unpublished',
  'service.endpoint-end',
  ...FINAL_FAILURES,
]);
/** Notes that are written after a success too. */
const ENDS: readonly NoteKey[] = ['service.return', 'service.pool', 'balance.reply', 'service.endpoint-end'];

export function isFailure(effect: Effect): effect is Effect & { readonly key: NoteKey; readonly args: NoteArgs } {
  if (!isNote(effect) || !failureNotes.has(effect.key)) return false;
  const { form } = effect.args;
  return form === undefined ? !ENDS.includes(effect.key) : form !== 'miss' && form !== 'cancelled';
}

/** Whether a call to another part has failed, or was not even tried because of a breaker. */
export function isFailedCall(effect: Effect): boolean {
  return isFailure(effect) && (ATTEMPTS.includes(effect.key) || effect.key === 'service.breaker-refuses');
}

export class FailureTracer {
  causes: Causes;
  readonly #held: RequestSite | null;
  readonly #event: TapeEvent;
  readonly #node: NodeId;
  readonly #locator: Locator;

  /** @param before `held` is where most requests wait: the likely cause of a timeout that has no other */
  constructor(
    before: { readonly causes: Causes; readonly held: RequestSite | null },
    event: TapeEvent,
    locator: Locator,
  ) {
    this.causes = before.causes;
    this.#held = before.held;
    this.#event = event;
    this.#node = event.node!;
    this.#locator = locator;
  }

  /** @returns the origin of each user's request, message and async call that fails at the event */
  trace(): readonly RequestSite[] {
    const origins: RequestSite[] = [];
    let cause: RequestSite | undefined;
    for (const { key, args } of this.#event.effects.filter(isFailure)) {
      const callsSubject = `calls ${String(args.part)}`;
      if (ATTEMPTS.includes(key)) cause = this.#keep(callsSubject, this.#causeOfAttempt(key, args));
      else if (UNTRIED.includes(key)) cause = this.#causeOfUntried(key, callsSubject);
      else if (key === 'service.unpublished') cause = this.#locator.atBroker(this.#node)[0];
      else if (ANSWERS.includes(key)) this.#keep('answers', cause ?? this.#causeAtOwnNode(args));
      else if (this.#isFinal(key, args)) origins.push(reachedFrom(this.#node, cause ?? this.#causeAtOwnNode(args)));
    }
    return origins;
  }

  #isFinal(key: NoteKey, { endpoint }: NoteArgs): boolean {
    if (key !== 'service.endpoint-end') return FINAL_FAILURES.includes(key);
    const config = configOf(service, this.#locator.worldView, this.#node)!;
    return config.calls.some((call) => isAsync(config, call) && groupOfCall(config, call) === endpoint);
  }

  #recall(subject: string, node = this.#node) {
    return tableGet(this.causes, joinNames([node, subject]));
  }

  #keep(subject: string, found: RequestSite): RequestSite {
    const place = reachedFrom(this.#node, found);
    const nextEvent = this.#event.event + this.#locator.eventsToWait;
    this.causes = tableSet(this.causes, joinNames([this.#node, subject]), { place, at: this.#event.time, nextEvent });
    return place;
  }

  /** Finds a cause with `find`, or reuses it until the next sample: a search is linear in the requests in flight. */
  #cached(subject: string, find: () => RequestSite): RequestSite {
    const known = this.#recall(subject);
    const { time, event } = this.#event;
    if (known && (time < known.at + this.#locator.interval || event < known.nextEvent)) return known.place;
    const place = find();
    return this.#keep(subject, place.reason === 'usual' ? (this.#held ?? { ...place, reason: 'slow' }) : place);
  }

  #causeOfUntried(key: NoteKey, calls: string): RequestSite | undefined {
    const earlier = this.#recall(calls)?.place;
    if (key !== 'balance.nobody') return earlier;
    const { servers } = configOf(service, this.#locator.worldView, this.#node)!;
    const [first = this.#node] = servers;
    if (servers.every((server) => this.#isUnready(server))) return this.#locator.place(first, 'none-ready');
    const place = earlier ?? this.#locator.stopped(first);
    return place && { ...place, blocked: { node: this.#node, what: 'servers' } };
  }

  #isUnready(node: NodeId): boolean {
    const state = stateOf(service, this.#locator.worldView, node);
    return state !== undefined && state.role !== 'balancer' && (state.isStopping || state.phase !== 'ready');
  }

  #causeAtOwnNode({ form = 'error', status }: NoteArgs): RequestSite {
    if (form === 'error') return this.#locator.place(this.#node, 'erring');
    if (form === 'rate-limit' || status === 429) return this.#locator.place(this.#node, 'refusing');
    const lacksConnection = this.#event.effects.some((effect) => isNote(effect, ['service.no-connection']));
    if (lacksConnection) return this.#locator.place(this.#node, 'connections');
    if (this.#isUnready(this.#node)) return this.#locator.place(this.#node, 'not-ready');
    const reason = form === 'timeout' ? 'waiting' : 'refusing';
    return this.#cached(reason, () => this.#locator.behindQueue(this.#node, reason, this.#event.time));
  }

  #causeOfAttempt(key: string, args: NoteArgs): RequestSite {
    const [locator, node, { input, time }] = [this.#locator, this.#node, this.#event];
    const target = configOf(service, locator.worldView, node)!.calls.find(({ part }) => part === args.part);
    const nodes = target?.nodes ?? [String(args.target)];
    if (target?.route === 'kv') return { ...locator.atStore(node, nodes, 'slow', time), part: target.part };
    if (key === 'service.pool') return this.#cached('pool', () => locator.behindPool(node, nodes, time));
    if (input.kind === 'timer' && args.form === 'connection') return this.#causeOfUnsent(nodes);
    if (input.kind === 'timer') return this.#cached(`timeout ${nodes[0]!}`, () => this.#causeOfTimeout(nodes, args));
    if (input.kind === 'receive' && isObject(input.message) && input.message['kind'] === 'Response') {
      return this.#recall('answers', input.from)?.place ?? locator.place(input.from, 'erring');
    }
    if (input.kind === 'receive') return locator.place(input.from, 'down');
    const peer = (input.kind === 'told' && (input.data as ConnectionEnded).peer) || nodes[0]!;
    return locator.stopped(peer) ?? locator.place(peer, 'slow', node);
  }

  /** A call is not sent if its callee has no ready instance, or its channel backs off after a refusal. */
  #causeOfUnsent(nodes: readonly NodeId[]): RequestSite {
    const { absent } = stateOf(service, this.#locator.worldView, this.#node) as InstanceState;
    const [stopped] = nodes.flatMap((node) => this.#locator.stopped(node) ?? []);
    const isNoneReady = nodes.every((node) => absent.includes(node));
    return stopped ?? this.#locator.place(nodes[0]!, isNoneReady ? 'none-ready' : 'down');
  }

  /** A call that timed out is gone from its caller's state, so its callee is inferred from the remaining state. */
  #causeOfTimeout(nodes: readonly NodeId[], args: NoteArgs): RequestSite {
    const [locator, from] = [this.#locator, this.#node];
    const client = String(args.client ?? from);
    const request = Number(args.request ?? String(args.span).slice(from.length + 1));
    const next = locator.contents(from).calls.find(({ node }) => nodes.includes(node!));
    const to =
      nodes.find((node) => locator.contents(node).bySpan.has(spanOf(client, request))) ??
      next?.node ??
      nodes.find((node) => locator.stopped(node)) ??
      nodes[0]!;
    const at = locator.time - durationInNote(Number(args.took ?? args.waited));
    const place = locator.ofRequest(from, to, { client, request, at });
    // A late answer crosses a healthy link too. The next oldest call shows where the time was lost.
    const behind = place.caller !== null && next && locator.ofCall(from, next);
    return behind && behind.reason !== 'usual' ? behind : place;
  }
}
