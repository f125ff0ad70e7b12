/** The timing diagram of the newest message, and the table of all. */
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Metric, WorldView } from '../../../core/model/invariant.ts';
import type { ChartFold } from '../../../core/model/presentation/chart.ts';
import type { Crossing, MessageDelay, TimingDiagram } from '../../../core/model/presentation/diagram.ts';
import type { StepRecorderOf } from '../../../core/model/presentation/steps.ts';
import { MILLISECOND, type Nanoseconds } from '../../../core/model/time.ts';
import { beginCrossings, delayOver, endCrossings, idleDelays, PACKET_EVENTS } from '../../shared/charts/crossings.ts';
import { configOf, isEventOf, stateOf } from '../../shared/folds/access.ts';
import { notesOf } from '../../shared/folds/notes.ts';
import { stepWords } from '../../shared/step-words.ts';
import { storeAndForward } from './protocol.ts';
import { cutOf, type Packet } from './state.ts';

type Value = {
  message: number;
  sentAt: Nanoseconds;
  crossings: Crossing[];
  /** The delays to the nodes that have got all of the message, and those of the message before. */
  delays: readonly MessageDelay[];
  earlier: readonly MessageDelay[];
};

/** Of more packets, the diagram has a sample. */
const PACKETS_MAX = 24;

const pathIn = (worldView: WorldView) => worldView.nodes.filter((node) => configOf(storeAndForward, worldView, node));

/** The delay to a node, once the last packet is on the link that leads there. */
function delayTo(node: string, { message, sentAt, crossings }: Value, worldView: WorldView): MessageDelay[] {
  const cut = cutOf(configOf(storeAndForward, worldView, node)!, message);
  const path = pathIn(worldView);
  const hops = path
    .slice(1, path.indexOf(node) + 1)
    .map((to) => crossings.find((crossing) => crossing.to === to && crossing.text === String(cut.packets)));
  return hops.length > 0 && hops.every((hop) => hop !== undefined)
    ? [delayOver(hops, { ...cut, sentAt }, worldView)]
    : [];
}

function record(value: Value, event: TapeEvent, worldView: WorldView): Value {
  endCrossings(value.crossings, event);
  if (!isEventOf(storeAndForward, event)) return value;
  for (const { message } of notesOf(event, 'store-and-forward.begin')) {
    Object.assign(value, { message, sentAt: event.time, crossings: [], delays: [], earlier: value.delays });
  }
  const { packets } = cutOf(configOf(storeAndForward, worldView, event.node)!, value.message);
  const isShown = ({ message, number }: Packet) =>
    message === value.message && (number === packets || (number - 1) % Math.ceil(packets / PACKETS_MAX) === 0);
  beginCrossings(value.crossings, event, (packet) =>
    isShown(packet) ? { text: String(packet.number), isAnswer: false, isRepeated: false } : null,
  );
  const state = stateOf(storeAndForward, worldView, event.node);
  const hasAll = event.input.kind === 'receive' && state?.message === value.message && state.packets === packets;
  if (hasAll && !value.delays.some(({ to }) => to === event.node)) {
    value.delays = [...value.delays, ...delayTo(event.node, value, worldView)];
  }
  return value;
}

const noMessage = (): Value => ({ message: 1, sentAt: 0, crossings: [], delays: [], earlier: [] });

const recorded = {
  on: PACKET_EVENTS,
  initial: noMessage(),
  copy: (value: Value) => ({ ...value, crossings: [...value.crossings] }),
  step: record,
};

function totalOf(delays: readonly MessageDelay[], worldView: WorldView): Nanoseconds | null {
  const delay = delays.find(({ to }) => to === pathIn(worldView).at(-1));
  return delay ? delay.transmission + delay.propagation + delay.queueing : null;
}

/** The delay of the newest message, alone and in proportion to that of the message before. */
export const storeAndForwardMetrics: readonly Metric<Value>[] = [
  {
    name: 'lastDelayMs',
    ...recorded,
    read({ delays }, worldView) {
      const total = totalOf(delays, worldView);
      return total === null ? null : total / MILLISECOND;
    },
  },
  {
    name: 'delayRatio',
    ...recorded,
    read({ delays, earlier }, worldView) {
      const [now, before] = [totalOf(delays, worldView), totalOf(earlier, worldView)];
      return now !== null && before ? now / before : null;
    },
  },
];

export const storeAndForwardTiming: ChartFold<Value> = {
  part: 'diagrams',
  ...recorded,
  read(value, time, worldView) {
    const path = pathIn(worldView);
    if (path.length < 2) return {};
    const { crossings, delays, earlier, sentAt } = value;
    const spans = idleDelays(worldView, path, configOf(storeAndForward, worldView, path[0]!)!.bytes);
    const roleAt = (at: number) => (at === 0 ? 'sender' : at === path.length - 1 ? 'receiver' : 'router');
    const isExpected = (node: string) =>
      !delays.some(({ to }) => to === node) &&
      !crossings.some(({ isLost }) => isLost) &&
      crossings.some(({ to, ends }) => to === node && ends >= time);
    const diagram: TimingDiagram = {
      kind: 'timing',
      nodes: path.map((node, at) => ({ node, role: `store-and-forward.node.${roleAt(at)}`, span: spans[at]! })),
      from: sentAt,
      crossings,
      delays: [...delays, ...path.filter(isExpected).flatMap((node) => delayTo(node, value, worldView))],
      earlier,
    };
    return { diagrams: [diagram] };
  },
};

const columns = [
  stepWords.message,
  { en: 'packets', zh: '分组数' },
  { en: 'complete at', zh: '全部到达' },
  { en: 'transmission (ms)', zh: '发送时延（ms）' },
  { en: 'propagation (ms)', zh: '传播时延（ms）' },
  { en: 'queueing (ms)', zh: '排队时延（ms）' },
  { en: 'delay (ms)', zh: '总时延（ms）' },
];

export const storeAndForwardSteps: StepRecorderOf = (_scenario, nameOf) => {
  const value = noMessage();
  const rows: string[][] = [];
  return {
    take(event, worldView) {
      const before = value.delays;
      const added = record(value, event, worldView).delays.filter((delay) => !before.includes(delay));
      for (const { packets, to, transmission, propagation, queueing } of added) {
        const times = [transmission, propagation, queueing, transmission + propagation + queueing];
        const inMilliseconds = times.map((time) => Math.round((1000 * time) / MILLISECOND) / 1000);
        rows.push([value.message, packets, nameOf(to), ...inMilliseconds].map(String));
      }
    },
    tables: () => [{ title: { en: 'Delays', zh: '时延' }, columns, rows }],
  };
};
