/** Infers from timing which request caused which call. This works as long as few requests overlap. */
import { MILLISECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { NodeId } from '../../core/model/topology.ts';
import { lastIndexWhere } from '../../core/util/binary-search.ts';
import { withoutIds } from '../traces/calls.ts';
import type { Call } from './calls.ts';
import { endOfCall } from './fit/visits.ts';
import { grouped, mean, median } from './messages.ts';
import { flowsOf } from './traffic.ts';

/** The number of latest requests that are searched for a call's cause. */
const OVERLAPPING_MAX = 200;
const ANY_REQUEST = 'requests';

const hostOfInput = ({ arrow, from, to }: Call): NodeId => (arrow === 'calls' ? to : from);

const listInputs = (calls: readonly Call[]): ReadonlyMap<NodeId, readonly Call[]> =>
  grouped(
    calls.filter(({ arrow }) => arrow !== 'publishes'),
    hostOfInput,
  );

function listLatest(inputs: readonly Call[], call: Call): readonly Call[] {
  const last = lastIndexWhere(inputs, ({ time }) => time <= call.time);
  return inputs.slice(Math.max(0, last + 1 - OVERLAPPING_MAX), last + 1);
}

const listEnclosing = (inputs: readonly Call[], call: Call): readonly Call[] =>
  listLatest(inputs, call).filter((input) => endOfCall(input) >= endOfCall(call));

/** Over loopback, all callers have one address. A proxy's calls lie within its requests, and hardly take less time. */
export function withLoopbackCallers(calls: readonly Call[]): readonly Call[] {
  const inputs = listInputs(calls);
  const findCaller = (flow: readonly Call[]): NodeId | undefined => {
    const { from, to, arrow, span } = flow[0]!;
    if (span || arrow !== 'calls' || inputs.has(from) || !/^(127-|::1|localhost)/.test(from)) return undefined;
    const enclosing = [...inputs].filter(
      ([host, own]) =>
        host !== to && flow.filter((call) => listEnclosing(own, call).length > 0).length >= 0.95 * flow.length,
    );
    const meanTime = ([, own]: (typeof enclosing)[number]): number =>
      mean(own.flatMap(({ latency }) => latency ?? []))!;
    return enclosing.toSorted((a, b) => meanTime(a) - meanTime(b))[0]?.[0];
  };
  const callers = new Map(
    [...flowsOf(calls).values()].flatMap((flow) => {
      const caller = findCaller(flow);
      return caller === undefined ? [] : flow.map((call) => [call, caller] as const);
    }),
  );
  return callers.size === 0 ? calls : calls.map((call) => ({ ...call, from: callers.get(call) ?? call.from }));
}

/** A call's cause is the enclosing request with the fewest calls to the same host; in a tie, the first to end. */
function findCauses(calls: readonly Call[]): ReadonlyMap<Call, Call> {
  const inputs = listInputs(calls);
  const causes = new Map<Call, Call>();
  for (const flow of flowsOf(calls.filter(({ arrow }) => arrow === 'calls')).values()) {
    const own = inputs.get(flow[0]!.from) ?? [];
    const counts = new Map<Call, number>();
    const isBetter = (a: Call, b: Call): number =>
      (counts.get(a) ?? 0) - (counts.get(b) ?? 0) || endOfCall(a) - endOfCall(b);
    for (const call of flow.toSorted((a, b) => endOfCall(a) - endOfCall(b))) {
      const enclosing = listEnclosing(own, call);
      // A call that outlasts every request is asynchronous.
      const [cause] = (enclosing.length > 0 ? enclosing : listLatest(own, call).slice(-3).toReversed()).toSorted(
        enclosing.length > 0 ? isBetter : (a, b) => (counts.get(a) ?? 0) - (counts.get(b) ?? 0),
      );
      if (!cause) continue;
      causes.set(call, cause);
      counts.set(cause, (counts.get(cause) ?? 0) + 1);
    }
  }
  return causes;
}

/**
 * Adds inferred span data to the calls of a capture or an archive.
 * @param alike the hosts whose requests all count as one endpoint
 */
export function withSpans(calls: readonly Call[], alike: ReadonlySet<NodeId>): readonly Call[] {
  const causes = findCauses(calls);
  const ids = new Map(calls.map((call, id) => [call, id]));
  const usual = new Map<NodeId, Nanoseconds>(
    [...listInputs(calls)].map(([host, own]) => [
      host,
      median(own.flatMap(({ latency }) => latency ?? [])) ?? MILLISECOND,
    ]),
  );
  return calls.map((call, id) => {
    const cause = causes.get(call);
    const isNamed = call.route && call.kind === 'service' && !alike.has(call.to);
    const span = {
      id,
      endpoint: isNamed ? withoutIds(call.route) : ANY_REQUEST,
      ...(cause && { cause: ids.get(cause)! }),
      ...(call.latency === null && call.arrow !== 'publishes' && { duration: usual.get(hostOfInput(call))! }),
    };
    return { ...call, span };
  });
}
