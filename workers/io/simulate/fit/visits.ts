/** A request at the service that handles it, with the calls that it has caused. */
import type { Nanoseconds } from '../../../core/model/time.ts';
import type { Call } from '../calls.ts';
import { grouped, type LatencyOf } from '../messages.ts';

export type Visit = {
  readonly call: Call;
  readonly instance: number;
  readonly start: Nanoseconds;
  readonly end: Nanoseconds;
  /** In the order of their times. */
  readonly made: readonly Call[];
  /** The time in which it waits for no call: work, and queueing before it. */
  readonly own: Nanoseconds;
  /** From its start to its first call, or to its end. */
  readonly lead: Nanoseconds;
  /** From the end of its last call to its own end. */
  readonly tail: Nanoseconds;
  /** What the call takes at its caller beyond the span and the link's round trip, with the wait for a connection. */
  readonly before: Nanoseconds;
};

export const endOfCall = ({ time, latency }: Call): Nanoseconds => time + (latency ?? 0);

/** Clocks round, so a call that ends a little after its request was still awaited. */
export const isAwaited = (call: Call, { start, end }: Pick<Visit, 'start' | 'end'>): boolean =>
  endOfCall(call) <= end + 0.02 * (end - start);

/**
 * The failed calls of which a callee has no span, although it writes spans or answers nothing at all. It was down or
 * out of reach, so they say nothing about its instances and workers.
 */
export function listUnanswered(visits: readonly Visit[]): readonly Visit[] {
  const unseen = visits.filter(({ call }) => call.span!.instance === undefined);
  const failed = unseen.filter(({ call }) => call.failed);
  return unseen.length < visits.length || failed.length === visits.length ? failed : [];
}

/** The time that a call takes in the model: that of its callee, and the link's round trip. */
function modelledTime({ from, to, latency, span }: Call, latencyOf: LatencyOf): Nanoseconds {
  return Math.min(latency ?? 0, (span?.duration ?? Infinity) + 2 * latencyOf(from, to));
}

/** What a call takes beyond its modelled time, such as opening a connection, counts as the caller's own. */
function timeInCalls(calls: readonly Call[], latencyOf: LatencyOf): Nanoseconds {
  let [sum, longest, until] = [0, 0, -Infinity];
  for (const call of calls) {
    if (call.time >= until) [sum, longest] = [sum + longest, 0];
    longest = Math.max(longest, modelledTime(call, latencyOf));
    until = Math.max(until, endOfCall(call));
  }
  return sum + longest;
}

/** @returns the visits by the host that handles them */
export function listVisits(calls: readonly Call[], latencyOf: LatencyOf): ReadonlyMap<string, readonly Visit[]> {
  const caused = grouped(
    calls.filter(({ arrow }) => arrow === 'calls'),
    ({ span }) => span?.cause,
  );
  const visits = calls.flatMap((call): Visit | [] => {
    const { arrow, span, time, latency, from, to } = call;
    if (arrow === 'publishes' || !span) return [];
    const start = span.start ?? time;
    const end =
      start + (span.duration ?? Math.max(0, (latency ?? 0) - (arrow === 'calls' ? 2 * latencyOf(from, to) : 0)));
    const made = caused.get(span.id) ?? [];
    const awaited = made.filter((each) => isAwaited(each, { start, end }));
    const own = Math.max(0, end - start - timeInCalls(awaited, latencyOf));
    return {
      call,
      instance: span.instance ?? 0,
      start,
      end,
      made,
      own,
      lead: Math.max(0, (awaited[0]?.time ?? end) - (awaited[0]?.span?.waited ?? 0) - start),
      tail: Math.max(0, end - (awaited.length > 0 ? endOfCall(awaited.at(-1)!) : end)),
      before: (span.waited ?? 0) + (latency ?? 0) - modelledTime(call, latencyOf),
    };
  });
  return grouped(
    visits.toSorted((a, b) => a.start - b.start),
    ({ call }) => (call.arrow === 'calls' ? call.to : call.from),
  );
}
