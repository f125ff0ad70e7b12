/** The spans of traces with their parents and children, on one clock. */
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { Span } from './spans.ts';

export type Placed = {
  readonly span: Span;
  parent: Placed | null;
  readonly children: Placed[];
  /** Since the first span, and corrected for the skew of its service's clock. */
  start: Nanoseconds;
};

export type Forest = {
  /** Parents before their children. Spans that are their own ancestors are not among them. */
  readonly spans: readonly Placed[];
  /** Spans whose parent the file lacks. */
  readonly orphans: number;
  /** Spans that were moved, with all below them. */
  readonly skewed: number;
};

/** In Zipkin, the two ends of a call may share one id: the server's span is then the child of the client's. */
function linked(spans: readonly Span[]): readonly Placed[] {
  const keyOf = (trace: string, id: string, isServer: boolean): string => `${trace} ${id} ${isServer}`;
  const placed = new Map<string, Placed>();
  for (const span of spans) {
    const key = keyOf(span.trace, span.id, span.kind === 'server');
    if (!placed.has(key)) placed.set(key, { span, parent: null, children: [], start: 0 });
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
const ROUNDING = MILLISECOND;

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

export function forestOf(spans: readonly Span[]): Forest {
  const roots = linked(spans).filter(({ parent }) => parent === null);
  const first = spans.reduce((least, { start }) => Math.min(least, start), Infinity);
  const ordered = [...roots];
  let skewed = 0;
  for (const one of ordered) {
    const { span, parent } = one;
    one.start = parent ? parent.start + (span.start - parent.span.start) : span.start - first;
    const overhang = measureOverhang(one);
    const isSkewed = Math.abs(overhang) > ROUNDING;
    if (isSkewed) skewed += 1;
    one.start = isSkewed ? centerInParent(one) : one.start + overhang;
    for (const child of one.children) ordered.push(child);
  }
  const earliest = ordered.reduce((least, { start }) => Math.min(least, start), Infinity);
  for (const one of ordered) one.start = Math.round(one.start - earliest);
  return { spans: ordered, orphans: roots.filter(({ span }) => /[^0]/.test(span.parent)).length, skewed };
}
