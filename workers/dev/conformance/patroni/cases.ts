/** One fault of the primary of three servers, while two clients write. Times are in ms from the fault. */
import type { Random } from '../suite.ts';

/** The clients are `near` and `far`. `near` stays with a primary that is cut off from all others. */
export const clients = ['near', 'far'] as const;
export const servers = ['db-1', 'db-2', 'db-3'] as const;

/** What a cut separates the primary from. */
const cuts = ['cut from all', 'cut from etcd', 'cut from standbys'] as const;
export const faults = ['kill', 'stop', 'freeze', ...cuts] as const;

export type PatroniCase = {
  readonly fault: (typeof faults)[number];
  readonly isSynchronous: boolean;
  /** Patroni's `ttl`. As in its defaults, `loop_wait` and `retry_timeout` are a third of that. */
  readonly ttl: number;
  /** The time since the primary last renewed its lock. */
  readonly phase: number;
  /** When a freeze or a cut ends. A server that is killed or stopped stays down. */
  readonly lasts: number;
};

/** A write that its client was told is saved. */
export type Confirmed = { readonly client: string; readonly server: string; readonly at: number };

export type PatroniResult = {
  /** Confirmed writes that the last primary lacks. */
  readonly lost: number;
  /** For each client, the time in which none of its writes was confirmed. */
  readonly outages: readonly number[];
  /** For how long the first primary confirmed writes after another one had begun to. */
  readonly overlap: number;
  readonly hasFailedOver: boolean;
};

export const WRITE_INTERVAL = 250;
export const WRITE_TIMEOUT = 1000;
/** PostgreSQL's default of `wal_sender_timeout`. */
export const STANDBY_TIMEOUT = 60_000;

export const endOf = ({ lasts }: PatroniCase): number => lasts + 10_000;

export function generate(random: Random): PatroniCase {
  // A primary that is cut off from all has the most ways to go wrong, so it is drawn twice as often.
  const fault = faults[random(faults.length + 1)] ?? 'cut from all';
  const isSynchronous = random(2) === 0;
  const ttl = 21_000 + 3000 * random(4);
  const phase = 500 + random(ttl / 3 - 1000);
  const isBrief = fault !== 'kill' && fault !== 'stop' && random(5) === 0;
  const long = (fault === 'cut from standbys' && isSynchronous ? STANDBY_TIMEOUT : ttl) + 15_000;
  return { fault, isSynchronous, ttl, phase, lasts: isBrief ? 4000 : long };
}

/** Pauses of up to a timeout are no outage: a client cannot tell them from a slow write. */
function outageOf(times: readonly number[], end: number): number {
  const marks = [0, ...times.filter((time) => time > 0 && time < end), end];
  const pauses = marks.slice(1).map((time, at) => time - marks[at]!);
  return Math.round(pauses.filter((pause) => pause > WRITE_TIMEOUT).reduce((sum, pause) => sum + pause, 0));
}

export function resultOf(given: PatroniCase, confirmed: readonly Confirmed[], lost: number): PatroniResult {
  const timesOf = (isChosen: (write: Confirmed) => boolean): number[] => confirmed.filter(isChosen).map(({ at }) => at);
  const byFirst = timesOf(({ server }) => server === servers[0]);
  const byOthers = timesOf(({ server }) => server !== servers[0]);
  const timesByClient = clients.map((name) => timesOf(({ client }) => client === name));
  return {
    lost,
    outages: timesByClient.map((times) => outageOf(times, endOf(given))),
    overlap: Math.round(Math.max(0, Math.max(...byFirst) - Math.min(...byOthers))),
    hasFailedOver: byOthers.length > 0,
  };
}
