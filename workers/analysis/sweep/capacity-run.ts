/** A run of a search for capacity: how long it lasts, and whether the system has kept up. */
import type { Kernel } from '../../core/kernel/kernel.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { SECOND, type Nanoseconds } from '../../core/model/time.ts';
import { isWell } from '../../core/model/work/state.ts';

/** Over this many requests, a 10% overload builds a queue three times as long as random arrivals do. */
const REQUESTS = 5000;
/** A run stops once this share of its requests has failed or piled up. */
const HOPELESS = 0.1;
/** A run is not extended beyond this many events. */
const EVENTS_MAX = 1_000_000;
/** At or above this utilisation, a part must itself receive `REQUESTS` requests, however small its share. */
const BUSY = 0.7;
/** A run is checked each time its length has grown by this factor. */
const GROWTH = 1.1;

const isSet = (value: unknown): boolean => (Array.isArray(value) ? value.length > 0 : Boolean(value));
const setsAny = ({ processes }: Scenario, ...names: string[]): boolean =>
  processes.some(({ config }) => names.some((name) => isSet(config[name])));

/** A longer run would dilute the scenario's events, or outlast a load that does not come from steady clients. */
export const keepsItsLength = (scenario: Scenario): boolean =>
  scenario.interventions.length > 0 || !setsAny(scenario, 'clients') || setsAny(scenario, 'curve', 'trace', 'requests');

/** Elections, autoscalers and caches take their time, however many requests come. */
const settlesSlowly = (scenario: Scenario): boolean =>
  setsAny(scenario, 'instances', 'caches') ||
  scenario.processes.some(({ protocol }) => !['service', 'tcp'].includes(protocol));

function inspect({ folds, world }: Kernel, time: Nanoseconds) {
  const report = folds.report(world, time)!;
  const parts = folds.system(world, 'whole', report)?.parts ?? [];
  const { offered, done, failed } = folds.outcomes(world, time);
  const queued = parts.reduce((sum, { waiting }) => sum + waiting, 0);
  // Requests outside the parts' queues are being served, or wait for a pool, a balancer or a link.
  return { headline: report.headline, parts, offered, failed, queued, elsewhere: offered - done - failed - queued };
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
   * @param warmUp the time that is not measured
   */
  *stops(end: Nanoseconds | null, warmUp: Nanoseconds): Generator<Nanoseconds> {
    const { scenario } = this.#kernel.setup;
    const least = end ?? (settlesSlowly(scenario) ? scenario.horizon : 0);
    for (let time = SECOND / 100; ; time = Math.ceil(time * GROWTH)) {
      if (end !== null && time >= end) return yield end;
      yield time;
      const { headline, parts, offered, failed, queued, elsewhere } = inspect(this.#kernel, time);
      // The default deadline is 20 times what a slow request takes.
      const deadline = headline.overdueAfter ?? Infinity;
      if (time >= deadline / 10) this.#filled ??= elsewhere;
      const piled = queued + elsewhere - (this.#filled ?? elsewhere);
      this.#isHopeless = least === 0 && failed + piled > HOPELESS * Math.max(REQUESTS, offered);
      const seen = parts.filter(({ utilisationMax }) => utilisationMax >= BUSY).map((part) => part.done + part.failed);
      const isEnough = Math.min(offered, ...seen) >= REQUESTS || this.#kernel.world.event >= EVENTS_MAX;
      const isOver = this.#kernel.halt || this.#kernel.nextTime === null || time > scenario.horizon * REQUESTS;
      if (
        this.#isHopeless ||
        (end === null && (isOver || (isEnough && time >= Math.max(least, deadline, 2 * warmUp))))
      ) {
        return;
      }
    }
  }

  /**
   * `hasKeptUp`: all is well, and no queue is longer than random arrivals explain, which shows long before a deadline
   * does. `load`: the busiest part's offered load, as a share of its capacity.
   */
  judge(time: Nanoseconds): { readonly hasKeptUp: boolean; readonly load: number } {
    const { headline, parts, offered, elsewhere } = inspect(this.#kernel, time);
    const isChance = (waiting: number, count: number): boolean => waiting <= 2 * Math.sqrt(count);
    const areQueuesShort =
      parts.every(({ waiting, done }) => isChance(waiting, done + waiting)) &&
      isChance(elsewhere - (this.#filled ?? elsewhere), offered);
    const loads = parts.map(({ utilisationMax, waiting, done }) => utilisationMax * (1 + waiting / Math.max(1, done)));
    return { hasKeptUp: !this.#isHopeless && isWell(headline.state) && areQueuesShort, load: Math.max(0, ...loads) };
  }
}
