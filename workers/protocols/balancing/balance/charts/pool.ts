/** A chart of autoscaling: how many servers are wanted, and how many of them are ready. */
import { isNote } from '../../../../core/model/note.ts';
import type { ChartFold, ChartLine } from '../../../../core/model/presentation/chart.ts';
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { Nanoseconds } from '../../../../core/model/time.ts';
import { noCharts, lineChart } from '../../../shared/charts/readings.ts';
import { slicesAt, slicesOf, type Slices } from './slices.ts';

/** The numbers of wanted and of ready servers at the end of a time slice. */
type Pool = { readonly wanted: number; readonly ready: number };
/** The pool's size over time; null until the size first changes. */
type Seen = { readonly slices: Slices<Pool> } | null;

const SLICES = 256;

function now({ slices }: NonNullable<Seen>, time: Nanoseconds): Slices<Pool> {
  return slicesAt(slices, time, SLICES, { fresh: () => slices.current, merged: (_first, second) => second });
}

function see(value: Seen, event: TapeEvent): Seen {
  let seen = value;
  for (const effect of event.effects) {
    if (!isNote(effect)) continue;
    const { key, args } = effect;
    if (key === 'balance.scale') {
      const { from } = args;
      const wanted = args.to;
      const { step, past, current } = now(seen ?? { slices: slicesOf({ wanted: from, ready: from }) }, event.time);
      seen = { slices: { step, past, current: { wanted, ready: Math.min(current.ready, wanted) } } };
    } else if (key === 'balance.ready' && seen) {
      const { step, past, current } = now(seen, event.time);
      seen = { slices: { step, past, current: { wanted: current.wanted, ready: args.ready } } };
    }
  }
  return seen;
}

function lineOf(name: 'wanted' | 'ready', { step, past, current }: Slices<Pool>, time: Nanoseconds): ChartLine {
  const values = [...past, current].map((pool) => pool[name]);
  const points = values.flatMap((value, at) =>
    at > 0 && values[at - 1] === value ? [] : [[at * step, value] as const],
  );
  return { name, title: { key: `balance.line.${name}` }, points: [...points, [time, current[name]]] };
}

export const poolCharts: ChartFold<Seen> = {
  name: 'balance.pool',
  on: ['balance.scale', 'balance.ready'],
  initial: null,
  step: see,
  read(seen, time) {
    if (!seen) return noCharts;
    const slices = now(seen, time);
    const lines = [lineOf('wanted', slices, time), lineOf('ready', slices, time)];
    return lineChart({ id: 'pool', title: { key: 'balance.chart.pool' }, unit: 'count', lines });
  },
};
