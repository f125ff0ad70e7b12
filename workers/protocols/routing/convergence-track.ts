/** The cost of converging after a change of the network: the time by phase, the messages and the bytes. */
import type { ChartFold, Track, TrackFigure } from '../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../core/model/event.ts';
import { listTimes, noMarks, withMark, type Marks } from '../../core/model/presentation/marks.ts';
import type { Nanoseconds } from '../../core/model/time.ts';

/** The traffic since the network changed, and the times of sends and of route changes. */
export type Spent = {
  /** When an intervention last changed the network, or 0. */
  readonly since: Nanoseconds;
  readonly messages: number;
  readonly bytes: number;
  readonly sent: Marks;
  readonly changes: Marks;
};

export const nothingSpent: Spent = { since: 0, messages: 0, bytes: 0, sent: noMarks, changes: noMarks };

export function withMessage<Seen extends Spent>(seen: Seen, bytes: number, time: Nanoseconds): Seen {
  return {
    ...seen,
    messages: seen.messages + 1,
    bytes: seen.bytes + bytes,
    sent: withMark(seen.sent, time),
  };
}

export function withChange<Seen extends Spent>(seen: Seen, time: Nanoseconds): Seen {
  return { ...seen, changes: withMark(seen.changes, time) };
}

/**
 * The phases of the convergence time, by name. Their texts are `TEXTS.converged.sum`, with a slot for each, and
 * `TEXTS.converged.NAME`.
 */
type Parts = readonly (readonly [name: string, time: Nanoseconds])[];

/** @param parts empty if no route has changed */
export function convergenceTrack(texts: string, parts: Parts, { since, messages, bytes, sent, changes }: Spent): Track {
  // Tenths of a millisecond, so that the parts of a sum add up to it.
  const tenths = parts.map(([name, time]) => [name, Math.round(time / 100_000)] as const);
  const time = tenths.reduce((sum, [, part]) => sum + part, 0) / 10;
  const sum = {
    key: `${texts}.converged.sum`,
    args: { ...Object.fromEntries(tenths.map(([name, part]) => [name, part / 10])), time },
  };
  const total = parts.reduce((sofar, [, part]) => sofar + part, 0);
  const whole: TrackFigure = { name: { key: 'routing.converged.time' }, value: total, unit: 'time' };
  return {
    id: 'convergence',
    finding: parts.length > 0 ? { key: 'routing.converged', args: { time } } : { key: 'routing.unchanged' },
    sums: [...(parts.length > 0 ? [sum] : []), { key: 'routing.converged.spent', args: { messages, bytes } }],
    lanes: [
      { kind: 'marks', name: { key: 'routing.lane.messages' }, look: 'sent', marks: listTimes(sent) },
      { kind: 'marks', name: { key: 'routing.lane.routes' }, look: 'done', marks: listTimes(changes) },
    ],
    figures: [
      ...(parts.length > 0 ? [whole] : []),
      ...(since > 0 ? [{ name: { key: 'routing.converged.since' }, value: since, unit: 'time' as const }] : []),
      ...parts.map(([name, value]) => ({ name: { key: `${texts}.converged.${name}` }, value, unit: 'time' as const })),
      { name: { key: 'routing.converged.messages' }, value: messages, unit: 'count' },
      { name: { key: 'routing.converged.bytes' }, value: bytes, unit: 'bytes' },
    ],
  };
}

type Exchanged = Spent & {
  /** The times of the first and the last route change since then, and the traffic up to the last. */
  readonly changed: {
    readonly first: Nanoseconds;
    readonly last: Nanoseconds;
    readonly messages: number;
    readonly bytes: number;
  } | null;
};

function see(protocol: string, value: Exchanged, { input, process, time, effects }: TapeEvent): Exchanged {
  if (input.kind === 'intervention') {
    return input.applied ? { ...value, since: time, changed: null, messages: 0, bytes: 0 } : value;
  }
  if (process !== protocol) return value;
  const seen = effects.reduce(
    (sum, effect) => (effect.kind === 'send' ? withMessage(sum, effect.bytes, time) : sum),
    value,
  );
  if (!effects.some((effect) => effect.kind === 'routes' && effect.changed > 0)) return seen;
  return {
    ...withChange(seen, time),
    changed: { first: seen.changed?.first ?? time, last: time, messages: seen.messages, bytes: seen.bytes },
  };
}

/** For routers that advertise routes periodically: traffic after the last route change is not counted. */
export function exchangeConvergence(protocol: string): ChartFold<Exchanged> {
  return {
    part: 'tracks',
    on: ['start', 'receive', 'timer', 'link', 'intervention'],
    initial: { ...nothingSpent, changed: null },
    step: (value, event) => see(protocol, value, event),
    read(seen) {
      const { since, changed } = seen;
      const parts: Parts = changed
        ? [
            ['first', changed.first - since],
            ['rest', changed.last - changed.first],
          ]
        : [];
      return { tracks: [convergenceTrack('routing', parts, { ...seen, ...changed })] };
    },
  };
}
