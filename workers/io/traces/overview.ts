/** The opening view of a trace: its services from left to right, and its requests in one sentence. */
import type { Scenario } from '../../core/model/scenario.ts';
import { MILLISECOND, SECOND, type Nanoseconds } from '../../core/model/time.ts';
import type { SpanCall } from './calls.ts';

/** Fewer requests are played event by event, since they may be over in a moment. */
const REAL_TIME_MIN = 100;

/** For each service, the fewest calls by which a request has reached it. @param causes those of `findCauses` */
export function columnsOf(calls: readonly SpanCall[], causes: readonly (number | null)[]): ReadonlyMap<string, number> {
  const columns = new Map<string, number>();
  const depths: number[] = [];
  const place = (service: string, depth: number) =>
    columns.set(service, Math.min(depth, columns.get(service) ?? depth));
  for (const [id, { from, arrow, to }] of calls.entries()) {
    const depth = 1 + (depths[causes[id] ?? -1] ?? 0);
    place(to, depth);
    if (arrow === 'consumes') place(from, depth + 1);
    depths.push(arrow === 'consumes' ? depth + 1 : depth);
  }
  return columns;
}

const roughly = (time: Nanoseconds, unit: Nanoseconds): number => Number((time / unit).toPrecision(3));

/** @param requests the calls with which traces begin */
export function describeRequests(title: string, requests: readonly SpanCall[]): Pick<Scenario, 'text' | 'opening'> {
  const delays = requests.map(({ duration }) => duration).sort((a, b) => a - b);
  const [p50, p99] = [0.5, 0.99].map((share) =>
    roughly(delays[Math.ceil(share * delays.length) - 1] ?? 0, MILLISECOND),
  );
  const end = requests.reduce((last, { at, duration }) => Math.max(last, at.start + duration), 0);
  const [count, seconds] = [requests.length, roughly(end, SECOND)];
  const failed = requests.filter((request) => request.failed).length;
  return {
    text: {
      en: {
        title,
        watch: `${count} ${count === 1 ? 'request' : 'requests'} in ${seconds} s, of which ${failed} failed. Delay: p50 ${p50} ms, p99 ${p99} ms.`,
        try: 'Follow one request through the services below, or simulate them to see how much load they take.',
      },
      zh: {
        title,
        watch: `${seconds} s 内共 ${count} 个请求，其中 ${failed} 个失败。时延 p50 ${p50} ms，p99 ${p99} ms。`,
        try: '在下方的瀑布图里查看一个请求经过了哪些服务，或者模拟这个系统，看它能承受多大的负载。',
      },
    },
    opening: { time: 0, speed: count < REAL_TIME_MIN ? 'even' : 1 },
  };
}
