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
import { shown } from '../text/input-error.ts';
import { callsOf, findCauses, nameEndpoint, statusOf, type SpanCall } from './calls.ts';
import type { TraceFormat } from './detect.ts';
import { columnsOf, describeRequests } from './overview.ts';
import { describeQueries } from './queries.ts';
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

/** @param request its number, if the call begins a trace. Then a message has an answer too, which ends the request. */
function packetsOf(call: SpanCall, latency: Nanoseconds, request: number | null): readonly Sighting[] {
  const { from, to, arrow, topic, at, duration, failed } = call;
  const [sender, receiver] = arrow === 'consumes' ? [idOf(to), idOf(from)] : [idOf(from), idOf(to)];
  const there = {
    protocol: 'span',
    length: 0,
    time: at.start,
    from: sender,
    to: [receiver],
    name: nameEndpoint(call),
    about: topic ?? `trace ${at.span.trace.slice(0, 32)}`,
    step: arrow === 'calls' ? 'call' : 'message',
    ...(request !== null && { request }),
  } as const;
  if (arrow !== 'calls' && request === null) return [there];
  const time = at.start + Math.max(0, Math.round(duration) - latency);
  const back = { from: receiver, to: [sender], time, name: outcomeOf(at), about: there.name };
  return [there, { ...there, ...back, step: failed ? 'failure' : 'answer' }];
}

/** A row of the waterfall for each span, and for each further call that a span represents. */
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
      const { at, served, duration, failed, roundTrip: _roundTrip, facts, ...call } = whole;
      const cause = causes[id] ?? null;
      const span = {
        id,
        endpoint: nameEndpoint(whole),
        ...(cause !== null && { cause }),
        ...(served && { instance: instances.get(served.span.instance)!, start: served.start }),
        ...(served && call.arrow === 'calls' && { duration: Math.round(served.span.duration) }),
        ...facts,
      };
      const trace = cause === null && { trace: at.span.trace.slice(0, 32) };
      return {
        ...rowOf(at, duration, failed),
        ...trace,
        call: { ...call, from: idOf(call.from), to: idOf(call.to), span },
      };
    }),
    ...spans.filter((one) => !called.has(one)).map((one) => rowOf(one, one.span.duration, one.span.failed)),
  ].toSorted((a, b) => a.start - b.start);
}

function reportOf(format: string, { spans, leftOut, orphans, skewed }: Forest, calls: number): readonly Warning[] {
  const traces = new Set(spans.map(({ span }) => span.trace)).size;
  const counted = [
    ['warning.spans-left-out', leftOut],
    ['warning.spans-unended', spans.filter(({ span, parent }) => !parent && span.isUnended).length],
    ['warning.spans-no-status', spans.filter(({ span }) => span.lacksStatus).length],
    ['warning.spans-orphans', orphans],
    ['warning.spans-skewed', skewed],
    ['warning.spans-masked', spans.filter(({ span }) => span.isMasked).length],
  ] as const;
  const name = spans.find(({ span }) => span.guessedUnit)?.span.guessedUnit;
  return [
    { key: 'warning.spans-read', args: { format, spans: spans.length, traces, calls } },
    ...counted.flatMap(([key, count]) => (count > 0 ? [{ key, args: { count } }] : [])),
    ...(name === undefined ? [] : [{ key: 'warning.spans-unit', args: { name: shown(name) } } as const]),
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
  const forest = forestOf(all);
  if (forest.spans.length === 0) throw fileError('spans.empty', { format });
  const calls = describeQueries(callsOf(forest.spans), forest.spans);
  const [latencyOf, causes] = [latenciesOf(calls), findCauses(calls)];
  const columns = columnsOf(calls, causes);
  const requests = calls.filter((_call, id) => causes[id] === null);
  const packets = calls.flatMap((call, id) => packetsOf(call, latencyOf(call), causes[id] === null ? id : null));
  const services = [...calls.flatMap(({ from, to }) => [from, to]), ...forest.spans.map(({ span }) => span.service)];
  const nodes = nodesOf([...new Map(services.map((service) => [idOf(service), service])).values()], new Map());
  return withoutLongPauses({
    title,
    nodes: nodes.map((node) => ({ ...node, column: columns.get(node.label) ?? 0 })),
    links: [...new Map(calls.map((call) => [pairOf(call), call])).values()].map((call) =>
      linkOf(call.from, call.to, latencyOf(call)),
    ),
    packets: packets.toSorted((a, b) => a.time - b.time),
    requests: requestsOf(forest, calls),
    overview: describeRequests(title, requests),
    warnings: reportOf(format, forest, calls.length),
  });
}
