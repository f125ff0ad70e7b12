/** The segments between the two nodes that connect first, and the time for which a gap keeps data from the program. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { Crossing, TimingDiagram } from '../../../core/model/presentation/diagram.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { beginCrossings, endCrossings, idleDelays, PACKET_EVENTS } from '../../shared/charts/crossings.ts';
import { isEventOf } from '../../shared/folds/access.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { tcp } from './protocol.ts';
import type { Segment } from './state.ts';

type Wait = NonNullable<TimingDiagram['waits']>[number];

type Value = {
  pair: readonly [client: NodeId, server: NodeId] | null;
  crossings: Crossing[];
  /** For each end, the sequence numbers of its newest data segments, with the number that each was first sent under. */
  numbers: [Numbered, Numbered];
  waits: readonly Wait[];
};
type Numbered = readonly (readonly [seq: number, number: number])[];

const KEPT = 120;
/** The axis holds this many one-way delays. */
const CROSSINGS = 12;

/** An acknowledgement names the segment that is expected next, and has no name before there is data. */
function nameAck(received: Numbered, ack: number): string {
  const last = received.at(-1);
  return last ? `ACK ${received.find(([seq]) => seq >= ack)?.[1] ?? last[1] + 1}` : '';
}

function labelSegment(value: Value, side: 0 | 1, { length, seq, ack = 0, flags }: Segment) {
  if (length === 0) {
    return {
      text: flags === 'ACK' ? nameAck(value.numbers[1 - side]!, ack) : flags,
      isAnswer: true,
      isRepeated: false,
    };
  }
  const known = value.numbers[side];
  const earlier = known.find(([sent]) => sent === seq)?.[1];
  const number = earlier ?? (known.at(-1)?.[1] ?? 0) + 1;
  if (earlier === undefined) value.numbers[side] = [...known.slice(-KEPT), [seq, number]];
  return { text: String(number), isAnswer: false, isRepeated: earlier !== undefined };
}

function followGaps(waits: readonly Wait[], event: TapeEvent, node: NodeId): readonly Wait[] {
  const open = waits.find((wait) => wait.node === node && wait.until === null);
  if (open && notesOf(event, ['tcp.gap-closed', 'tcp.reset', 'tcp.give-up']).length > 0) {
    return waits.map((wait) => (wait === open ? { ...wait, until: event.time } : wait));
  }
  if (open || notesOf(event, 'tcp.gap').length === 0) return waits;
  return [...waits.slice(-8), { node, from: event.time, until: null, text: { key: 'tcp.wait.gap' } }];
}

export const tcpTiming: ChartFold<Value> = {
  part: 'diagrams',
  on: PACKET_EVENTS,
  initial: { pair: null, crossings: [], numbers: [[], []], waits: [] },
  copy: (value) => ({ ...value, crossings: [...value.crossings], numbers: [...value.numbers] }),
  step(value, event) {
    const { node, input } = event;
    if (input.kind !== 'receive' || value.pair?.includes(node ?? '')) endCrossings(value.crossings, event);
    if (!isEventOf(tcp, event) || input.kind === 'hop') return value;
    const [connects] = value.pair ? [] : notesOf(event, 'tcp.connect');
    if (connects) value.pair = [event.node, connects.peer];
    const side = value.pair?.indexOf(event.node);
    if (side !== 0 && side !== 1) return value;
    const effects = event.effects.filter((effect) => effect.kind === 'send' && value.pair!.includes(effect.to));
    beginCrossings(value.crossings, { ...event, effects }, (segment) => labelSegment(value, side, segment));
    value.waits = followGaps(value.waits, event, event.node);
    return value;
  },
  read({ pair, crossings, waits }, time, worldView) {
    if (!pair) return {};
    const span = CROSSINGS * idleDelays(worldView, pair, 0)[1]!;
    const newest = Math.min(time, crossings.at(-1)?.leaves ?? time);
    const diagram: TimingDiagram = {
      kind: 'timing',
      nodes: [
        { node: pair[0], role: 'tcp.role.client', span },
        { node: pair[1], role: 'tcp.role.server', span },
      ],
      from: crossings.find(({ leaves }) => leaves >= newest - 2 * span)?.leaves ?? time,
      crossings,
      waits,
    };
    return { diagrams: [diagram] };
  },
};
