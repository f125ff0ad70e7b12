/**
 * Counts a run's useful work (requests, messages, log entries). Each protocol that declares such work has an account, a
 * reducer over the run's events, from which throughput, latency and outages are reported.
 */
import type { TapeEvent } from '../model/event.ts';
import {
  packetHeadline,
  type TimedWork,
  type Detail,
  type Headline,
  type HeadlineReading,
  type HeadlineSubject,
  type Statistic,
  type UnheardRequest,
  type WorkReport,
} from '../model/headline.ts';
import type { Fold, Trigger, WorldView } from '../model/invariant.ts';
import type { ProtocolEntry } from '../model/protocol.ts';
import { longestRoundTrip, type Scenario, type WorkloadRequest } from '../model/scenario.ts';
import { MILLISECOND, SECOND, TIME_MAX, type Nanoseconds } from '../model/time.ts';
import type { NodeId } from '../model/topology.ts';
import {
  AccountDraft,
  copyAccount,
  destinationsOf,
  isNamed,
  unroutedFor,
  emptyAccount,
  STARTUP,
  type Account,
  type AccountRules,
  type WorkListener,
} from '../model/work/account.ts';
import { deadlineOf } from '../model/work/judge.ts';
import { measureWork, type MeasuredWork } from '../model/work/measure.ts';
import { mergeOutages, type PartialOutage, type RunOutage } from '../model/work/outages.ts';
import {
  listRecent,
  measureLastUnits,
  readAccount,
  type AccountReading,
  type GroupReading,
} from '../model/work/reading.ts';
import { stateAt, worstOf, type Period, type WorkState } from '../model/work/state.ts';
import type { Json } from '../util/json.ts';
import type { ClusterEntry } from './clusters.ts';
import { wasPostponed } from './pause.ts';
import type { World } from './world.ts';

/** Returns the simulation state just after the event that is being counted. */
type Present = () => { readonly world: World; readonly worldView: WorldView };

/**
 * `unheard`: the scheduled requests to nodes that are down or frozen, in order of time. No process handles them then.
 * `timetableAt`: the first entry of the headline's timetable that is not counted yet.
 */
type Kept = { readonly account: Account; memory: Json; unheard: readonly UnheardRequest[]; timetableAt: number };

/** `key` is the group's name in the account. `detail` says why the group is left out of the totals. */
type Group = GroupReading & { readonly key: string; readonly detail: Detail | null };

type Reading = Omit<AccountReading, 'groups'> & Record<'groups' | 'details', readonly Group[]>;

type ReadOptions = {
  /** The start of the recent period, with the value just before it. */
  readonly start?: { readonly from: Nanoseconds; readonly kept: Kept } | undefined;
  /** Hears of the units that have ended since the last event. */
  readonly listener?: WorkListener;
};

const WINDOWS_MIN = 5;
const WINDOWS_USUAL = 100;

/** Rounds a duration down to the nearest of 1, 2, 5, 10, 20, 50, … ms. The result is at least 1 ms. */
function roundedDown(time: Nanoseconds): Nanoseconds {
  let power = MILLISECOND;
  while (10 * power <= time) power *= 10;
  return power * (time >= 5 * power ? 5 : time >= 2 * power ? 2 : 1);
}

/**
 * The length of the sliding window for recent throughput and latency: one second, unless the run would then have too
 * few windows, or too many.
 */
export function windowOfScenario({ horizon }: Pick<Scenario, 'horizon'>): Nanoseconds {
  if (horizon < WINDOWS_MIN * SECOND) return roundedDown(horizon / WINDOWS_MIN);
  return Math.max(SECOND, roundedDown(horizon / WINDOWS_USUAL));
}

/**
 * The protocol whose requests or messages the live metrics count: the highest in the stack, skipping any that has
 * nothing to count in this scenario. A protocol that does not declare what to count is measured by its packets.
 */
function topLayer(scenario: Scenario, entries: readonly ProtocolEntry[]): ProtocolEntry | undefined {
  return entries.findLast(({ headline }) => headline?.concerns?.(scenario) ?? true);
}

/** A fallback only keeps a field in JSON, for a layer that the run lacks. */
function listMetrics(scenario: Scenario, { protocol, metrics, unlistedMetrics = [] }: ProtocolEntry) {
  const listed = metrics.filter(
    ({ name, isFallback, concerns }) =>
      !isFallback && !unlistedMetrics.includes(name) && (concerns?.(scenario) ?? true),
  );
  return listed.map(({ name }) => ({ layer: protocol.name, name }));
}

export function headlineSubject(scenario: Scenario, entries: readonly ProtocolEntry[]): HeadlineSubject {
  const { headline, idleMetrics = [], resultMetrics } = topLayer(scenario, entries) ?? {};
  const keyed = entries.findLast((entry) => entry.keyMetric && (entry.hasKeyMetric?.(scenario) ?? true));
  return {
    unit: headline?.fansOut?.(scenario) ? 'deliveries' : (headline?.unit ?? 'packets'),
    keyMetric: keyed?.keyMetric ?? null,
    ...(headline?.lacksOutcomes?.(scenario) && { lacksOutcomes: true }),
    listedMetrics: entries.toReversed().flatMap((entry) => listMetrics(scenario, entry)),
    idleMetrics,
    resultMetrics: resultMetrics?.(scenario) ?? null,
    window: windowOfScenario(scenario),
  };
}

function requestsTo({ eventQueue, processes, nodes }: World, node: NodeId): readonly WorkloadRequest[] {
  return eventQueue.entries().flatMap((entry) => {
    const { time, work } = entry;
    if (work.kind !== 'request' || wasPostponed(entry)) return [];
    const process = processes[work.process]!;
    return nodes[process.node]!.spec.id === node ? [{ time, node, process: process.name, request: work.request }] : [];
  });
}

/** A reducer over events that counts one protocol's requests or messages as offered, done or failed. */
export class AccountFold implements Fold<Kept> {
  readonly on: readonly Trigger[];
  readonly initial: Kept;
  readonly entry: ClusterEntry | undefined;
  readonly headline: Headline;
  /** Whether this protocol's work counts in this scenario even when a higher layer is measured. */
  readonly countsBelow: boolean;
  readonly isNeededAbove: boolean;
  /** These hear of each unit that ends. */
  readonly listeners = new Set<WorkListener>();
  readonly #notify: WorkListener = (outcome) => this.listeners.forEach((listener) => listener(outcome));
  readonly #scenario: Scenario;
  readonly #timetable: readonly TimedWork[];
  readonly #rules: AccountRules;
  readonly #present: Present;
  readonly #details = new Map<string, Detail | null>();

  constructor(
    { entry: own, headline }: { readonly entry: ClusterEntry | undefined; readonly headline: Headline },
    scenario: Scenario,
    entries: readonly ProtocolEntry[],
    present: Present,
  ) {
    this.on = [...new Set<Trigger>([...headline.on, 'intervention'])];
    this.initial = { account: emptyAccount, memory: headline.initial, unheard: [], timetableAt: 0 };
    this.#timetable = headline.timetable?.(scenario) ?? [];
    this.entry = own;
    this.headline = headline;
    this.countsBelow = headline.countsBelow === true && (headline.concerns?.(scenario) ?? true);
    this.isNeededAbove = headline.isNeededAbove?.(scenario) ?? false;
    this.#scenario = scenario;
    this.#present = present;
    // A group's expected latency is the maximum that any protocol layer declares for it. A higher layer may declare
    // more, as a service does when it adds its processing time to a broker's delivery time. A message that is not
    // routed yet waits for no consumer, however slow its own will be.
    const needs = (group: string, statistic: Statistic): Nanoseconds => {
      const name = isNamed(group) ? this.#nameOf(group) : '';
      const declared = entries.map((entry) => entry.headline?.needs?.(scenario, name, statistic) ?? 0);
      return Math.max(0, ...declared) || longestRoundTrip(scenario);
    };
    const startsAtOnce = headline.startsAtOnce?.(scenario) ?? !entries.some(({ startsSlowly }) => startsSlowly);
    this.#rules = {
      window: windowOfScenario(scenario),
      terms: (group) => ({
        unloaded: needs(group, 'p99'),
        unloadedMean: needs(group, 'mean'),
        overdueAfter: headline.isUnread?.(scenario, group) ? TIME_MAX : (scenario.overdueAfter ?? null),
        startup: startsAtOnce ? 0 : STARTUP,
        isAsync: this.detailOf(group) === 'async',
      }),
    };
  }

  copy({ account, memory, unheard, timetableAt }: Kept): Kept {
    return { account: copyAccount(account), memory, unheard, timetableAt };
  }

  step(kept: Kept, event: TapeEvent): Kept {
    const listener = this.listeners.size > 0 ? this.#notify : undefined;
    this.#countUnheard(kept, event.time - 1, listener);
    this.#countTimetable(kept, event.time, listener);
    const work = new AccountDraft(kept.account, this.#rules, event.time, event.node, listener);
    const { world, worldView } = this.#present();
    work.noteIntervention(event);
    const dropped = world.lastDropped?.event === event.event ? world.lastDropped.packet : null;
    kept.memory = this.headline.observe(work, { scenario: this.#scenario, event, worldView, dropped }, kept.memory);
    for (const effect of event.effects) {
      const { kind } = effect;
      if ((kind === 'node' && !effect.up) || kind === 'removed-node') work.failAllOf(effect.node);
      // A restarted node starts its processes only after the requests of that instant.
      if (kind === 'node' && effect.up) this.#countUnheard(kept, event.time, listener);
      if ((kind === 'node' || kind === 'paused') && this.headline.unheard) {
        const others = kept.unheard.filter(({ node }) => node !== effect.node);
        const isFrozen = worldView.isPaused(effect.node);
        const isRunning = worldView.isUp(effect.node) && !isFrozen;
        const own = isRunning ? [] : requestsTo(world, effect.node).map((request) => ({ ...request, isFrozen }));
        kept.unheard = [...others, ...own].sort((a, b) => a.time - b.time);
      }
    }
    return kept;
  }

  /** Counts the requests to nodes that are down or frozen, up to and including a time. */
  #countUnheard(kept: Kept, until: Nanoseconds, listener?: WorkListener): void {
    let passed = 0;
    for (const request of kept.unheard) {
      if (request.time > until) break;
      const work = new AccountDraft(kept.account, this.#rules, request.time, request.node, listener);
      kept.memory = this.headline.unheard!(work, request, kept.memory, this.#scenario);
      passed++;
    }
    if (passed > 0) kept.unheard = kept.unheard.slice(passed);
  }

  #countTimetable(kept: Kept, until: Nanoseconds, listener?: WorkListener): void {
    for (; kept.timetableAt < this.#timetable.length; kept.timetableAt++) {
      const { time, key, does } = this.#timetable[kept.timetableAt]!;
      if (time > until) return;
      new AccountDraft(kept.account, this.#rules, time, null, listener)[does](key);
    }
  }

  #accountAt(shared: Kept, time: Nanoseconds, listener?: WorkListener): Account {
    const kept = this.copy(shared);
    this.#countUnheard(kept, time, listener);
    this.#countTimetable(kept, time, listener);
    return kept.account;
  }

  read(kept: Kept, time: Nanoseconds, { start, listener }: ReadOptions = {}): Reading {
    const before = start && { from: start.from, account: this.#accountAt(start.kept, start.from - 1) };
    const reading = readAccount(this.#accountAt(kept, time, listener), this.#rules, time, before);
    const all = reading.groups.map((group) => {
      const name = this.#nameOf(group.name);
      return { ...group, key: group.name, name, detail: this.detailOf(name) };
    });
    return { ...reading, groups: all.filter(({ detail }) => !detail), details: all.filter(({ detail }) => detail) };
  }

  detailOf(group: string): Detail | null {
    if (!this.#details.has(group)) this.#details.set(group, this.headline.detailOf?.(this.#scenario, group) ?? null);
    return this.#details.get(group)!;
  }

  #nameOf(group: string): string {
    const destinations = destinationsOf(group);
    if (destinations) return unroutedFor(destinations.map((each) => this.#nameOf(each)));
    return isNamed(group) ? (this.headline.groupName?.(this.#scenario, group) ?? group) : group;
  }
}

/**
 * Creates the reducers that count requests or messages for a scenario's protocols. The first is that of the highest
 * protocol layer, whose counts the live metrics show.
 */
export function createAccounts(
  scenario: Scenario,
  entries: readonly ProtocolEntry[],
  present: Present,
): readonly AccountFold[] {
  const top = topLayer(scenario, entries);
  // Where no layer has work to count, the packets of the highest one are counted.
  const protocol = (top ?? entries.at(-1))?.protocol.name ?? '';
  const others = entries.flatMap((entry) =>
    entry !== top && entry.headline ? [{ entry, headline: entry.headline }] : [],
  );
  return [{ entry: top, headline: top?.headline ?? packetHeadline(protocol) }, ...others].map(
    (work) => new AccountFold(work, scenario, entries, present),
  );
}

type Circumstances = {
  /** The readings, one per group of requests or messages, that are summed into the live metrics. */
  readonly counted: readonly GroupReading[];
  /** The readings of the layers without which the top one cannot serve. */
  readonly needed: readonly AccountReading[];
  readonly time: Nanoseconds;
  readonly lastEventAt: Nanoseconds;
  readonly metrics: HeadlineReading['metrics'];
  readonly subject: HeadlineSubject;
};

const namesOf = ({ name }: Group): string[] => (destinationsOf(name) ?? [name]).filter(isNamed);

/**
 * The groups that are shown, each with the readings that it sums from every protocol layer. The unnamed group ('') is
 * among them, because a message that no broker has routed yet may end up in any group, unless its destination is known.
 */
export function namedGroups(readings: readonly Reading[]): ReadonlyMap<string, readonly Group[]> {
  const named = new Map<string, Group[]>();
  const add = (name: string, parts: readonly Group[]) => named.set(name, [...(named.get(name) ?? []), ...parts]);
  for (const { groups } of readings) {
    for (const name of new Set(groups.flatMap(namesOf))) {
      const parts = groups.filter((group) => group.name === '' || namesOf(group).includes(name));
      add(name, parts);
    }
  }
  for (const group of readings[0]!.details.toSorted((a, b) => (a.name < b.name ? -1 : 1))) add(group.name, [group]);
  return named;
}

function outagesOfGroup(group: Group): PartialOutage[] {
  return group.outages.map((outage) => ({ ...outage, layer: group.detail ?? 'totals', groups: namesOf(group) }));
}

/** Derives a run's state and outages from its groups, and from the periods in which a protocol was unavailable. */
function judgeRun([own, ...below]: readonly Reading[], unavailable: readonly RunOutage[]) {
  const counted = [own!, ...below].flatMap(({ groups }) => groups);
  const details = own!.details.filter(({ detail }) => detail !== 'inner');
  const groups = [...counted, ...details];
  const stalls = unavailable.map(({ from, to, cause }): Period => ({ from, to, cause, state: 'stalled' }));
  const hasAgreed = (own!.agreement?.value ?? null) !== null;
  return {
    otherwise: hasAgreed ? 'healthy' : worstOf(groups.map(({ otherwise }) => otherwise)),
    periods: [...stalls, ...groups.flatMap(({ periods }) => periods)],
    outages: mergeOutages([
      ...groups.flatMap(outagesOfGroup),
      ...unavailable.map((outage) => ({ ...outage, layer: 'protocol' })),
    ]),
  };
}

export function withKnownShares(work: MeasuredWork, { lacksOutcomes }: HeadlineSubject): MeasuredWork {
  return lacksOutcomes ? { ...work, reliability: null, onTime: null } : work;
}

const highest = (values: readonly number[]): number | null => (values.length === 0 ? null : Math.max(...values));

function longestDeadline(groups: readonly GroupReading[]): Nanoseconds | null {
  return highest(groups.map(({ tally }) => deadlineOf(tally.history.terms)).filter((deadline) => deadline < TIME_MAX));
}

/**
 * Reports how a run's requests or messages have fared. Throughput and latency come from the top protocol, whose reading
 * is the first; the health state, the groups and the outages also include the others.
 */
export function reportWork(
  readings: readonly Reading[],
  { counted, needed, time, lastEventAt, metrics, subject }: Circumstances,
): WorkReport {
  const own = readings[0]!;
  const lastDoneAt = highest(own.groups.flatMap(({ tally }) => (tally.done > 0 && tally.history.lastDoneAt) || []));
  const endedAt = Math.max(lastEventAt, lastDoneAt ?? 0);
  // Throughput is averaged up to the end of the work, or up to now if requests or messages are still pending.
  const elapsed = readings.some(({ groups }) => groups.some(({ open }) => open.length > 0)) ? time : endedAt;
  const measure: typeof measureWork = (outcomes, period) => withKnownShares(measureWork(outcomes, period), subject);
  const summarise = (groups: readonly GroupReading[], state: WorkState) => {
    const whole = groups.map((group) => group.whole);
    const recent = listRecent(groups);
    return { ...measure(whole, { from: 0, to: elapsed }), state, recent: measure(recent, own.recent) };
  };
  const unavailable = [own, ...needed].flatMap((reading) => reading.unavailable);
  const run = judgeRun(readings, unavailable);
  const { state, since } = stateAt(run.periods, { time, state: run.otherwise, lastDoneAt });
  const groups = [...namedGroups(readings)].map(([name, parts]) => {
    const periods = parts.flatMap((part) => part.periods);
    const otherwise = worstOf(parts.map((part) => part.otherwise));
    const ofGroup = summarise(parts, stateAt(periods, { time, state: otherwise }).state);
    return { periods, summary: { name, ...ofGroup, overdueAfter: longestDeadline(parts) } };
  });
  const summary = summarise(counted, state);
  const lastUnits = measureLastUnits(counted, summary.recent);
  return {
    headline: {
      ...summary,
      lastUnits: lastUnits && withKnownShares(lastUnits, subject),
      time,
      since,
      lastDoneAt,
      lastOfferedAt: highest(counted.map(({ tally }) => tally.history.lastOfferedAt)) ?? 0,
      overdueAfter: longestDeadline(own.groups),
      agreement: own.agreement,
      metrics,
    },
    groups: groups.map((group) => group.summary),
    outages: run.outages,
    periods: [
      ...run.periods.map((period) => ({ ...period, group: null })),
      ...groups.flatMap(({ periods, summary: { name } }) => periods.map((period) => ({ ...period, group: name }))),
    ],
  };
}
