/** Splits an operation's latency by kind of delay, walking its causal path back from the end. */
import type { Course, Wait } from '../../core/contract/types.ts';
import type { Effect, TapeEvent } from '../../core/model/event.ts';
import type { PacketId } from '../../core/model/packet.ts';
import type { LinkId } from '../../core/model/topology.ts';

/**
 * @param events all events from the beginning of the operation to its end
 * @param losses events at which packets were lost that the end had to wait for
 * @returns null where no causal path leads from the beginning to the end
 */
export function courseOf(events: readonly TapeEvent[], losses: readonly number[]): Course | null {
  const [first, last] = [events[0], events.at(-1)];
  if (!first || !last) return null;
  const causeOf = ({ cause }: TapeEvent): TapeEvent | undefined =>
    cause === null ? undefined : events[cause - first.event];
  const waits: Wait[] = [];
  const links = new Set<LinkId>();
  let [queueing, transmission, propagation] = [0, 0, 0];
  for (let at = last; at !== first;) {
    const { input, node, process, time } = at;
    const hops = hopsBefore(at, causeOf);
    const from = hops.at(-1);
    if (!from) return null;
    if (input.kind === 'timer' && node !== null && process !== null && time > from.time) {
      waits.unshift({ node, process, timer: input.timer, from: from.time, to: time });
    }
    if (input.kind === 'receive' && input.link !== null) {
      queueing += input.queueing;
      transmission += input.transmission;
      propagation += input.propagation;
      for (const link of linksOf(hops, input.packet)) links.add(link);
    }
    at = from;
  }
  const whole = last.time - first.time;
  const waited = waits.reduce((sum, { from, to }) => sum + to - from, 0);
  const lost = losses.flatMap((loss) => {
    const event = events[loss - first.event];
    return event?.input.kind === 'drop' ? linksOf(hopsBefore(event, causeOf), event.input.packet) : [];
  });
  const rest = whole - waited - queueing - transmission - propagation;
  return {
    from: first.time,
    to: last.time,
    waits,
    queueing,
    transmission,
    propagation,
    rest,
    rerouted: lastRerouting(events),
    links: [...links],
    lost: [...new Set(lost)],
  };
}

function lastRerouting(events: readonly TapeEvent[]): Course['rerouted'] {
  const last = events.findLast(({ effects }) =>
    effects.some((effect) => effect.kind === 'routes' && effect.changed > 0),
  );
  return last?.process ? { process: last.process, time: last.time } : null;
}

/** The events before one, back to the first that did more than forward the packet. */
function hopsBefore(event: TapeEvent, causeOf: (event: TapeEvent) => TapeEvent | undefined): readonly TapeEvent[] {
  const hops: TapeEvent[] = [];
  let at = causeOf(event);
  while (at) {
    hops.push(at);
    if (at.input.kind !== 'hop') return hops;
    at = causeOf(at);
  }
  return [];
}

/** The links on which these events put a packet. */
function linksOf(events: readonly TapeEvent[], packet: PacketId): readonly LinkId[] {
  const isOn = (effect: Effect): effect is Extract<Effect, { kind: 'send' | 'flight' }> =>
    (effect.kind === 'send' || effect.kind === 'flight') && effect.packet === packet;
  return events.flatMap(({ effects }) => effects.filter(isOn).flatMap(({ flight }) => (flight ? [flight.link] : [])));
}
