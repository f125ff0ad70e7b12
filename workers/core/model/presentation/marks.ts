/**
 * The marks of a lane over a whole run, in bounded space. A lane's window contains the newest mark, so older marks may
 * lie further apart without leaving a visible gap.
 */
import { appended } from '../../util/list.ts';
import type { Nanoseconds } from '../time.ts';
import type { Timed } from './chart.ts';

/** New marks gather in a short list, which is cheap to copy. */
export type Marks = { readonly older: readonly Timed[]; readonly recent: readonly Timed[] };

const RECENT_MAX = 128;
/** Up to this number of marks, all are kept. */
const EXACT_MAX = 768;
/** The number of marks that can be told apart across a window. */
const RESOLUTION = 256;

export const noMarks: Marks = { older: [], recent: [] };

export const listMarks = ({ older, recent }: Marks): readonly Timed[] => older.concat(recent);
export const listTimes = (marks: Marks): readonly Nanoseconds[] => listMarks(marks).map(([time]) => time);

/** Keeps the marks that can be told apart in time, and the spikes between them. */
function thinned(marks: readonly Timed[], now: Nanoseconds): readonly Timed[] {
  const kept: Timed[] = [];
  let last: Timed | undefined;
  for (const mark of marks) {
    // Destructuring a tuple is slow in Node 20.
    const time = mark[0];
    if (last && time - last[0] <= (now - time) / RESOLUTION && mark[1] <= 2 * last[1]) continue;
    kept.push(mark);
    last = mark;
  }
  return kept;
}

export function withMark(marks: Marks, time: Nanoseconds, value = 0): Marks {
  const { older, recent } = marks;
  if (recent.length < RECENT_MAX) return { older, recent: appended(recent, [time, value]) };
  const all = listMarks(marks);
  return { older: all.length > EXACT_MAX ? thinned(all, time) : all, recent: [[time, value]] };
}
