/** Detects files of distributed traces. */
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';

export type TraceFormat = 'OpenTelemetry' | 'Jaeger' | 'Zipkin';

/** The objects that hold spans, or are spans: without the lists and the envelopes of APIs around them. */
export function contentsOf(document: Json): readonly JsonObject[] {
  if (Array.isArray(document)) return document.flatMap(contentsOf);
  if (!isObject(document)) return [];
  const inner = document['data'] ?? document['result'] ?? document['trace'];
  return typeof inner === 'object' && inner !== null ? contentsOf(inner) : [document];
}

export function traceFormatOf(document: Json): TraceFormat | null {
  for (const content of contentsOf(document)) {
    if (['resourceSpans', 'resource_spans', 'batches'].some((key) => key in content)) return 'OpenTelemetry';
    if ('spans' in content && ('processes' in content || 'traceID' in content)) return 'Jaeger';
    if ('traceId' in content && 'id' in content) return 'Zipkin';
  }
  return null;
}
