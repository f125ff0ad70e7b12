import type { ChartFold } from '../../../../core/model/presentation/chart.ts';
import { eachNote } from '../../../shared/folds/notes.ts';

/** The messages whose handling has begun, and the sum of their times in a receiver's queue (ms). */
type Waits = { readonly begun: number; readonly sum: number };

const begins = ['patterns.handle', 'patterns.next'] as const;

const round = (number: number): number => Math.round(number * 100) / 100;

/** The part of the delay that comes after the network's. */
export const patternsWaiting: ChartFold<Waits> = {
  part: 'activity',
  on: begins,
  initial: { begun: 0, sum: 0 },
  step: eachNote(begins, ({ begun, sum }, { waited }) => ({ begun: begun + 1, sum: sum + waited })),
  read({ begun, sum }) {
    const args = { mean: round(sum / Math.max(1, begun)) };
    return { sums: sum === 0 ? [] : [{ key: 'patterns.sum.waiting', args }] };
  },
};
