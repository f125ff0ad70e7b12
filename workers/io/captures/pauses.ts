import { DAY, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { partitionPoint } from '../../core/util/binary-search.ts';
import type { CapturedRun } from './scenario.ts';

const PAUSE = 60 * SECOND;

/** An archive or an export of traces may gather months. Pauses of more than a day become a minute. */
export function withoutLongPauses(run: CapturedRun): CapturedRun {
  const { packets, requests = [], warnings } = run;
  const times = [...packets.map(({ time }) => time), ...requests.map(({ start }) => start)].toSorted((a, b) => a - b);
  const stretches = [{ from: 0, earlier: 0 }];
  for (const [at, time] of times.entries()) {
    const pause = time - (times[at - 1] ?? time);
    if (pause > DAY) stretches.push({ from: time, earlier: stretches.at(-1)!.earlier + pause - PAUSE });
  }
  if (stretches.length === 1) return run;
  const moved = (time: Nanoseconds): Nanoseconds =>
    Math.round(time - stretches[partitionPoint(stretches, ({ from }) => from <= time) - 1]!.earlier);
  return {
    ...run,
    packets: packets.map((packet) => ({ ...packet, time: moved(packet.time) })),
    requests: requests.map((request) => ({ ...request, start: moved(request.start) })),
    warnings: [...warnings, { key: 'warning.pauses', args: { count: stretches.length - 1 } }],
  };
}
