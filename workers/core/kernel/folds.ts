/**
 * Runs invariants and metrics. Each is a fold (a reducer over events) whose value is stored in the simulation state,
 * and so in every snapshot.
 */
import { splitIntoClusters } from './clusters.ts';
import { LARGE_PARTS, type ChartFold, type ChartReading, type LargePart } from '../model/presentation/chart.ts';
import type { SystemFold, SystemLoad, SystemTimes } from '../model/presentation/system.ts';
import type { ConditionPeriod } from '../model/condition.ts';
import type { TapeEvent } from '../model/event.ts';
import type { HeadlineReading, HeadlineSubject, WorkCounts, WorkReport } from '../model/headline.ts';
import { sumOutcomes, type Outcomes } from '../model/work/measure.ts';
import { countByWindow, type AccountReading } from '../model/work/reading.ts';
import type { Invariant, WorldView, Metric } from '../model/invariant.ts';
import type { Json } from '../util/json.ts';
import type { ProtocolEntry } from '../model/protocol.ts';
import { EVERY_LAYER, hasLeadersAbove } from '../model/presentation/layers.ts';
import { getOrInsert } from '../util/map.ts';
import { tableValues } from '../util/table.ts';
import type { Nanoseconds } from '../model/time.ts';
import { createAccounts, headlineSubject, namedGroups, reportWork, type AccountFold } from './accounts.ts';
import { Checks, haltAtMistake, violate } from './checks.ts';
import { ConditionFold } from './conditions.ts';
import { protocolsOf } from './protocols.ts';
import { KernelWorldView, leadersOf } from './world-view.ts';
import { delaysTable, trafficChart } from './traffic.ts';
import type { Setup, World } from './world.ts';

/** The fields that a metric, a chart and an account have in common. */
type Reader = Pick<ChartFold, 'on' | 'initial' | 'step' | 'copy'>;

/** The start of a period, and the world just before it. */
export type PeriodStart = { readonly from: Nanoseconds; readonly world: World };

type Broken = Parameters<Invariant['step']>[3];

/**
 * A scenario's invariants, metrics and charts: reducers over events, indexed by the input kinds and note keys that they
 * subscribe to.
 */
export class Folds {
  readonly checks: Checks;
  readonly metrics: readonly Metric[];
  readonly charts: readonly ChartFold[];
  readonly subject: HeadlineSubject;
  readonly #layerOf: (chart: ChartFold) => string;
  readonly #accounts: readonly AccountFold[];
  readonly #conditions: readonly ConditionFold[];
  /** The protocol of each metric. */
  readonly #metricOwners: readonly ProtocolEntry[];
  readonly #system: (Reader & Pick<SystemFold, 'read'>) | undefined;
  readonly #systemTimes: SystemTimes;
  /**
   * The distinct reducers behind the metrics and charts. Those with the same `on`, `initial` and `step` share one
   * value, and are listed once.
   */
  readonly #records: readonly Reader[];
  /** For each metric, account and chart, and for the system: the index of its reducer in `#records`. */
  readonly #recordOf: ReadonlyMap<Reader, number>;
  readonly #interested = new Map<string, number[]>();
  /**
   * For each reducer, the last event that it has processed (as a value of `#steps`), so that it never processes an
   * event twice.
   */
  readonly #seen: number[];
  #steps = 0;
  /** For each invariant, whether it is off and skipped (`restsWhileOff`). Only an intervention changes that. */
  #resting: readonly boolean[] | null = null;
  /** For each invariant, the callback that records a violation at the current event. */
  readonly #broken: readonly Broken[];
  #now: { readonly world: World; readonly event: TapeEvent; readonly worldView: WorldView } | null = null;
  readonly #reportNow = (): WorkReport => this.report(this.#now!.world)!;

  constructor(setup: Setup) {
    const { scenario, registry, folds: wanted = 'all', metrics: asked } = setup;
    const entries = splitIntoClusters(scenario, protocolsOf(scenario, registry), setup.interventions);
    const measures = wanted === 'all' || wanted === 'metrics';
    this.#accounts = measures ? createAccounts(scenario, entries, () => this.#now!) : [];
    const diagnosed = measures && !setup.skipsDiagnosis ? entries : [];
    this.#conditions = diagnosed.flatMap(({ conditions, protocol }) =>
      conditions ? new ConditionFold(conditions, protocol.name, scenario, () => this.#now!.worldView) : [],
    );
    this.subject = headlineSubject(scenario, entries);
    // A metric with `isFallback` is left out if a lower protocol has a metric of the same name.
    const measured = entries
      .flatMap((owner) => owner.metrics.map((metric) => ({ metric, owner })))
      .filter(({ metric }) => metric.concerns?.(scenario) ?? true)
      .filter(
        ({ metric }, at, all) => !metric.isFallback || all.findIndex((one) => one.metric.name === metric.name) === at,
      )
      .filter(({ metric }) => asked?.includes(metric.name) ?? true);
    this.#metricOwners = measured.map(({ owner }) => owner);
    const system = diagnosed.find((entry) => entry.system)?.system;
    const needs = entries.find((entry) => entry.system)?.headline?.needs;
    this.#systemTimes = { window: this.subject.window, unloaded: (part) => needs!(scenario, part, 'p99') };
    this.checks = new Checks(setup, wanted === 'none' ? [] : entries);
    this.metrics = measures ? measured.map(({ metric }) => metric) : [];
    // Charts are listed from the highest protocol layer down, and those of stream transports such as TCP last.
    const charted = entries
      .toReversed()
      .toSorted((a, b) => Number(a.presenter.streams ?? false) - Number(b.presenter.streams ?? false));
    const appearanceOf = (name: string) => entries.find(({ protocol }) => protocol.name === name)?.presenter;
    const chartsOf = ({ charts = [], protocol }: (typeof entries)[number]) =>
      charts.filter(({ part }) => part !== 'tracks' || !hasLeadersAbove(scenario, protocol.name, appearanceOf));
    this.charts = wanted === 'all' ? [...charted.flatMap(chartsOf), trafficChart, delaysTable] : [];
    this.#layerOf = (chart) => entries.find((entry) => entry.charts?.includes(chart))?.protocol.name ?? EVERY_LAYER;
    this.#system = system && {
      ...system,
      step: (value, event, worldView) => system.step(value, event, worldView, this.#systemTimes),
    };
    // The charts come last, so that a kernel without them can continue from the state of one with them.
    const readers: Reader[] = [this.metrics, this.#accounts, this.#conditions, this.#system ?? [], this.charts].flat();
    const findLead = ({ step, initial, on }: Reader): Reader =>
      readers.find((other) => other.step === step && other.initial === initial && other.on === on)!;
    this.#records = [...new Set(readers.map(findLead))];
    this.#recordOf = new Map(readers.map((reader) => [reader, this.#records.indexOf(findLead(reader))]));
    for (const [index, fold] of [...this.checks.invariants, ...this.#records].entries()) {
      for (const kind of fold.on) this.#interested.set(kind, [...(this.#interested.get(kind) ?? []), index]);
    }
    this.#seen = [...this.checks.invariants, ...this.#records].map(() => 0);
    this.#broken = this.checks.invariants.map((invariant): Broken => (args, more) => {
      if (this.#now) violate(this.#now.world, invariant, this.#now.event.event, this.#now.event.time, args, more);
    });
  }

  get initial(): readonly Json[] {
    return [...this.checks.invariants, ...this.#records].map((fold) => fold.initial);
  }

  /**
   * Feeds an event to the reducers that subscribe to it. Each reducer runs once, even if it subscribes to the event's
   * kind and also to notes that the event wrote.
   */
  step(world: World, event: TapeEvent, worldView: WorldView): void {
    if (this.#interested.size === 0) return;
    this.#steps++;
    this.#now = { world, event, worldView };
    const { kind } = event.input;
    if (this.#resting === null || kind === 'intervention') {
      this.#resting = this.checks.invariants.map((check) => check.restsWhileOff === true && check.isOff!(worldView));
    }
    const changesNode = kind === 'exit' || kind === 'supervise' || kind === 'resume';
    this.#show(world, changesNode ? 'intervention' : kind, event, worldView);
    for (const effect of event.effects) {
      if (effect.kind === 'note') this.#show(world, effect.key, event, worldView);
      else if (effect.kind === 'persist' || effect.kind === 'routes') this.#show(world, effect.kind, event, worldView);
    }
  }

  /**
   * Feeds an event to the reducers that subscribe to `asked` (an input kind or a note key) and have not seen the event
   * yet.
   */
  #show(world: World, asked: string, event: TapeEvent, worldView: WorldView): void {
    const wanting = this.#interested.get(asked);
    if (wanting === undefined) return;
    for (const index of wanting) {
      if (this.#seen[index] === this.#steps) continue;
      this.#seen[index] = this.#steps;
      this.#fold(world, index, event, worldView);
    }
  }

  #fold(world: World, index: number, event: TapeEvent, worldView: WorldView): void {
    const value = world.folds[index]!;
    const invariant = this.checks.invariants[index];
    if (invariant) {
      try {
        world.folds[index] = this.#resting![index]
          ? invariant.initial
          : invariant.step(value, event, worldView, this.#broken[index]!);
      } catch (error) {
        haltAtMistake(world, error);
      }
    } else {
      const record = this.#records[index - this.checks.invariants.length]!;
      const own = world.ownsFold[index] ? value : (record.copy?.(value) ?? value);
      world.ownsFold[index] = true;
      world.folds[index] = record.step(own, event, worldView, this.#reportNow);
    }
  }

  /**
   * The values of all metrics.
   * @param time the end of the run, where that is later than its last event
   */
  metricValues(world: World, time = world.time, start?: PeriodStart): { readonly [name: string]: number | null } {
    const read = this.#metricReader(world, time, start);
    return Object.fromEntries(this.metrics.map(({ name }, index) => [name, read(index)]));
  }

  /**
   * Returns a function that reads a metric by its index. The metrics share one view of the simulation state, and each
   * work counter is read only once.
   */
  #metricReader(world: World, time: Nanoseconds, start?: PeriodStart): (index: number) => number | null {
    const worldView = new KernelWorldView(world);
    const readings = new Map<AccountFold, AccountReading>();
    return (index) => {
      const metric = this.metrics[index]!;
      const account = this.#accounts.find(({ entry }) => entry === this.#metricOwners[index])!;
      const work = () => getOrInsert(readings, account, () => this.#readAccount(world, account, time, start));
      return metric.read(this.#recorded(world, metric), worldView, work) ?? null;
    };
  }

  /** Each account with its current value. The first is that of the headline. */
  accounts(world: World) {
    return this.#accounts.map((account) => ({ account, kept: this.#recorded(world, account) }));
  }

  #readAccount(world: World, account: AccountFold, time: Nanoseconds, start?: PeriodStart) {
    const before = start && { from: start.from, kept: this.#recorded(start.world, account) };
    return account.read(this.#recorded(world, account), time, { start: before });
  }

  /**
   * The accounts whose work counts in a run's state. Those that are `isCounted` make up its figures too: a run with
   * several broker clusters has one account per cluster, and the live metrics cover them all.
   */
  judgedAccounts(world: World) {
    return this.accounts(world).flatMap(({ account, kept }, index) => {
      const isCounted =
        index === 0 || (account.entry?.nodes !== undefined && account.headline.unit === this.subject.unit);
      return index === 0 || account.countsBelow ? [{ account, kept, index, isCounted }] : [];
    });
  }

  #countedGroups(world: World, time: Nanoseconds): AccountReading['groups'] {
    const counted = this.judgedAccounts(world).filter(({ isCounted }) => isCounted);
    return counted.flatMap(({ account, kept }) => account.read(kept, time).groups);
  }

  /**
   * Whether the live metrics can change without any new event: a request or message is pending, an outage continues, or
   * a cluster has no leader.
   */
  isWaiting(world: World): boolean {
    return this.accounts(world).some(({ kept: { account, unheard } }) => {
      const { open, agreement, unavailable, groups } = account;
      return (
        open.size + unheard.length > 0 ||
        agreement?.value === null ||
        unavailable.at(-1)?.to === null ||
        tableValues(groups).some(({ history }) => history.score.outage !== null)
      );
    });
  }

  /**
   * The totals of the outcomes of all requests or messages, from which the live metrics are computed. Call this only if
   * the run computes metrics.
   */
  outcomes(world: World, time = world.time): Outcomes {
    return sumOutcomes(this.#countedGroups(world, time).map(({ whole }) => whole));
  }

  /** The same for one of the groups of `report`; null if it has none of this name. */
  outcomesOfGroup(world: World, time: Nanoseconds, name: string): Outcomes | null {
    const readings = this.judgedAccounts(world).map(({ account }) => this.#readAccount(world, account, time));
    const parts = namedGroups(readings).get(name);
    return parts ? sumOutcomes(parts.map(({ whole }) => whole)) : null;
  }

  /**
   * The outcomes of the requests or messages, grouped by the time window in which they were offered. Only for a run
   * that computes metrics.
   */
  countsByWindow(world: World, time = world.time): readonly WorkCounts[] {
    return countByWindow(this.#countedGroups(world, time), this.subject.window, time);
  }

  /** The protocols' conditions so far, in the order of their starts; none if the run computes no metrics. */
  conditions(world: World, time = world.time): ConditionPeriod[] {
    const periods = this.#conditions.flatMap((fold) => fold.read(this.#recorded(world, fold), time));
    return periods.sort((a, b) => a.event - b.event);
  }

  /** The load on each component of a modelled system over a period; null if the scenario models no such system. */
  system(world: World, period: 'whole' | PeriodStart, report: WorkReport): SystemLoad | null {
    if (!this.#system) return null;
    const { time } = report.headline;
    const worldView = new KernelWorldView(world);
    const query = { time, ...this.#systemTimes, worldView, report };
    const value = this.#recorded(world, this.#system);
    if (period === 'whole') return this.#system.read(value, { ...query, period });
    const before = { value: this.#recorded(period.world, this.#system), worldView: new KernelWorldView(period.world) };
    return this.#system.read(value, { ...query, period: 'recent' }, { from: period.from, ...before });
  }

  /** The value from which a metric reads; null if the run does not compute it. */
  metricFold(world: World, name: string): Json {
    const metric = this.metrics.find((each) => each.name === name);
    return metric ? this.#recorded(world, metric) : null;
  }

  /** The value from which `system` reads, and the times by which it judges; null where `system` is. */
  systemFold(world: World) {
    return this.#system ? { value: this.#recorded(world, this.#system), times: this.#systemTimes } : null;
  }

  /**
   * The run's live metrics, in total and by group, with its outages; null if the run computes no metrics.
   * @param time not before the last event, and not after the next
   * @param start of the recent period; by default that of the sliding window
   */
  report(world: World, time = world.time, start?: PeriodStart): WorkReport | null {
    if (this.#accounts.length === 0) return null;
    const { keyMetric, idleMetrics, resultMetrics } = this.subject;
    const read = this.#metricReader(world, time);
    const metrics = Object.fromEntries(
      this.metrics.flatMap(({ name }, index) =>
        name === keyMetric || idleMetrics.includes(name) || resultMetrics?.includes(name) ? [[name, read(index)]] : [],
      ),
    );
    const judged = this.judgedAccounts(world);
    const readings = judged.map(({ account }) => this.#readAccount(world, account, time, start));
    const counted = readings.flatMap(({ groups }, at) => (judged[at]!.isCounted ? groups : []));
    const below = this.#accounts.slice(1).filter(({ isNeededAbove }) => isNeededAbove);
    const needed = below.map((account) => this.#readAccount(world, account, time));
    const { subject } = this;
    const report = reportWork(readings, { counted, needed, time, lastEventAt: world.time, metrics, subject });
    return resultMetrics ? { ...report, headline: { ...report.headline, leaders: leadersOf(world) } } : report;
  }

  headline(world: World, time = world.time): HeadlineReading | null {
    return this.report(world, time)?.headline ?? null;
  }

  /**
   * Reads the charts.
   * @param time not before the last event, and not after the next
   * @param shown the reducers of the other large parts are not read
   */
  chartReading(
    world: World,
    worldView: WorldView,
    time = world.time,
    start?: PeriodStart,
    shown: readonly LargePart[] = LARGE_PARTS,
  ): ChartReading {
    const hidden = new Set<string>(LARGE_PARTS.filter((part) => !shown.includes(part)));
    let reported: WorkReport | undefined;
    const report = (): WorkReport => (reported ??= this.report(world, time)!);
    const readings = this.charts.map((chart) => {
      if (hidden.has(chart.part ?? 'charts')) return {};
      const account = this.#accounts.find(({ entry }) => entry?.charts?.includes(chart))!;
      const work = (): AccountReading => this.#readAccount(world, account, time, start);
      return chart.read(this.#recorded(world, chart), time, worldView, work, report);
    });
    return {
      charts: readings.flatMap(({ charts = [] }) => charts),
      chartLayers: readings.flatMap(({ charts = [] }, index) => charts.map(() => this.#layerOf(this.charts[index]!))),
      warnings: readings.flatMap(({ warnings = [] }) => warnings),
      logs: readings.flatMap(({ logs = [] }) => logs),
      activity: readings.flatMap(({ activity = [] }) => activity),
      sums: readings.flatMap(({ sums = [] }) => sums),
      panels: readings.flatMap(({ panels = [] }) => panels),
      tracks: readings.flatMap(({ tracks = [] }) => tracks),
      loads: readings.flatMap(({ loads = [] }) => loads),
      streams: this.charts.flatMap(({ streams }) => streams?.(worldView) ?? []),
      messages: readings.flatMap(({ messages = [] }) => messages),
      diagrams: readings.flatMap(({ diagrams = [] }) => diagrams),
      waterfalls: readings.flatMap(({ waterfalls = [] }) => waterfalls),
      ...readings.flatMap(({ delays }) => (delays ? [{ delays }] : []))[0],
      ...readings.flatMap(({ route }) => (route ? [{ route }] : []))[0],
    };
  }

  /** The current value of a metric's, an account's or a chart's reducer. No later step changes it. */
  #recorded<Of extends Reader>(world: World, reader: Of): Of['initial'] {
    const index = this.checks.invariants.length + this.#recordOf.get(reader)!;
    world.ownsFold[index] = false;
    return world.folds[index]!;
  }
}
