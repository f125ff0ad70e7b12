/** The spans of OTLP's JSON, of Jaeger's and of Zipkin's (version 2), in one form. */
import { MICROSECOND, type Nanoseconds } from '../../core/model/time.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../core/util/json.ts';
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
  /** Whether literals in the name were masked. */
  readonly isMasked?: boolean;
  readonly kind: (typeof KINDS)[number];
  /** Since 1970; NaN if the file has no time. */
  readonly start: Nanoseconds;
  readonly duration: Nanoseconds;
  /** The file has no end of it, or one before its start. */
  readonly isUnended?: boolean;
  readonly failed: boolean;
  /** A log does not say how the request ended. */
  readonly lacksStatus?: boolean;
  /** The field of a log whose duration was taken for milliseconds. */
  readonly guessedUnit?: string | undefined;
  readonly tags: ReadonlyMap<string, string>;
  readonly namespace?: string | undefined;
  readonly language?: string | undefined;
  /** The instrumentation that wrote it. */
  readonly library?: string | undefined;
  /** The span was sampled at one in this many. */
  readonly sampled?: number | undefined;
  /** Its parent does not wait for it. */
  readonly follows?: boolean;
};

const objectsOf = (value: Json | undefined): readonly JsonObject[] =>
  Array.isArray(value) ? value.filter(isObject) : [];
const textOf = (value: Json | undefined): string => (typeof value === 'object' ? '' : String(value ?? ''));
/** Hexadecimal in either case, or Base64. */
const idOf = (value: Json | undefined): string => textOf(value).replace(/^[\da-f]+$/i, (id) => id.toLowerCase());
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

const NAME_LENGTH_MAX = 80;

const INSTANCE_TAGS = ['service.instance.id', 'k8s.pod.name', 'container.id', 'host.name', 'hostname'];

/** The service attributes of a resource. Some exporters put the resource among the tags of each span. */
function describeService(...sources: readonly Span['tags'][]) {
  const find = (...keys: readonly string[]): string | undefined =>
    keys.flatMap((key) => sources.map((tags) => tags.get(key))).find(Boolean);
  return {
    instance: find(...INSTANCE_TAGS) ?? '',
    namespace: find('service.namespace', 'k8s.namespace.name')?.slice(0, NAME_LENGTH_MAX),
    library: find('otel.scope.name', 'otel.library.name'),
    language: find('telemetry.sdk.language', 'process.runtime.name', 'jaeger.version'),
  };
}

/** OpenTelemetry's `th` is the share of the traces that are dropped, as a hexadecimal fraction. */
function readSampling(traceState = '', tags?: Span['tags']): number | undefined {
  const threshold = /\bot=(?:[^,]*;)?th:([\da-f]{1,14})/.exec(traceState)?.[1];
  const ofJaeger = tags?.get('sampler.type') === 'probabilistic' ? Number(tags.get('sampler.param')) : 1;
  const kept = threshold ? 1 - Number.parseInt(threshold, 16) / 16 ** threshold.length : ofJaeger;
  return kept > 1e-9 && kept < 1 ? 1 / kept : undefined;
}

function otlpSpans(content: JsonObject): readonly Span[] {
  return objectsOf(field(content, 'resourceSpans') ?? content['batches']).flatMap((batch) => {
    const resource = tagsOf(objectIn(batch['resource'])['attributes']);
    const scopes = objectsOf(field(batch, 'scopeSpans') ?? field(batch, 'instrumentationLibrarySpans'));
    const ofService = describeService(resource);
    return scopes.flatMap(({ scope, spans }) =>
      objectsOf(spans).map((span): Span => {
        const start = timeOf(field(span, 'startTimeUnixNano'));
        const end = timeOf(field(span, 'endTimeUnixNano'));
        return {
          trace: idOf(field(span, 'traceId')),
          id: idOf(field(span, 'spanId')),
          parent: idOf(field(span, 'parentSpanId')),
          service: resource.get('service.name') ?? '',
          ...ofService,
          library: textOf(objectIn(scope)['name']),
          sampled: readSampling(textOf(field(span, 'traceState'))),
          name: textOf(span['name']),
          kind: kindOf(span['kind']),
          start,
          duration: end - start,
          failed: Number.isNaN(end) || /^2$|error/i.test(textOf(objectIn(span['status'])['code'])),
          tags: tagsOf(span['attributes']),
        };
      }),
    );
  });
}

function jaegerSpans({ spans, processes }: JsonObject): readonly Span[] {
  return objectsOf(spans).map((span): Span => {
    const tags = tagsOf(span['tags']);
    const references = objectsOf(span['references']);
    const parent = references.find(({ refType }) => refType === 'CHILD_OF') ?? references[0];
    const process = objectIn(span['process'] ?? objectIn(processes)[textOf(span['processID'])]);
    return {
      trace: idOf(span['traceID']),
      id: idOf(span['spanID']),
      parent: idOf(parent?.['spanID'] ?? span['parentSpanID']),
      follows: parent?.['refType'] === 'FOLLOWS_FROM',
      service: textOf(process['serviceName']),
      ...describeService(tagsOf(process['tags']), tags),
      sampled: readSampling(tags.get('w3c.tracestate'), tags),
      name: textOf(span['operationName']),
      kind: kindOf(tags.get('span.kind')),
      start: timeOf(span['startTime']) * MICROSECOND,
      duration: Number.parseFloat(textOf(span['duration'])) * MICROSECOND,
      failed: tags.get('error') === 'true' || tags.get('otel.status_code') === 'ERROR',
      tags,
    };
  });
}

function zipkinSpans(span: JsonObject): readonly Span[] {
  if ('binaryAnnotations' in span) throw fileError('spans.zipkin-1');
  const tags = new Map(Object.entries(objectIn(span['tags'])).map(([key, value]) => [key, textOf(value)]));
  const { serviceName, ipv4, ipv6 } = objectIn(span['remoteEndpoint']);
  if (serviceName) tags.set('peer.service', textOf(serviceName));
  if (ipv4 ?? ipv6) tags.set('network.peer.address', textOf(ipv4 ?? ipv6));
  const ofService = describeService(tags);
  return [
    {
      trace: idOf(span['traceId']).slice(-16),
      id: idOf(span['id']),
      parent: idOf(span['parentId']),
      service: textOf(objectIn(span['localEndpoint'])['serviceName']),
      ...ofService,
      instance: ofService.instance || textOf(objectIn(span['localEndpoint'])['ipv4']),
      name: textOf(span['name']),
      kind: kindOf(span['kind']),
      start: timeOf(span['timestamp']) * MICROSECOND,
      duration: Number.parseFloat(textOf(span['duration'])) * MICROSECOND,
      failed: tags.has('error'),
      tags,
    },
  ];
}

const readers = { OpenTelemetry: otlpSpans, Jaeger: jaegerSpans, Zipkin: zipkinSpans };

function maskName({ name, tags }: Span): string {
  const isCommand = /^(redis|valkey|memcache)/i.test(tags.get('db.system.name') ?? tags.get('db.system') ?? '');
  return maskStatement(isCommand ? maskCommand(name) : name);
}

const hasRpcError = ({ tags }: Span): boolean =>
  !/^(0|ok|)$/i.test(tags.get('rpc.response.status_code') ?? tags.get('rpc.grpc.status_code') ?? '');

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
        failed: span.failed || hasRpcError(span),
        isUnended: !(span.duration >= 0),
        isMasked: name !== span.name,
        duration: Number.isFinite(span.duration) ? Math.max(0, span.duration) : 0,
      };
    });
}
