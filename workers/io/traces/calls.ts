/** The calls and messages between services that spans stand for, by OpenTelemetry's semantic conventions. */
import type { Nanoseconds } from '../../core/model/time.ts';
import type { Span } from './spans.ts';
import type { Placed } from './tree.ts';
import { maskTokens, maskUrls } from '../text/secrets.ts';

/** Who made the requests with which traces begin. */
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
  /** Of a query: the span before it, in which its caller waited for a connection. */
  readonly checkout?: Placed;
};

const NAME_LENGTH_MAX = 80;

function tagOf(span: Span | undefined, ...keys: readonly string[]): string | undefined {
  const tag = keys.map((key) => span?.tags.get(key)).find(Boolean);
  return tag ? maskUrls(tag).slice(0, NAME_LENGTH_MAX) : undefined;
}

export const statusOf = (span: Span): string | undefined =>
  tagOf(span, 'http.response.status_code', 'http.status_code');

const hasFailed = (span: Span): boolean => (statusOf(span) ? Number(statusOf(span)) >= 500 : span.failed);

/** What a client's span calls its callee, where that wrote no span. */
function peerOf(span: Span): { readonly to: string; readonly kind: string } | null {
  const store = tagOf(span, 'db.system.name', 'db.system', 'db.type');
  const host = /^\w+:\/\/(?:[^/?#]*@)?([^/?#;]{1,80})/.exec(
    span.tags.get('url.full') ?? span.tags.get('http.url') ?? '',
  )?.[1];
  const to =
    tagOf(span, 'peer.service') ??
    store ??
    tagOf(span, 'server.address', 'net.peer.name') ??
    host ??
    tagOf(span, 'network.peer.address', 'net.peer.ip');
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

function transferOf(at: Placed): SpanCall {
  const { span, parent, children } = at;
  const isConsumer = span.kind === 'consumer';
  const source = isConsumer && parent?.span.kind === 'producer' ? parent.span : span;
  const consumer = children.find((child) => child.span.kind === 'consumer')?.span;
  const to = tagOf(source, 'messaging.system', 'peer.service') ?? tagOf(span, 'messaging.system') ?? 'broker';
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

/** Some drivers write a span for getting a connection, which is no query. */
const isCheckout = ({ span }: Placed): boolean =>
  span.kind === 'client' &&
  /^(pg(-pool)?\.connect|sql\.connector\.connect|pool\.acquire)$|getConnection$/.test(span.name);

/** For a client's span, the checkout that its parent has begun just before it. */
function findCheckouts(spans: readonly Placed[]): ReadonlyMap<Placed, Placed> {
  const checkouts = new Map<Placed, Placed>();
  for (const { children } of spans.filter((parent) => parent.children.some(isCheckout))) {
    const clients = children.filter(({ span }) => span.kind === 'client').sort((a, b) => a.start - b.start);
    let [earlier, latest]: (Placed | undefined)[] = [];
    for (const client of clients) {
      if (client.start !== latest?.start) [earlier, latest] = [latest, client];
      if (earlier && isCheckout(earlier)) checkouts.set(client, earlier);
    }
  }
  return checkouts;
}

function callOf(at: Placed, checkouts: ReadonlyMap<Placed, Placed>): SpanCall | null {
  const { span, parent, children } = at;
  const own = {
    arrow: 'calls',
    kind: 'service',
    at,
    served: at,
    duration: span.duration,
    failed: hasFailed(span),
    roundTrip: null,
  } as const;
  const isNested = parent?.span.service === span.service;
  if (span.kind === 'producer' || span.kind === 'consumer') {
    return isNested && parent.span.kind === span.kind ? null : transferOf(at);
  }
  if (parent && !isNested) {
    const call = { ...own, from: parent.span.service, to: span.service };
    if (parent.span.kind !== 'client' || parent.children.length > 1) return call;
    const { duration } = parent.span;
    // A caller that has given up has failed, whatever its callee answered later.
    const failed = call.failed || hasFailed(parent.span);
    return {
      ...call,
      at: parent,
      duration,
      failed,
      roundTrip: duration >= span.duration ? duration - span.duration : null,
    };
  }
  if (span.kind !== 'client') return parent ? null : { ...own, from: CLIENTS, to: span.service };
  const isInnermost = children.every((child) => child.span.service === span.service && child.span.kind === 'internal');
  const peer = isInnermost && !isCheckout(at) ? peerOf(span) : null;
  const checkout = peer?.kind === 'database' ? checkouts.get(at) : undefined;
  return peer && { ...own, from: span.service, served: null, ...peer, ...(checkout && { checkout }) };
}

export function callsOf(spans: readonly Placed[]): readonly SpanCall[] {
  const checkouts = findCheckouts(spans);
  return spans.flatMap((span) => callOf(span, checkouts) ?? []).filter(({ from, to }) => from !== to);
}

/** The route, or else the span's name without the ids in its path. */
export function nameEndpoint({ served, at }: SpanCall): string {
  const { span } = served ?? at;
  const [method, route] = [tagOf(span, 'http.request.method', 'http.method'), tagOf(span, 'http.route')];
  if (route !== undefined) return method === undefined ? route : `${method} ${route}`;
  return withoutIds(span.name);
}

/** A path without its query, and with `{id}` for numbers and long tokens. */
export const withoutIds = (path: string): string =>
  maskTokens(maskUrls(path.replace(/[?#;].*/s, ''))).replace(/\/(\d+|[\da-f-]{16,}|[\w=-]{32,})(?=\/|$)/gi, '/{id}');

/** For each call, the place of the call during which it was made; null where it begins a trace. */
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
