/** Charts of the whole system: requests offered and answered a second, and requests in flight. */
import type { Chart, ChartFold, Timed } from '../../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import { countsOf, flowNotes } from '../checks/flow.ts';
import { stateAt } from '../world-view.ts';
import { slicesAt, slicesOf, type Slices } from '../../../../core/model/presentation/slices.ts';

/** The request counts of one time slice; `inFlight` is the peak. */
type Slice = { readonly arrived: number; readonly done: number; readonly dropped: number; readonly inFlight: number };
type Flow = { readonly inFlight: number; readonly slices: Slices<Slice> };

const SLICES = 256;

function empty(inFlight: number): Slice {
  return { arrived: 0, done: 0, dropped: 0, inFlight };
}

function merged(a: Slice, b: Slice): Slice {
  return {
    arrived: a.arrived + b.arrived,
    done: a.done + b.done,
    dropped: a.dropped + b.dropped,
    inFlight: Math.max(a.inFlight, b.inFlight),
  };
}

function slicesTo({ inFlight, slices }: Flow, time: Nanoseconds): Slices<Slice> {
  return slicesAt(slices, time, SLICES, { fresh: () => empty(inFlight), merged });
}

function countPending(worldView: WorldView): number {
  return worldView.nodes.reduce((sum, node) => {
    const state = stateAt(worldView, node);
    return sum + (state?.role === 'client' ? state.pending.size : 0);
  }, 0);
}

function see(flow: Flow, event: TapeEvent, worldView: WorldView): Flow {
  const { arrived, done, failed } = countsOf(event);
  // A client's requests fail with its crash, of which it writes no note.
  const dropped = event.process === null ? flow.inFlight - countPending(worldView) : failed;
  const inFlight = flow.inFlight + arrived - done - dropped;
  const { step, past, current } = slicesTo(flow, event.time);
  return { inFlight, slices: { step, past, current: merged(current, { arrived, done, dropped, inFlight }) } };
}

const POINTS_MAX = 32;

/** Counts per second, each averaged over `group` slices. */
function rates({ step, past }: Slices<Slice>, group: number, count: (slice: Slice) => number): readonly Timed[] {
  const points: Timed[] = [];
  for (let first = 0; first + group <= past.length; first += group) {
    const sum = past.slice(first, first + group).reduce((total, slice) => total + count(slice), 0);
    points.push([first * step, (sum * SECOND) / (group * step)]);
  }
  return points;
}

function throughput(slices: Slices<Slice>): Chart {
  const group = Math.max(1, Math.ceil(slices.past.length / POINTS_MAX));
  const line = (name: 'arrived' | 'done' | 'dropped') => ({
    name,
    title: { key: `balance.line.${name}` },
    points: rates(slices, group, (slice) => slice[name]),
  });
  return {
    kind: 'lines',
    id: 'throughput',
    title: { key: 'balance.chart.throughput', args: { step: (group * slices.step) / MILLISECOND } },
    unit: 'rate',
    lines: [line('arrived'), line('done'), line('dropped')],
  };
}

function inFlightOver({ slices, inFlight }: Flow, time: Nanoseconds): Chart {
  const peaks = [...slices.past, slices.current].map((slice, index): Timed => [index * slices.step, slice.inFlight]);
  const points: Timed[] = [...peaks, [time, inFlight]];
  const line = { name: 'in-flight', title: { key: 'balance.line.in-flight' }, points };
  return { kind: 'lines', id: 'in-flight', title: { key: 'balance.chart.in-flight' }, unit: 'count', lines: [line] };
}

export const flowCharts: ChartFold<Flow> = {
  on: [...flowNotes, 'intervention'],
  initial: { inFlight: 0, slices: slicesOf(empty(0)) },
  step: see,
  read(flow, time) {
    const slices = slicesTo(flow, time);
    return { charts: [throughput(slices), inFlightOver({ inFlight: flow.inFlight, slices }, time)] };
  },
};
