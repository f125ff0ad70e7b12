/** Distributed traces as a run: services are nodes, and each call between two is a request and its answer. */
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import type { Json } from '../../core/util/json.ts';
import type { Config, Sighting } from '../../protocols/messaging/capture/state.ts';
import { idOf, linkOf, nodesOf } from '../captures/hosts.ts';
import { withoutLongPauses } from '../captures/pauses.ts';
import { scenarioOf, type CapturedRun } from '../captures/scenario.ts';
import type { Warning } from '../scenarios/warnings.ts';
import { fileError } from '../text/file-error.ts';
import { callsOf, findCauses, nameEndpoint, statusOf, type SpanCall } from './calls.ts';
import type { TraceFormat } from './detect.ts';
import { spansIn, type Span } from './spans.ts';
import { forestOf, type Forest, type Placed } from './tree.ts';

const pairOf = ({ from, to }: SpanCall): string => JSON.stringify([from, to].toSorted());

/** Half of the shortest round trip between two services; 0 where none is known. */
function latenciesOf(calls: readonly SpanCall[]): (call: SpanCall) => Nanoseconds {
  const shortest = new Map<string, Nanoseconds>();
  for (const call of calls) {
    if (call.roundTrip !== null) {
      shortest.set(pairOf(call), Math.min(call.roundTrip, shortest.get(pairOf(call)) ?? Infinity));
    }
  }
  return (call) => Math.floor((shortest.get(pairOf(call)) ?? 0) / 2);
}

const outcomeOf = ({ span }: Placed): string => statusOf(span) ?? (span.failed ? 'error' : 'OK');

function packetsOf({ from, to, arrow, topic, at, duration }: SpanCall, latency: Nanoseconds): readonly Sighting[] {
  const { span, start } = at;
  const there = {
    protocol: 'span',
    length: 0,
    time: start,
    from: idOf(from),
    to: [idOf(to)],
    name: span.name,
    about: topic ?? `trace ${span.trace.slice(0, 32)}`,
  };
  const back = { ...there, from: idOf(to), to: [idOf(from)] };
  if (arrow !== 'calls') return [arrow === 'publishes' ? there : back];
  return [
    there,
    { ...back, time: start + Math.max(0, Math.round(duration) - latency), name: outcomeOf(at), about: span.name },
  ];
}

/** A row of the waterfall for each span, and for each further call that a span stands for. */
function requestsOf({ spans }: Forest, calls: readonly SpanCall[]): Config['requests'] {
  const rowOf = (placed: Placed, duration: Nanoseconds, failed: boolean) => ({
    name: `${placed.span.service}: ${placed.span.name}`,
    status: failed ? 500 : 200,
    outcome: outcomeOf(placed),
    start: placed.start,
    phases: [0, 0, 0, 0, 0, Math.round(duration)],
  });
  const causes = findCauses(calls);
  // Only numbers are kept: the names of instances are those of machines.
  const instances = new Map(
    [...new Set(calls.map(({ served }) => served?.span.instance))].map((name, at) => [name, at]),
  );
  const called = new Set(calls.map(({ at }) => at));
  return [
    ...calls.map((whole, id) => {
      const { at, served, duration, failed, roundTrip: _roundTrip, checkout, ...call } = whole;
      const cause = causes[id] ?? null;
      const span = {
        id,
        endpoint: nameEndpoint(whole),
        ...(cause !== null && { cause }),
        ...(served && { instance: instances.get(served.span.instance)!, start: served.start }),
        ...(served && call.arrow === 'calls' && { duration: Math.round(served.span.duration) }),
        ...(checkout && { waited: at.start - checkout.start }),
      };
      return { ...rowOf(at, duration, failed), call: { ...call, from: idOf(call.from), to: idOf(call.to), span } };
    }),
    ...spans.filter((one) => !called.has(one)).map((one) => rowOf(one, one.span.duration, one.span.failed)),
  ].toSorted((a, b) => a.start - b.start);
}

function reportOf(format: string, all: number, { spans, orphans, skewed }: Forest, calls: number): readonly Warning[] {
  const traces = new Set(spans.map(({ span }) => span.trace)).size;
  const counted = [
    ['warning.spans-left-out', all - spans.length],
    ['warning.spans-orphans', orphans],
    ['warning.spans-skewed', skewed],
    ['warning.spans-masked', spans.filter(({ span }) => span.isMasked).length],
  ] as const;
  return [
    { key: 'warning.spans-read', args: { format, spans: spans.length, traces, calls } },
    ...counted.flatMap(([key, count]) => (count > 0 ? [{ key, args: { count } }] : [])),
  ];
}

/** @throws InputError */
export function readTraces(document: Json, format: TraceFormat, title: string): Scenario {
  return readSpans(spansIn(document, format), format, title);
}

/** @throws InputError */
export function readSpans(all: readonly Span[], format: string, title: string): Scenario {
  return scenarioOf(replaySpans(all, format, title));
}

/** @throws InputError */
export function replaySpans(all: readonly Span[], format: string, title: string): CapturedRun {
  const forest = forestOf(all.filter(({ start }) => Number.isFinite(start)));
  if (forest.spans.length === 0) throw fileError('spans.empty', { format });
  const calls = callsOf(forest.spans);
  const latencyOf = latenciesOf(calls);
  const services = [...calls.flatMap(({ from, to }) => [from, to]), ...forest.spans.map(({ span }) => span.service)];
  return withoutLongPauses({
    title,
    nodes: nodesOf([...new Map(services.map((service) => [idOf(service), service])).values()], new Map()),
    links: [...new Map(calls.map((call) => [pairOf(call), call])).values()].map((call) =>
      linkOf(call.from, call.to, latencyOf(call)),
    ),
    packets: calls.flatMap((call) => packetsOf(call, latencyOf(call))).toSorted((a, b) => a.time - b.time),
    requests: requestsOf(forest, calls),
    warnings: reportOf(format, all.length, forest, calls.length),
  });
}
