/** Utilisation: the share of an instance's workers that are busy, or of its cores if that is more, over time. */
import { SECOND, type Nanoseconds } from '../../../../core/model/time.ts';
import { poolFor, timeInUse } from '../calling/pools.ts';
import type { Config, Instance, InstanceState, Load, Process } from '../state.ts';

/** Utilisation is averaged over at most this many seconds. */
const WINDOW = 60;

export function startLoad(self: Process): Load {
  return { since: self.monotonic, at: self.monotonic, area: 0, total: 0, calling: 0, seconds: [] };
}

/** Integrates the load up to now. Called before each event, while the workers are still unchanged. */
export function accrued({ load, busy, calling, workers, cores }: InstanceState, now: Nanoseconds): Load {
  if (now <= load.at) return load;
  const computing = cores.length && cores.filter((end) => end > load.at).length / cores.length;
  const more = Math.min(1, Math.max(computing, busy.size / workers)) * (now - load.at);
  return {
    since: load.since,
    at: now,
    area: load.area + more,
    total: load.total + more,
    calling: load.calling + calling.size * (now - load.at),
    seconds: load.seconds,
  };
}

/** For how long an instance's workers, and the scarcest of its workers and pools, have been in full use by `time`. */
export type BusyTimes = Readonly<Record<'workers' | 'scarcest' | 'time', Nanoseconds>>;

/** @param time by the instance's own clock, as are all times in its state */
export function busyTimes(state: InstanceState, { calls, consumes, blocking }: Config, time: Nanoseconds): BusyTimes {
  const { total, calling } = accrued(state, time);
  const pools = calls.flatMap(({ nodes, pool: size }) =>
    size
      ? nodes.map((node) => poolFor(state, node)).map((pool) => timeInUse(pool, time) / (pool.capped.size || size))
      : [],
  );
  // The broker hands a consumer its next message only after the calls for the last one, blocking or not.
  const held = consumes && !blocking ? calling / state.workers : 0;
  return { workers: total, scarcest: Math.max(total + held, ...pools), time };
}

/** Closes a second, and reports it as a metrics endpoint would. */
export function sample(self: Process, instance: Instance): void {
  const { load, part, waiting } = instance;
  const busy = load.area / Math.max(1, load.at - load.since);
  instance.load = {
    since: load.at,
    at: load.at,
    area: 0,
    total: load.total,
    calling: load.calling,
    seconds: [...load.seconds.slice(1 - WINDOW), busy],
  };
  // Instances on standby do not report, because they would lower their part's mean.
  if (instance.phase === 'ready') {
    const percent = Math.round(1000 * busy) / 10;
    self.note('service.load', { node: self.id, part, percent, waiting: waiting.size });
  }
  self.setTimer('sample', SECOND, true);
}

export function utilisationOf({ since, at, area, seconds }: Load): number {
  const time = seconds.length * SECOND + at - since;
  return time === 0 ? 0 : (seconds.reduce((sum, busy) => sum + busy, 0) * SECOND + area) / time;
}
