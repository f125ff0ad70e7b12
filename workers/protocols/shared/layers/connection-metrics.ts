/** Metrics over all connections together: those of TCP, and those of reliable messages. */
import type { MetricName } from '../../../core/model/presentation/texts.ts';
import type { Fold, Metric } from '../../../core/model/invariant.ts';
import type { ConnectionCounts } from '../../../core/model/packet.ts';
import { SECOND } from '../../../core/model/time.ts';

function throughputMbps(all: readonly ConnectionCounts[]): number | null {
  const active = all.filter(({ lastAt }) => lastAt !== null);
  const time = Math.max(...active.map(({ lastAt }) => lastAt!)) - Math.min(...active.map(({ firstAt }) => firstAt!));
  return time > 0 ? (sum('read')(all) * 8) / 1_000_000 / (time / SECOND) : null;
}

const sum = (count: 'segments' | 'timeouts' | 'halvings' | 'read') => (all: readonly ConnectionCounts[]) =>
  all.reduce((total, counts) => total + counts[count], 0);

/** @param ofTcp counts the segments of TCP's processes */
export function connectionMetrics(ofTcp: Fold<ConnectionCounts | null>): readonly Metric[] {
  const metric = (name: MetricName, read: typeof throughputMbps): Metric<ConnectionCounts | null> => ({
    name,
    ...ofTcp,
    read: (counts, { connections }) => read([counts ?? [], connections ?? []].flat()),
  });
  return [
    metric('dataSegmentsSent', sum('segments')),
    metric('timeouts', sum('timeouts')),
    metric('windowsHalved', sum('halvings')),
    metric('bytesReceivedInOrder', sum('read')),
    metric('throughputMbps', throughputMbps),
  ];
}
