/** Dependencies of time. A transaction that timed out may take effect later, so nothing comes after it. */
import type { Judged } from '../workload.ts';
import type { Dependency } from './cycles.ts';
import type { Order } from './models.ts';

export function orderOf(history: readonly Judged[], order: Order): readonly Dependency[] {
  if (order === 'none') return [];
  return order === 'process' ? byClient(history) : inRealTime(history);
}

function byClient(history: readonly Judged[]): readonly Dependency[] {
  const last = new Map<number, number>();
  return history.flatMap(({ client, outcome }, to): readonly Dependency[] => {
    const from = last.get(client);
    if (outcome === 'ok') last.set(client, to);
    // Jepsen replaces a client whose operation has an unknown outcome.
    if (outcome === 'info') last.delete(client);
    return from === undefined ? [] : [{ from, to, kind: 'process' }];
  });
}

/** Only from the latest transactions that have ended: the earlier ones follow through these. */
function inRealTime(history: readonly Judged[]): readonly Dependency[] {
  const endOf = (at: number): number => history[at]!.returned!.event;
  const ends = [...history.keys()].filter((at) => history[at]!.outcome === 'ok').sort((a, b) => endOf(b) - endOf(a));
  let latest: readonly number[] = [];
  return history.flatMap(({ invoked }, to) => {
    while (ends.length > 0 && endOf(ends.at(-1)!) <= invoked.event) {
      const ended = ends.pop()!;
      latest = [...latest.filter((at) => endOf(at) > history[ended]!.invoked.event), ended];
    }
    return latest.map((from): Dependency => ({ from, to, kind: 'realtime' }));
  });
}
