/** The spans of OTLP's JSON, of Jaeger's and of Zipkin's (version 2), in one form. */
import { MICROSECOND, type Nanoseconds } from '../../core/model/time.ts';
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';
import { fileError } from '../text/file-error.ts';
import { contentsOf, type TraceFormat } from './detect.ts';
import { maskCommand, maskStatement, maskUrls } from '../text/secrets.ts';

/** In the order of OTLP's numbers, from 1. */
const KINDS = ['internal', 'server', 'client', 'producer', 'consumer'] as const;

export type Span = {
  readonly trace: string;
  readonly id: string;
  readonly parent: string;
  readonly service: string;
  /** Empty where the file does not tell a service's instances apart. */
  readonly instance: string;
  readonly name: string;
  /** The file has literals in the name. */
  readonly isMasked?: boolean;
  readonly kind: (typeof KINDS)[number];
  /** Since 1970; NaN where the file does not say. */
  readonly start: Nanoseconds;
  readonly duration: Nanoseconds;
  readonly failed: boolean;
  readonly tags: ReadonlyMap<string, string>;
};

const objectOf = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});
const objectsOf = (value: Json | undefined): readonly JsonObject[] =>
  Array.isArray(value) ? value.filter(isObject) : [];
const textOf = (value: Json | undefined): string => (typeof value === 'object' ? '' : String(value ?? ''));
const timeOf = (value: Json | undefined): number => Number(textOf(value)) || Number.NaN;

function kindOf(value: Json | undefined): Span['kind'] {
  const text = textOf(value).toLowerCase();
  return KINDS.find((kind, at) => text.endsWith(kind) || text === String(at + 1)) ?? 'internal';
}

/** A list of keys and values. OTLP wraps each value in an object that names its type. */
function tagsOf(list: Json | undefined): ReadonlyMap<string, string> {
  return new Map(
    objectsOf(list).map(({ key, value }) => [textOf(key), textOf(isObject(value) ? Object.values(value)[0] : value)]),
  );
}

/** Protobuf's JSON may have a field under either spelling. */
function field(object: JsonObject, name: string): Json | undefined {
  return object[name] ?? object[name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)];
}

const INSTANCE_TAGS = ['service.instance.id', 'k8s.pod.name', 'container.id', 'host.name', 'hostname'];

const instanceIn = (tags: ReadonlyMap<string, string>): string =>
  INSTANCE_TAGS.map((key) => tags.get(key)).find(Boolean) ?? '';

function otlpSpans(content: JsonObject): readonly Span[] {
  return objectsOf(field(content, 'resourceSpans') ?? content['batches']).flatMap((batch) => {
    const resource = tagsOf(objectOf(batch['resource'])['attributes']);
    const scopes = objectsOf(field(batch, 'scopeSpans') ?? field(batch, 'instrumentationLibrarySpans'));
    return scopes
      .flatMap(({ spans }) => objectsOf(spans))
      .map((span): Span => {
        const start = timeOf(field(span, 'startTimeUnixNano'));
        return {
          trace: textOf(field(span, 'traceId')),
          id: textOf(field(span, 'spanId')),
          parent: textOf(field(span, 'parentSpanId')),
          service: resource.get('service.name') ?? '',
          instance: instanceIn(resource),
          name: textOf(span['name']),
          kind: kindOf(span['kind']),
          start,
          duration: timeOf(field(span, 'endTimeUnixNano')) - start,
          failed: /^2$|error/i.test(textOf(objectOf(span['status'])['code'])),
          tags: tagsOf(span['attributes']),
        };
      });
  });
}

function jaegerSpans({ spans, processes }: JsonObject): readonly Span[] {
  return objectsOf(spans).map((span): Span => {
    const tags = tagsOf(span['tags']);
    const references = objectsOf(span['references']);
    const parent = references.find(({ refType }) => refType === 'CHILD_OF') ?? references[0];
    const process = objectOf(span['process'] ?? objectOf(processes)[textOf(span['processID'])]);
    return {
      trace: textOf(span['traceID']),
      id: textOf(span['spanID']),
      parent: textOf(parent?.['spanID'] ?? span['parentSpanID']),
      service: textOf(process['serviceName']),
      instance: instanceIn(tagsOf(process['tags'])),
      name: textOf(span['operationName']),
      kind: kindOf(tags.get('span.kind')),
      start: timeOf(span['startTime']) * MICROSECOND,
      duration: timeOf(span['duration']) * MICROSECOND,
      failed: tags.get('error') === 'true' || tags.get('otel.status_code') === 'ERROR',
      tags,
    };
  });
}

function zipkinSpans(span: JsonObject): readonly Span[] {
  if ('binaryAnnotations' in span) throw fileError('spans.zipkin-1');
  const tags = new Map(Object.entries(objectOf(span['tags'])).map(([key, value]) => [key, textOf(value)]));
  const { serviceName, ipv4, ipv6 } = objectOf(span['remoteEndpoint']);
  if (serviceName) tags.set('peer.service', textOf(serviceName));
  if (ipv4 ?? ipv6) tags.set('network.peer.address', textOf(ipv4 ?? ipv6));
  return [
    {
      trace: textOf(span['traceId']).slice(-16),
      id: textOf(span['id']),
      parent: textOf(span['parentId']),
      service: textOf(objectOf(span['localEndpoint'])['serviceName']),
      instance: instanceIn(tags) || textOf(objectOf(span['localEndpoint'])['ipv4']),
      name: textOf(span['name']),
      kind: kindOf(span['kind']),
      start: timeOf(span['timestamp']) * MICROSECOND,
      duration: timeOf(span['duration']) * MICROSECOND,
      failed: tags.has('error'),
      tags,
    },
  ];
}

const readers = { OpenTelemetry: otlpSpans, Jaeger: jaegerSpans, Zipkin: zipkinSpans };

const NAME_LENGTH_MAX = 80;

function maskName({ name, tags }: Span): string {
  const isCommand = /^(redis|valkey|memcache)/i.test(tags.get('db.system.name') ?? tags.get('db.system') ?? '');
  return maskStatement(isCommand ? maskCommand(name) : name);
}

/** @throws InputError */
export function spansIn(document: Json, format: TraceFormat): readonly Span[] {
  return contentsOf(document)
    .flatMap(readers[format])
    .map((span) => {
      const name = maskName(span);
      return {
        ...span,
        service: maskUrls(span.service).slice(0, NAME_LENGTH_MAX) || 'unknown_service',
        name: name.slice(0, NAME_LENGTH_MAX) || span.kind,
        isMasked: name !== span.name,
        duration: Number.isFinite(span.duration) ? Math.max(0, span.duration) : 0,
      };
    });
}
