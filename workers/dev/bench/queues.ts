/** Queues against their theory, over seeds 1 to 10: none is picked. */
import {
  estimate,
  md1,
  measure,
  mm1,
  mm2,
  randomSplit,
  supermarket,
} from '../../protocols/balancing/balance/testing/queues.ts';
import type { Queue } from '../../protocols/balancing/balance/testing/queues.ts';
import { goal, table } from './support/table.ts';
import type { Cell } from './support/table.ts';

const SEEDS = 10;
/** Student's t with 9 degrees of freedom: 95 % of samples lie within so many standard errors. */
const T_95 = 2.262;
const WITHIN = 0.02;

const figures = { mean: 'mean time in system', wait: 'mean wait', p99: '99th percentile' } as const;

/** Each queue with the requests of one seed: enough for a 95 % interval of about 2 % over ten seeds. */
const queues: readonly (readonly [queue: Queue, requests: number])[] = [
  [mm1(0.5), 20_000],
  [mm1(0.8), 400_000],
  [mm1(0.9), 400_000],
  [md1(0.5), 20_000],
  [md1(0.8), 400_000],
  [mm2(0.8), 400_000],
  [randomSplit(0.8), 100_000],
  [supermarket(0.8, 2), 60_000],
  [supermarket(0.8, 3), 60_000],
  [supermarket(0.9, 2), 60_000],
  [supermarket(0.9, 3), 60_000],
];

function rowsOf(queue: Queue, requests: number): Cell[][] {
  const runs = Array.from({ length: SEEDS }, (_item, index) => measure(queue, requests, index + 1));
  const little = runs.reduce((worst, run) => Math.max(worst, Math.abs(run.little - 1)), 0);
  return (['mean', 'wait', 'p99'] as const).flatMap((figure) => {
    const theory = queue.theory[figure];
    if (theory === undefined) return [];
    const { mean, error } = estimate(runs.map((run) => run[figure]));
    const off = mean / theory - 1;
    return [
      [
        `${queue.name}: ${figures[figure]}`,
        SEEDS * requests,
        theory,
        mean.toFixed(4),
        `± ${((100 * T_95 * error) / theory).toFixed(2)} %`,
        `${(100 * off).toFixed(2)} %`,
        goal(`within ${100 * WITHIN} %`, Math.abs(off) <= WITHIN),
        `${(100 * little).toFixed(2)} %`,
      ],
    ];
  });
}

/** A row a figure. The warm-up of each seed is not among the requests. */
export function benchQueues(): string {
  return table(
    [
      'queue (µ = 1/s)',
      'requests',
      'theory, s',
      'measured, s',
      '95 % interval',
      'off by',
      'goal',
      'L = λW off by at most',
    ],
    queues.flatMap(([queue, requests]) => rowsOf(queue, requests)),
  );
}
