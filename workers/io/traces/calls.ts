/** Derives the calls and messages between services from spans, by OpenTelemetry's semantic conventions. */
import type { Nanoseconds } from '../../core/model/time.ts';
import { grouped } from '../../core/util/list.ts';
import type { Config } from '../../protocols/messaging/capture/state.ts';
import { hasFailed as hasFailedStatus } from '../../protocols/messaging/capture/traces.ts';
import type { Span } from './spans.ts';
import type { Placed } from './tree.ts';
import { maskTokens, maskUrls } from '../text/secrets.ts';

/** The name for the callers of the traces' root requests. */
const CLIENTS = 'clients';

export type SpanCall = {
  readonly from: string;
  readonly arrow: 'calls' | 'publishes' | 'consumes';
  readonly to: string;
  /** The kind of part that `to` is. */
  readonly kind: string;
  readonly topic?: string;
  readonly group?: string;
  /** The span that covers the call at its caller, or else at its callee. */
  readonly at: Placed;
  /** The span of the callee, or of the consumer; null where it wrote none. */
  readonly served: Placed | null;
  readonly duration: Nanoseconds;
  readonly failed: boolean;
  /** The time that is in the caller's span and not in the callee's; null where there is only one. */
  readonly roundTrip: Nanoseconds | null;
  /** Further data for fitting a model. */
  readonly facts: Partial<NonNullable<NonNullable<Config['requests'][number]['call']>['span']>>;
};

const NAME_LENGTH_MAX = 80;

function tagOf(span: Span | undefined, ...keys: readonly string[]): string | undefined {
  const tag = keys.map((key) => span?.tags.get(key)).find(Boolean);
  return tag ? maskUrls(tag).slice(0, NAME_LENGTH_MAX) : undefined;
}

export const statusOf = (span: Span): string | undefined =>
  tagOf(span, 'http.response.status_code', 'http.status_code');

/** Whether a span's call failed. An error mark beside a status such as 404 does not count: that is an answer. */
function hasFailed(span: Span): boolean {
  const status = Number(statusOf(span));
  return hasFailedStatus({ status }) || (span.failed && !(status >= 400));
}

/** The conventions have renamed this attribute twice. */
const peerServiceOf = (span: Span): string | undefined =>
  tagOf(span, 'server.service.name', 'service.peer.name', 'peer.service');

const hostOf = (span: Span): string | undefined => tagOf(span, 'server.address', 'net.peer.name', 'peer.hostname');

/** The callee's name according to a client's span, if the callee wrote no span. */
function peerOf(span: Span): { readonly to: string; readonly kind: string } | null {
  const store = tagOf(span, 'db.system.name', 'db.system', 'db.type');
  const host = /^\w+:\/\/(?:[^/?#]*@)?([^/?#;]{1,80})/.exec(
    span.tags.get('url.full') ?? span.tags.get('http.url') ?? '',
  )?.[1];
  const address = tagOf(span, 'network.peer.address', 'net.sock.peer.addr', 'net.peer.ip');
  const rpcService = tagOf(span, 'rpc.service') ?? /([^/]+)\//.exec(tagOf(span, 'rpc.method') ?? '')?.[1];
  const to = peerServiceOf(span) ?? store ?? hostOf(span) ?? host ?? address ?? rpcService;
  if (to === undefined) return null;
  if (/^(redis|valkey|memcache)/i.test(store ?? to)) return { to, kind: 'cache' };
  const isDatabase = store !== undefined || span.tags.has('sql.query') || /^(mysql|postgres|mongo|cassandra)/i.test(to);
  return { to, kind: isDatabase ? 'database' : 'service' };
}

const TOPIC_TAGS = [
  'messaging.destination.name',
  'messaging.destination',
  'kafka.topic',
  'rabbit.routing_key',
  'jms.queue',
  'channel',
];

function describeMessages(span: Span): SpanCall['facts'] {
  const batch = Number(tagOf(span, 'messaging.batch.message_count'));
  const partition = Number(tagOf(span, 'messaging.destination.partition.id', 'messaging.kafka.destination.partition'));
  return {
    ...(Number.isSafeInteger(batch) && batch > 1 && { batch }),
    ...(Number.isSafeInteger(partition) && partition >= 0 && { partition }),
  };
}

function transferOf(at: Placed): Omit<SpanCall, 'facts'> {
  const { span, parent, children } = at;
  const isConsumer = span.kind === 'consumer';
  const source = isConsumer && parent?.span.kind === 'producer' ? parent.span : span;
  const consumer = children.find((child) => child.span.kind === 'consumer')?.span;
  const to = tagOf(source, 'messaging.system') ?? peerServiceOf(source) ?? tagOf(span, 'messaging.system') ?? 'broker';
  const group = tagOf(span, 'messaging.consumer.group.name', 'messaging.kafka.consumer.group') ?? span.service;
  // Some libraries end the consumer's span when the message has come, and handle the message in a child.
  const ends = children.map((child) =>
    isConsumer && child.span.service === span.service ? child.start - at.start + child.span.duration : 0,
  );
  return {
    from: span.service,
    arrow: isConsumer ? 'consumes' : 'publishes',
    to,
    kind: /kafka|mqtt/i.exec(to)?.[0].toLowerCase() ?? 'rabbitmq',
    topic: [source, span, consumer].map((one) => tagOf(one, ...TOPIC_TAGS)).find(Boolean) ?? 'messages',
    ...(isConsumer && { group }),
    at,
    served: isConsumer ? at : null,
    duration: ends.reduce((most, end) => Math.max(most, end), span.duration),
    failed: span.failed,
    roundTrip: null,
  };
}

/** The span in which a caller gets a connection, as pg, SQLAlchemy, JDBC, pgx and others name it. It is no query. */
export const isCheckout = ({ span }: Placed): boolean =>
  (span.kind === 'client' || span.kind === 'internal') &&
  /^((pg(-pool)?\.|sql\.connector\.)?connect|(\w+\.)?pool\.acquire)$|getConnection$/.test(span.name);

/** The span of the callee, if a client's span has reached exactly one. */
function findServed({ span, children }: Placed): Placed | undefined {
  const remote = children.filter((child) => child.span.service !== span.service);
  const servers = remote.length > 1 ? remote.filter((child) => child.span.kind === 'server') : remote;
  return span.kind === 'client' && servers.length === 1 ? servers[0] : undefined;
}

/** A broker's client may send in a client's span. Where a producer's span has made the message, that one counts. */
function isSending({ span, parent }: Placed): boolean {
  const operation = tagOf(span, 'messaging.operation.type', 'messaging.operation');
  const isMade = [parent, ...(parent?.children ?? [])].some((other) => other?.span.kind === 'producer');
  return (operation === 'send' || operation === 'publish') && !isMade;
}

/** Whether a client's span is a call to something that writes no spans. */
function isUntracedCall(at: Placed): boolean {
  const { span, parent, children } = at;
  const isInnermost = children.every((child) => child.span.service === span.service && child.span.kind === 'internal');
  const isPartOfCall = parent?.span.kind === 'client' && findServed(parent) !== undefined;
  return isInnermost && !isPartOfCall && !isCheckout(at);
}

function callFromClients(at: Placed): Omit<SpanCall, 'facts'> {
  const { span } = at;
  return {
    from: CLIENTS,
    to: span.service,
    arrow: 'calls',
    kind: 'service',
    at,
    served: at,
    duration: span.duration,
    failed: hasFailed(span),
    roundTrip: null,
  };
}

/** A trace's first span is a request even if it names no callee, unless it only wraps calls, connects or polls. */
function isRequest(at: Placed): boolean {
  const { span, parent, children } = at;
  return (
    !parent && (hasFailed(span) || (children.length === 0 && !isCheckout(at) && !span.tags.has('messaging.system')))
  );
}

function callOf(at: Placed): Omit<SpanCall, 'facts'> | null {
  const { span, parent } = at;
  const own = callFromClients(at);
  const isNested = parent?.span.service === span.service;
  if (span.kind === 'producer' || span.kind === 'consumer') {
    return isNested && parent.span.kind === span.kind ? null : transferOf(at);
  }
  if (span.kind === 'client' && span.tags.has('messaging.system')) return isSending(at) ? transferOf(at) : null;
  if (parent && !isNested) {
    const call = { ...own, from: parent.span.service };
    if (parent.span.kind !== 'client' || findServed(parent) !== at) return call;
    const { duration } = parent.span;
    // A caller that has given up has failed, whatever its callee answered later.
    const failed = call.failed || hasFailed(parent.span);
    const roundTrip = duration >= span.duration ? duration - span.duration : null;
    return { ...call, at: parent, duration, failed, roundTrip };
  }
  if (span.kind !== 'client') return parent ? null : own;
  const peer = isUntracedCall(at) ? peerOf(span) : null;
  return peer && { ...own, from: span.service, served: null, ...peer };
}

/** Whether a request keeps a thread while it waits; undefined where the span does not name its language. */
function isBlocking({ language = '', library = '' }: Span): boolean | undefined {
  const hasEventLoop = /asgi|fastapi|starlette|aiohttp|tornado|netty|webflux|vertx/.test(library);
  if (hasEventLoop || /^(node|deno|go\b|erlang|rust|dotnet)/i.test(language)) return false;
  return /python|java|jdk|ruby|php/i.test(language) || undefined;
}

function describeCall({ arrow, at, served }: Omit<SpanCall, 'facts'>): SpanCall['facts'] {
  const { sampled, follows } = at.span;
  const blocks = served ? isBlocking(served.span) : undefined;
  return {
    ...(arrow === 'calls' ? follows && { async: true } : describeMessages(at.span)),
    ...(blocks !== undefined && { blocks }),
    ...(sampled && { sampled }),
  };
}

/** A store is called by its product, such as `postgresql`. Several of one product are told apart by host, then by port. */
function separateStores(calls: readonly SpanCall[]): readonly SpanCall[] {
  const separate = (before: readonly SpanCall[], keyOf: (span: Span) => string | undefined, separator: string) => {
    const keyOfStore = ({ arrow, kind, at: { span } }: SpanCall) =>
      arrow === 'calls' && kind !== 'service' && !peerServiceOf(span) ? keyOf(span) : undefined;
    const stores = [...grouped(before.filter(keyOfStore), ({ to }) => to)];
    const several = new Set(stores.flatMap(([to, own]) => (new Set(own.map(keyOfStore)).size > 1 ? to : [])));
    return before.map((call) =>
      several.has(call.to) && keyOfStore(call) ? { ...call, to: `${call.to}${separator}${keyOfStore(call)}` } : call,
    );
  };
  const byHost = separate(calls, (span) => hostOf(span)?.replace('127.0.0.1', 'localhost'), '@');
  return separate(byHost, (span) => tagOf(span, 'server.port', 'net.peer.port'), ':');
}

export function callsOf(spans: readonly Placed[]): readonly SpanCall[] {
  const calls = spans.flatMap((span) => callOf(span) ?? []).filter(({ from, to }) => from !== to);
  const covered = new Set(calls.map(({ at }) => at));
  const others = spans.filter((at) => !covered.has(at) && at.span.service !== CLIENTS && isRequest(at));
  return separateStores(
    [...others.map(callFromClients), ...calls].map((call) => ({ ...call, facts: describeCall(call) })),
  );
}

/** The route; or else the span's name, or the path where the name is only a method, without ids. */
export function nameEndpoint({ served, at }: SpanCall): string {
  const { span } = served ?? at;
  const [method, route] = [tagOf(span, 'http.request.method', 'http.method'), tagOf(span, 'http.route')];
  if (route !== undefined) return method === undefined ? route : `${method} ${route}`;
  const url = tagOf(span, 'url.path', 'http.target', 'http.path', 'url.full', 'http.url');
  const path = url?.replace(/^\w+:\/\/[^/]*/, '');
  return withoutIds(method && path && !span.name.includes('/') ? `${method} ${path}` : span.name);
}

/** A path without its query, and with `{id}` for numbers and long tokens. */
export const withoutIds = (path: string): string =>
  maskTokens(maskUrls(path.replace(/[?#;].*/s, ''))).replace(/\/(\d+|[\da-f-]{16,}|[\w=-]{32,})(?=\/|$)/gi, '/{id}');

/** For each call, the index of the call during which it was made; null if it begins a trace. */
export function findCauses(calls: readonly SpanCall[]): readonly (number | null)[] {
  const within = new Map<Placed, number | null>(
    calls.flatMap(({ served }, at) => (served ? [[served, at] as const] : [])),
  );
  return calls.map(({ at, served }) => {
    const passed: Placed[] = [];
    let above = at === served ? at.parent : at;
    for (; above && !within.has(above); above = above.parent) passed.push(above);
    const cause = (above && within.get(above)) ?? null;
    for (const span of passed) within.set(span, cause);
    return cause;
  });
}
