/** The spans that the SDK has exported, in a fiftieth of the size: a fixture holds those of many systems. */
import { MICROSECOND } from '../../../core/model/time.ts';
import type { Json } from '../../../core/util/json.ts';
import { spansIn } from '../../../io/traces/spans.ts';

type Shape = {
  readonly service: string;
  readonly instance: string;
  readonly name: string;
  readonly kind: string;
  readonly tags: readonly (readonly [string, string])[];
};

/** How many rows before it the parent stands (0 without one); the time since the row before; in units of `TICK`. */
type Row = readonly [shape: number, parent: number, gap: number, duration: number];

export type PackedSpans = { readonly shapes: readonly Shape[]; readonly rows: readonly Row[] };

const TICK = 100 * MICROSECOND;
/** Ports of clients differ from span to span. */
const isKept = ([key]: readonly [string, string]): boolean => !key.endsWith('peer.port');

export function packSpans(exported: readonly Json[]): PackedSpans {
  const spans = exported.flatMap((document) => spansIn(document, 'OpenTelemetry')).sort((a, b) => a.start - b.start);
  const places = new Map(spans.map(({ id }, at) => [id, at]));
  const shapes = new Map<string, number>();
  const ticksAt = (at: number): number => Math.round((spans[Math.max(0, at)]!.start - spans[0]!.start) / TICK);
  const rows = spans.map(({ service, instance, name, kind, tags, parent, duration }, at): Row => {
    const shape = JSON.stringify({ service, instance, name, kind, tags: [...tags].filter(isKept) });
    if (!shapes.has(shape)) shapes.set(shape, shapes.size);
    const gap = ticksAt(at) - ticksAt(at - 1);
    return [shapes.get(shape)!, at - (places.get(parent) ?? at), gap, Math.round(duration / TICK)];
  });
  return { shapes: [...shapes.keys()].map((shape) => JSON.parse(shape)), rows };
}

const writeAttributes = (tags: Shape['tags']) => tags.map(([key, value]) => ({ key, value: { stringValue: value } }));

/** @returns OTLP's JSON */
export function unpackSpans({ shapes, rows }: PackedSpans): Json {
  const findRoot = (at: number): number => (rows[at]![1] === 0 ? at : findRoot(at - rows[at]![1]));
  let start = 1e15;
  const resourceSpans = rows.map(([shape, parent, gap, duration], at) => {
    const { service, instance, name, kind, tags } = shapes[shape]!;
    start += gap * TICK;
    const span = {
      traceId: String(1 + findRoot(at)),
      spanId: String(1 + at),
      parentSpanId: parent === 0 ? '' : String(1 + at - parent),
      name,
      kind,
      startTimeUnixNano: String(start),
      endTimeUnixNano: String(start + duration * TICK),
      attributes: writeAttributes(tags),
    };
    const attributes = writeAttributes([
      ['service.name', service],
      ['service.instance.id', instance],
    ]);
    return { resource: { attributes }, scopeSpans: [{ spans: [span] }] };
  });
  return { resourceSpans };
}
