/** A run of a search for capacity: how long it lasts, and whether the system has kept up. */
import type { SweepMethod } from '../../core/contract/sweep.ts';
import { protocolsOf } from '../../core/kernel/protocols.ts';
import type { Kernel } from '../../core/kernel/kernel.ts';
import { BUSY, type Saturation } from '../../core/model/presentation/system.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { isGrowing } from '../../core/model/work/queue.ts';
import { isWell } from '../../core/model/work/state.ts';
import { RELIABLE, RELIABILITY_MIN } from './report/limit/verdict.ts';

/** Over this many requests, a 10% overload builds a queue three times as long as random arrivals do. */
const REQUESTS = 5000;
/** These measure a part's load to 2.5%. */
const REQUESTS_AT_BUSIEST = 1600;
/** A short run needs this share of the requests and events. */
const SHORT = 1 / 3;
/** A pilot run ends after so many requests or events. */
const PILOT = { requests: 1000, events: 50_000 };
/** In this time a warm system has elected its leaders, and its consumers have caught up. */
const SETTLING = 10 * SECOND;
/** A run stops once this share of its requests has failed or piled up. */
const HOPELESS = 0.1;
/** A run is not extended beyond this many events. */
const EVENTS_MAX = 1_000_000;
/** A run is checked each time its length has grown by this factor. */
const GROWTH = 1.1;

const isSet = (value: unknown): boolean => (Array.isArray(value) ? value.length > 0 : Boolean(value));
const setsAny = ({ processes }: Scenario, ...names: string[]): boolean =>
  processes.some(({ config }) => names.some((name) => isSet(config[name])));

/** A longer run would dilute the scenario's events, or outlast a load that does not come from steady clients. */
export const keepsItsLength = (scenario: Scenario, isSteady: boolean): boolean =>
  scenario.interventions.length > 0 ||
  !setsAny(scenario, 'clients') ||
  setsAny(scenario, 'trace', 'requests') ||
  (!isSteady && setsAny(scenario, 'curve'));

/** Elections, autoscalers and caches take their time, however many requests come. */
function settlingTime(scenario: Scenario, isSteady: boolean): Nanoseconds {
  const hasClusters = scenario.processes.some(({ protocol }) => !['service', 'tcp'].includes(protocol));
  if (isSteady) return hasClusters ? SETTLING : 0;
  return hasClusters || setsAny(scenario, 'instances', 'caches') ? scenario.horizon : 0;
}

function inspect({ folds, world }: Kernel, time: Nanoseconds) {
  const report = folds.report(world, time)!;
  const { parts = [], saturations = [] } = folds.system(world, 'whole', report) ?? {};
  const { offered, failed, pending, overdue } = report.headline;
  const queued = parts.reduce((sum, { waiting }) => sum + waiting, 0);
  // Requests outside the parts' queues are being served, or wait for a pool, a balancer or a link.
  const elsewhere = pending + overdue - queued;
  return { headline: report.headline, parts, saturations, offered, failed, queued, elsewhere };
}

/** A rarely called part may look idle by chance, so its load counts with three standard errors on top. */
function isMeasured({ load, requests }: Saturation, share: number): boolean {
  return requests >= share * REQUESTS_AT_BUSIEST || load * (1 + 3 * Math.sqrt(2 / requests)) < BUSY;
}

function hasSeenEnough(reading: ReturnType<typeof inspect>, events: number, length: SweepMethod['length']): boolean {
  const { parts, saturations, offered } = reading;
  if (length === 'pilot') return offered >= PILOT.requests || events >= PILOT.events;
  const share = length === 'short' ? SHORT : 1;
  // A busy part must itself receive `REQUESTS` requests, however small its share.
  const seen = parts.filter(({ utilisationMax }) => utilisationMax >= BUSY).map((part) => part.done + part.failed);
  // Refused calls and their retries come in bursts, each of which would end a short run.
  const countServed = ({ name, requests }: Saturation): number =>
    (length === 'short' && parts.find((part) => part.name === name)?.done) || requests;
  const areMeasured = saturations.every((each) => isMeasured({ ...each, requests: countServed(each) }, share));
  return (Math.min(offered, ...seen) >= share * REQUESTS && areMeasured) || events >= share * EVENTS_MAX;
}

/** The run's reliability leaves out consumers and async callees, so each group's own is checked too. */
export function listUnserved({ setup: { scenario, registry }, folds, world }: Kernel): string[] {
  const isPartOfOther = (group: string): boolean =>
    protocolsOf(scenario, registry).some(
      ({ headline }) => (headline?.detailOf?.(scenario, group) ?? 'async') !== 'async',
    );
  return folds
    .report(world)!
    .groups.filter(({ name, done, failed }) => done < RELIABILITY_MIN * (done + failed) && !isPartOfOther(name))
    .map(({ name }) => `${name}.${RELIABLE}`);
}

export class CapacityRun {
  readonly #kernel: Kernel;
  /** The requests outside the parts' queues once the system has filled. */
  #filled: number | null = null;
  #isHopeless = false;

  constructor(kernel: Kernel) {
    this.#kernel = kernel;
  }

  /**
   * The times up to which to run, one after the other.
   * @param end null: the run chooses its length
   */
  *stops(end: Nanoseconds | null, { warmUp, start, length }: SweepMethod): Generator<Nanoseconds> {
    const { scenario } = this.#kernel.setup;
    const least = end ?? settlingTime(scenario, start !== undefined);
    const unmeasured = 'time' in warmUp ? warmUp.time : 0;
    for (let time = SECOND / 100; ; time = Math.ceil(time * GROWTH)) {
      if (end !== null && time >= end) return yield end;
      yield time;
      const reading = inspect(this.#kernel, time);
      const { headline, offered, failed, queued, elsewhere } = reading;
      // The default deadline is at least 20 times what a mean request takes.
      const deadline = headline.overdueAfter ?? Infinity;
      if (time >= deadline / 10) this.#filled ??= elsewhere;
      const piled = queued + elsewhere - (this.#filled ?? elsewhere);
      this.#isHopeless = time >= least && failed + piled > HOPELESS * Math.max(REQUESTS, offered);
      const shortest = Math.max(length === 'pilot' ? deadline / 2 : Math.max(least, deadline), 2 * unmeasured);
      const isEnough = time >= shortest && hasSeenEnough(reading, this.#kernel.world.event, length);
      const isOver = this.#kernel.halt || this.#kernel.nextTime === null || time > scenario.horizon * REQUESTS;
      if (this.#isHopeless || (end === null && (isOver || isEnough))) return;
    }
  }

  /** A queue grows long before its requests miss a deadline. */
  judge(time: Nanoseconds) {
    const { headline, parts, saturations, offered, elsewhere } = inspect(this.#kernel, time);
    const isBehind =
      parts.some(({ waiting, done }) => isGrowing(waiting, done + waiting)) ||
      isGrowing(elsewhere - (this.#filled ?? elsewhere), offered);
    return { hasKeptUp: !this.#isHopeless && isWell(headline.state) && !isBehind, isBehind, busiest: saturations[0] };
  }
}
