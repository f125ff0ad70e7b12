/** The spans of traces with their parents and children, on one clock. */
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import { grouped } from '../../core/util/list.ts';
import type { Span } from './spans.ts';

export type Placed = {
  readonly span: Span;
  parent: Placed | null;
  readonly children: Placed[];
  /** Since the first span, and corrected for the skew of its service's clock. */
  start: Nanoseconds;
  /** The span with which its service began this request or message; null in that span itself. */
  request: Placed | null;
};

export type Forest = {
  /** Parents before their children. */
  readonly spans: readonly Placed[];
  /** Spans that are repeated, have no time, or are their own ancestors. */
  readonly leftOut: number;
  /** Spans whose parent the file lacks. */
  readonly orphans: number;
  /** Spans that were shifted for clock skew, with their descendants. */
  readonly skewed: number;
};

const isTimed = ({ start }: Span): boolean => Number.isFinite(start);

/** Zipkin takes further tags of a span later, as a span with the same id and without a time. */
function mergeLateTags(spans: readonly Span[]): readonly Span[] {
  if (spans.every(isTimed)) return spans;
  return [...grouped(spans, ({ trace, id, service }) => `${trace} ${id} ${service}`).values()].flatMap((parts) => {
    const [first, ...others] = parts.filter(isTimed);
    if (!first) return parts;
    const merged = [first, ...parts.filter((part) => !isTimed(part))];
    const tags = new Map(merged.flatMap((part) => [...part.tags]));
    return [{ ...first, tags, failed: merged.some(({ failed }) => failed) }, ...others];
  });
}

/** Services of one name in several namespaces are several services. */
function qualifyNames(spans: readonly Span[]): readonly Span[] {
  const named = [...grouped(spans, ({ service }) => service)];
  const count = (own: readonly Span[]): number => new Set(own.flatMap(({ namespace }) => namespace ?? [])).size;
  const ambiguous = new Set(named.flatMap(([service, own]) => (count(own) > 1 ? service : [])));
  return spans.map((span) =>
    ambiguous.has(span.service) && span.namespace ? { ...span, service: `${span.service}.${span.namespace}` } : span,
  );
}

/** In Zipkin, the two ends of a call may share one id: the server's span is then the child of the client's. */
function linked(spans: readonly Span[]): readonly Placed[] {
  const keyOf = (trace: string, id: string, isServer: boolean): string => `${trace} ${id} ${isServer}`;
  const placed = new Map<string, Placed>();
  for (const span of spans) {
    const key = keyOf(span.trace, span.id, span.kind === 'server');
    if (!placed.has(key)) placed.set(key, { span, parent: null, children: [], start: 0, request: null });
  }
  for (const one of placed.values()) {
    const { trace, id, parent, kind, service } = one.span;
    const [server, other] = [true, false].map((isServer) => placed.get(keyOf(trace, parent, isServer)));
    const shared = kind === 'server' ? placed.get(keyOf(trace, id, false)) : undefined;
    const isOfOther = other?.span.service === service && server?.span.service !== service;
    one.parent = shared ?? (isOfOther ? other : (server ?? other)) ?? null;
    one.parent?.children.push(one);
  }
  return [...placed.values()];
}

/** Some SDKs take the start of a span from a clock of whole milliseconds. */
export const ROUNDING = MILLISECOND;

/** How far a callee's span has to move to lie within its caller's. */
function measureOverhang({ span, start, parent }: Placed): Nanoseconds {
  if (!parent || parent.span.service === span.service) return 0;
  const room = parent.span.duration - span.duration;
  const latest = parent.span.kind === 'client' && room >= 0 ? parent.start + room : Infinity;
  return Math.min(latest, Math.max(parent.start, start)) - start;
}

/** A span of a skewed clock goes to the middle of its caller's, as Jaeger and Zipkin show it. */
function centerInParent({ span, parent }: Placed): Nanoseconds {
  const room = parent!.span.kind === 'client' ? Math.max(0, parent!.span.duration - span.duration) : 0;
  return parent!.start + room / 2;
}

export function forestOf(all: readonly Span[]): Forest {
  const whole = mergeLateTags(all);
  const spans = qualifyNames(whole.filter(isTimed));
  const roots = linked(spans).filter(({ parent }) => parent === null);
  const first = spans.reduce((least, { start }) => Math.min(least, start), Infinity);
  const ordered = [...roots];
  let skewed = 0;
  for (const one of ordered) {
    const { span, parent } = one;
    one.start = parent ? parent.start + (span.start - parent.span.start) : span.start - first;
    const isWithin = parent?.span.service === span.service && span.kind !== 'server' && span.kind !== 'consumer';
    one.request = isWithin ? (parent.request ?? parent) : null;
    const overhang = measureOverhang(one);
    const isSkewed = Math.abs(overhang) > ROUNDING;
    if (isSkewed) skewed += 1;
    one.start = isSkewed ? centerInParent(one) : one.start + overhang;
    for (const child of one.children) ordered.push(child);
  }
  const earliest = ordered.reduce((least, { start }) => Math.min(least, start), Infinity);
  for (const one of ordered) one.start = Math.round(one.start - earliest);
  const orphans = roots.filter(({ span }) => /[^0]/.test(span.parent)).length;
  return { spans: ordered, leftOut: whole.length - ordered.length, orphans, skewed };
}
