/** The jobs that wait for a server's workers. Adding and taking one cost the same however many wait. */
import type { Nanoseconds } from '../../../core/model/time.ts';
import {
  emptyNumberMap,
  numberMapFirst,
  numberMapGet,
  numberMapLast,
  numberMapRemove,
  numberMapSet,
  numberMapValues,
  type NumberMap,
} from '../../../core/util/number-map.ts';

/** The queue disciplines: first in, last in, or shortest job first. */
export const disciplines = ['FIFO', 'LIFO', 'priority'] as const;
export type Discipline = (typeof disciplines)[number];

/** `place` is the arrival number. `rank` is the job's service time under shortest job first, and otherwise 0. */
type Waiting<Job> = { readonly job: Job; readonly place: number; readonly rank: number };

export type JobQueue<Job> = { readonly size: number; readonly byRank: NumberMap<NumberMap<Waiting<Job>>> };

const empty: JobQueue<never> = { size: 0, byRank: emptyNumberMap() };

export function emptyQueue<Job>(): JobQueue<Job> {
  return empty;
}

export function enqueue<Job>(
  { size, byRank }: JobQueue<Job>,
  discipline: Discipline,
  job: Job,
  place: number,
  work: Nanoseconds,
): JobQueue<Job> {
  const rank = discipline === 'priority' ? work : 0;
  const equals = numberMapGet(byRank, rank) ?? emptyNumberMap();
  return { size: size + 1, byRank: numberMapSet(byRank, rank, numberMapSet(equals, place, { job, place, rank })) };
}

/** Takes the next job of a queue that is not empty. */
export function dequeue<Job>(
  { size, byRank }: JobQueue<Job>,
  discipline: Discipline,
): { job: Job; rest: JobQueue<Job> } {
  const equals = numberMapFirst(byRank)!;
  const { job, place, rank } = (discipline === 'LIFO' ? numberMapLast(equals) : numberMapFirst(equals))!;
  const left =
    equals.size === 1 ? numberMapRemove(byRank, rank) : numberMapSet(byRank, rank, numberMapRemove(equals, place));
  return { job, rest: { size: size - 1, byRank: left } };
}

/** The next jobs, in their order. */
export function queuedJobs<Job>({ byRank }: JobQueue<Job>, discipline: Discipline, limit = Infinity): Job[] {
  return numberMapValues(byRank, limit)
    .flatMap((equals) => numberMapValues(equals, limit, discipline === 'LIFO'))
    .slice(0, limit)
    .map(({ job }) => job);
}

/** The warm-up slowdown of a server that started at `bootedAt`. One that runs from the beginning is warm. */
export function slowdown(
  { warmUp, coldFactor }: { readonly warmUp: Nanoseconds; readonly coldFactor: number },
  bootedAt: Nanoseconds,
  now: Nanoseconds,
): number {
  const age = now - bootedAt;
  return bootedAt === 0 || age >= warmUp ? 1 : 1 + (coldFactor - 1) * (1 - age / warmUp);
}
