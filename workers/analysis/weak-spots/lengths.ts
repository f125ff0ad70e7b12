/** Chooses how long each failure of a system lasts: until its parts have reacted, and enough work has reached it. */
import type { Failure, WeakSpotMethod } from '../../core/contract/weak-spots.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { BUSY, SATURATED } from '../../core/model/presentation/system.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { tableGet, tableKeys, tableValues } from '../../core/util/table.ts';
import { expansionOf } from '../../io/scenarios/short/source.ts';
import { listBackups } from '../../protocols/systems/parts/backups.ts';
import { callersOf, instancesOf, nodesOfPart, type Part } from '../../protocols/systems/parts/part.ts';
import {
  countBacklogMax,
  countRetriesAbove,
  countSlots,
  isSilent,
  listTimeouts,
  listTimers,
  timesToExpire,
} from '../../protocols/systems/parts/reactions.ts';
import { FEW_UNITS } from '../runs/effect/effect.ts';
import type { Runnable } from '../runs/run.ts';
import { countPacketsAt, SLOW_FACTOR } from './failures.ts';
import { DURATION_MAX, runUntil } from './period.ts';
import { isSameFailure } from './report/rows.ts';
import { BURST_FACTOR } from './system/faults.ts';
import { observe, type Observation } from './system/observation.ts';

/** Few, because the run without a failure is recorded for each. */
export const LENGTHS = [10, 15, 30, 45, 60, 75, 90, 100, 120, 180, 300, 450, 750].map((seconds) => seconds * SECOND);
/** A failure lasts this many times as long as the reaction, so that it shows what comes after. */
const MARGIN = 1.25;
/** A trial grows up to so many events to outlast a reaction, or to reach a part that is rarely called. */
const EVENTS_MAX = { reaction: 1_000_000, traffic: 100_000 };
/** A call takes two packets, and the number of calls varies. */
const PACKETS_WANTED = 3 * FEW_UNITS;
/** A trial lasts this many times as long as waiting work takes to fill a pool or a queue. */
const FILLINGS = 3;
/** An overload is the costliest trial, so its queue gets at most this many usual lengths to fill. */
const QUEUEING_MAX = 3;

/** How fast a failure makes the wait at the busiest instance grow, in seconds per second; 0 if that one keeps up. */
function estimateGrowth(healthy: Observation, failure: Failure, parts: readonly Part[], failed: readonly Part[]) {
  const { busy, time, calls, nodes: counts } = healthy;
  const retries = countRetriesAbove(parts, failed);
  const { fault, kind, target, alike } = failure;
  const survivorLoadFactor = kind === 'node' && alike.length > 0 ? 1 + 1 / alike.length : 0;
  const factor = fault === 'burst' ? BURST_FACTOR : fault === 'slow' ? SLOW_FACTOR : survivorLoadFactor;
  const nodes = fault === 'burst' ? tableKeys(busy) : [target];
  const loadOf = (node: string): number => (tableGet(busy, node)?.scarcest ?? 0) / time;
  // Without another instance every retry fails too, and costs the caller its work again.
  const loadsOfRetryingCallers = tableValues(calls)
    .filter(({ to }) => to === target && alike.length === 0 && !isSilent(fault))
    .map((call) => loadOf(call.from) * (1 + (retries * call.calls) / (tableGet(counts, call.from)?.done || Infinity)));
  const load = Math.max(0, ...nodes.map((node) => factor * loadOf(node)), ...loadsOfRetryingCallers);
  // A short run gives the load only roughly.
  return load < SATURATED && !mayOverloadBackup(healthy, parts, failed) ? 0 : Math.max(load - 1, 1 - SATURATED);
}

/** Whether a part behind a failed cache might not cope with the cache's calls. It is unknown where none has reached it. */
function mayOverloadBackup({ busy, time, calls }: Observation, parts: readonly Part[], failed: readonly Part[]) {
  const countCallsTo = (part: Part): number =>
    tableValues(calls).reduce((sum, call) => sum + (instancesOf(part).includes(call.to) ? call.calls : 0), 0);
  const loadOf = (part: Part) =>
    instancesOf(part).reduce((sum, node) => sum + (tableGet(busy, node)?.scarcest ?? 0), 0);
  const copes = (part: Part, added: number) => (loadOf(part) / time) * (1 + added / countCallsTo(part)) < BUSY;
  const caches = failed.filter(({ is }) => is === 'cache');
  return caches.some((cache) => listBackups(parts, cache).some((backup) => !copes(backup, countCallsTo(cache))));
}

/** The parts that a failure hits. A partition hits those on both sides of the border. */
export function listFailedParts({ scenario }: Runnable, parts: readonly Part[], failure: Failure): readonly Part[] {
  if (failure.kind !== 'region') return parts.filter(({ name }) => failure.parts.includes(name));
  const lost = scenario.topology.nodes.flatMap(({ id, region }) => (region === failure.target ? id : []));
  return parts.filter((part) => failure.fault === 'partition' || nodesOfPart(part).some((node) => lost.includes(node)));
}

/** The times of the reactions to a failure: its timers, and the end of the cached entries that may hide it. */
function listReactions(parts: readonly Part[], failed: readonly Part[], failure: Failure): Nanoseconds[] {
  const { fault, kind } = failure;
  const isInternal = kind === 'link' && failed.length === 1;
  const timers = listTimers(parts, failed, fault, isInternal);
  if (fault === 'burst' || fault === 'deploy') return timers;
  const callers =
    kind === 'link' && !isInternal
      ? failed.filter(({ name }) => name === failure.parts[0])
      : failed.flatMap((part) => callersOf(parts, part));
  return [...timers, ...timesToExpire(parts, callers, failed)];
}

/** The timeouts that may end a wait in a queue. */
const listWaitLimits = (part: Part): Nanoseconds[] => [Number(part.settings['timeout'] ?? 0), ...listTimeouts(part)];

export class TrialLengths {
  readonly #subject: Runnable;
  readonly #kernel: Kernel;
  readonly #from: Nanoseconds;
  readonly #eventsBefore: number;
  readonly #packetsBefore: ReadonlyMap<Failure, number>;

  /** @param kernel the run without a failure, just before `from`. It has to run on before `choose` */
  constructor(subject: Runnable, kernel: Kernel, from: Nanoseconds, failures: readonly Failure[]) {
    this.#subject = subject;
    this.#kernel = kernel;
    this.#from = from;
    this.#eventsBefore = kernel.world.event;
    this.#packetsBefore = new Map(failures.map((failure) => [failure, countPacketsAt(kernel, failure)]));
  }

  #packetRate(failure: Failure): number {
    const packets = countPacketsAt(this.#kernel, failure) - this.#packetsBefore.get(failure)!;
    return packets / (this.#kernel.world.time - this.#from);
  }

  /** The shortest of `LENGTHS` that reaches `wanted`, or else the longest that takes at most so many `events`. */
  #fit(wanted: Nanoseconds, events: number): Nanoseconds {
    const { event, time } = this.#kernel.world;
    const allowed = LENGTHS.filter((length) => length * (event - this.#eventsBefore) <= events * (time - this.#from));
    return allowed.find((length) => length >= wanted) ?? allowed.at(-1) ?? 0;
  }

  /** Runs on until enough packets have reached the targets of some failures to give their rates, or for `longest`. */
  #runUntilKnown(failures: readonly Failure[], rateOf: (failure: Failure) => number, longest: Nanoseconds): void {
    const { world } = this.#kernel;
    const isKnown = (failure: Failure): boolean => rateOf(failure) * (world.time - this.#from) >= PACKETS_WANTED;
    for (const length of LENGTHS.filter((each) => each <= longest && this.#from + each > world.time)) {
      if (!failures.every(isKnown)) runUntil(this.#kernel, this.#from + length);
    }
  }

  /** For each failure: its `duration`, the design's slowest `reaction`, and whether enough traffic reaches it. */
  choose({ duration: stated, lengths = [] }: WeakSpotMethod, usual: Nanoseconds, deadline: Nanoseconds) {
    const parts = expansionOf(this.#subject.scenario, this.#subject.registry)?.parts ?? [];
    const choosesLengths = stated === undefined && parts.length > 0;
    const hasOwnLengths = choosesLengths || lengths.length > 0;
    const failures = [...this.#packetsBefore.keys()];
    // The instances of a part share a length, so that two designs compare.
    const rateOfPart = (failure: Failure): number =>
      Math.max(...failures.filter((other) => isSameFailure(other, failure)).map((other) => this.#packetRate(other)));
    const lengthsOf = (failure: Failure) =>
      lengths.filter((other) => isSameFailure(other.failure, failure)).map(({ duration }) => duration);
    const rarelyReached = hasOwnLengths ? failures.filter((failure) => rateOfPart(failure) * usual < FEW_UNITS) : [];
    const longest = this.#fit(
      choosesLengths ? DURATION_MAX : Math.max(0, ...rarelyReached.flatMap(lengthsOf)),
      EVENTS_MAX.traffic,
    );
    this.#runUntilKnown(rarelyReached, rateOfPart, longest);
    const healthy = observe(this.#kernel, this.#kernel.world.time);
    const longestWait = Math.max(deadline, ...parts.flatMap(listTimeouts));
    const timeout = Math.max(0, ...parts.flatMap(listWaitLimits));
    return failures.map((failure) => {
      const failed = listFailedParts(this.#subject, parts, failure);
      const reactions = hasOwnLengths ? listReactions(parts, failed, failure) : [];
      // A longer timer is waited for only where harm builds up meanwhile.
      const buildsUp = ['deploy', 'slow', 'burst'].includes(failure.fault);
      const reaction = Math.max(0, ...reactions.filter((time) => time < DURATION_MAX || buildsUp));
      const growth = healthy ? estimateGrowth(healthy, failure, parts, failed) : 0;
      const backlogged = failure.fault === 'burst' && growth > 0 ? parts : failed;
      const slots = [isSilent(failure.fault) ? countSlots(parts, failed) : 0, countBacklogMax(parts, backlogged)];
      // A queue gets time to grow only if the design reacts late, as by a timeout that the wait reaches late.
      const waitsForQueue = growth > 0 && Math.max(reaction, timeout / growth) >= usual;
      const queueing = waitsForQueue ? Math.min(longestWait / growth, QUEUEING_MAX * usual) : 0;
      const fillTimes = [...slots.map((count) => (2 * count) / rateOfPart(failure)), queueing];
      const timeToFill = FILLINGS * Math.max(0, ...fillTimes.filter((time) => FILLINGS * time < DURATION_MAX));
      const rate = rarelyReached.includes(failure) ? rateOfPart(failure) : 0;
      const neededLengths = [
        reaction >= usual ? this.#fit(MARGIN * reaction, EVENTS_MAX.reaction) : 0,
        timeToFill > usual ? this.#fit(timeToFill, EVENTS_MAX.traffic) : 0,
        rate * longest >= FEW_UNITS ? this.#fit(PACKETS_WANTED / rate, EVENTS_MAX.traffic) : 0,
      ];
      const duration = Math.max(usual, ...(choosesLengths ? neededLengths : lengthsOf(failure)));
      return {
        failure,
        duration,
        reaction: Math.max(0, ...reactions),
        hasTraffic: this.#packetRate(failure) * duration >= FEW_UNITS,
      };
    });
  }
}
