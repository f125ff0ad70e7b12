/**
 * Supports several clusters of one protocol in a run (`ProcessSpec.cluster`). Invariants, metrics and charts are
 * written for a single cluster, so each cluster gets its own copies, which see only its events and processes.
 */
import type { MetricName } from '../model/presentation/texts.ts';
import { isNote } from '../model/note.ts';
import type { TapeEvent } from '../model/event.ts';
import type { Headline } from '../model/headline.ts';
import type { Invariant, Metric, WorldView } from '../model/invariant.ts';
import type { ChartFold } from '../model/presentation/chart.ts';
import type { ProtocolEntry } from '../model/protocol.ts';
import type { RunEnd } from '../model/result.ts';
import type { ProcessSpec, Scenario } from '../model/scenario.ts';
import type { NodeId } from '../model/topology.ts';
import type { Json } from '../util/json.ts';
import { memberChangesIn } from '../model/members.ts';
import { getOrInsert } from '../util/map.ts';

/** A protocol's registry entry. If the protocol runs as several clusters, `nodes` lists the nodes of one cluster. */
export type ClusterEntry = ProtocolEntry & { readonly nodes?: ReadonlySet<NodeId> };

function withCopies(spec: ProcessSpec, interventions: Scenario['interventions']): ProcessSpec {
  if (spec.nodes === 'all') return spec;
  const changes = interventions.flatMap((each) => memberChangesIn(each.do));
  const nodes = changes.reduce(
    (all, { member, copy }) => (copy && all.includes(member) ? [...all, copy.id] : all),
    spec.nodes,
  );
  return { ...spec, nodes };
}

class Cluster {
  readonly name: string;
  readonly nodes: ReadonlySet<NodeId>;
  /** A copy of the scenario that contains only this cluster of the protocol. */
  readonly scenario: Scenario;
  readonly #others: readonly ProcessSpec[];
  readonly #steps = new Map<ChartFold['step'], ChartFold['step']>();
  readonly #views = new WeakMap<WorldView, WorldView>();

  constructor(scenario: Scenario, name: string, interventions: Scenario['interventions']) {
    const processes = scenario.processes.map((spec) => withCopies(spec, interventions));
    const isOther = ({ cluster }: ProcessSpec): boolean => cluster !== undefined && cluster !== name;
    const own = processes.filter(({ cluster }) => cluster === name);
    this.name = name;
    this.nodes = new Set(
      own.flatMap(({ nodes }) => (nodes === 'all' ? scenario.topology.nodes.map(({ id }) => id) : nodes)),
    );
    this.#others = processes.filter(isOther);
    this.scenario = { ...scenario, processes: scenario.processes.filter((spec) => !isOther(spec)) };
  }

  /** Whether a process belongs to this cluster. One node may be a client of several clusters. */
  #has(node: NodeId, process: string | null): boolean {
    return (
      this.nodes.has(node) && !this.#others.some(({ protocol, nodes }) => protocol === process && nodes.includes(node))
    );
  }

  concerns({ node, process, input }: TapeEvent): boolean {
    return node === null || input.kind === 'intervention' || this.#has(node, process);
  }

  /** The world with only this cluster's processes. Every event needs it, so it is made once, and reads `whole` anew. */
  view(whole: WorldView): WorldView {
    return getOrInsert(this.#views, whole, () => this.#makeView(whole));
  }

  #makeView(whole: WorldView): WorldView {
    const has = (node: NodeId, process: string): boolean => this.#has(node, process);
    const { nodes } = this;
    return {
      get time() {
        return whole.time;
      },
      get event() {
        return whole.event;
      },
      get lastDropped() {
        return whole.lastDropped;
      },
      get nodes() {
        return whole.nodes;
      },
      get links() {
        return whole.links;
      },
      get traffic() {
        return whole.traffic;
      },
      isUp: (node) => whole.isUp(node),
      isPaused: (node) => whole.isPaused(node),
      ownTime: (node, time) => whole.ownTime(node, time),
      isLinkUsable: (link, from) => whole.isLinkUsable(link, from),
      state: (node, process) => (has(node, process) ? whole.state(node, process) : undefined),
      disk: (node, process) => (has(node, process) ? whole.disk(node, process) : undefined),
      config: (node, process) => (has(node, process) ? whole.config(node, process) : undefined),
      messages: (process) => whole.messages(process, nodes),
      routes: (node) => whole.routes(node),
    };
  }

  /**
   * Wraps a reducer's `step` so that it sees only this cluster. The wrapper is cached: `Folds` computes
   * identical reducers only once, and recognises them by their having the same `step` function.
   */
  #stepOf<Step extends ChartFold['step']>(fold: { readonly step: Step }): Step {
    const wrapper: ChartFold['step'] = (value, event, worldView, report) =>
      this.concerns(event) ? fold.step(value, event, this.view(worldView), report) : value;
    return getOrInsert(this.#steps, fold.step, () => wrapper) as Step;
  }

  metric(metric: Metric): Metric {
    return {
      ...metric,
      name: `${this.name}.${metric.name}` as MetricName,
      step: this.#stepOf(metric),
      read: (value, worldView, work) => metric.read(value, this.view(worldView), work),
    };
  }

  chart(fold: ChartFold): ChartFold {
    const read: ChartFold['read'] = (value, time, worldView, ...rest) => {
      const reading = fold.read(value, time, this.view(worldView), ...rest);
      const charts = (reading.charts ?? []).map((chart) => ({
        ...chart,
        id: `${this.name}.${chart.id}`,
        title: { key: chart.title.key, args: { ...chart.title.args, cluster: this.name } },
      }));
      const tracks = (reading.tracks ?? []).map((track) => ({ ...track, cluster: this.name }));
      return { ...reading, charts, tracks };
    };
    return { ...fold, step: this.#stepOf(fold), read };
  }

  end({ worldView, running, agreement, metric, violations }: RunEnd): RunEnd {
    const own = running.filter(({ node }) => this.nodes.has(node));
    return {
      worldView: this.view(worldView),
      running: own,
      agreement,
      violations,
      metric: (name) => metric(`${this.name}.${name}`),
    };
  }

  headline(headline: Headline): Headline {
    const { concerns, needs, startsAtOnce, isUnread, isNeededAbove, groupName } = headline;
    const { scenario } = this;
    return {
      ...headline,
      ...(concerns && { concerns: () => concerns(scenario) }),
      ...(needs && { needs: (_whole, group, statistic) => needs(scenario, group, statistic) }),
      ...(startsAtOnce && { startsAtOnce: () => startsAtOnce(scenario) }),
      ...(isUnread && { isUnread: (_whole, group) => isUnread(scenario, group) }),
      ...(isNeededAbove && { isNeededAbove: () => isNeededAbove(scenario) }),
      ...(groupName && { groupName: (_whole, group) => groupName(scenario, group) }),
      observe: (work, observed, memory) =>
        this.concerns(observed.event)
          ? headline.observe(work, { ...observed, worldView: this.view(observed.worldView) }, memory)
          : memory,
    };
  }
}

type Check = readonly [Invariant, Cluster];

/**
 * Merges the per-cluster copies of an invariant into a single invariant, whose state is an array with one element per
 * cluster.
 */
function joinChecks(checks: readonly Check[]): Invariant<readonly Json[]> {
  const { name, source, sense, deadline } = checks[0]![0];
  const isAskedFor = ({ on }: Invariant, { input, effects }: TapeEvent): boolean =>
    on.includes(input.kind === 'exit' || input.kind === 'supervise' ? 'intervention' : input.kind) ||
    effects.some((effect) => on.some((trigger) => trigger === (isNote(effect) ? effect.key : effect.kind)));
  return {
    name,
    source,
    ...(sense && { sense }),
    ...(deadline !== undefined && { deadline }),
    on: [...new Set(checks.flatMap(([{ on }]) => on))],
    initial: checks.map(([{ initial }]) => initial),
    step: (values, event, worldView, broken) =>
      checks.map(([check, cluster], at) =>
        cluster.concerns(event) && isAskedFor(check, event)
          ? check.step(values[at]!, event, cluster.view(worldView), broken)
          : values[at]!,
      ),
    settled: (worldView, values) =>
      checks.map(([check, cluster], at) => check.settled?.(cluster.view(worldView), values?.[at])).find(Boolean) ??
      null,
    isOff: (worldView) => checks.every(([check, cluster]) => check.isOff?.(cluster.view(worldView))),
    isUntried: (values) => checks.every(([check], at) => check.isUntried?.(values[at]!)),
    unknown: (values) => checks.some(([check], at) => check.unknown?.(values[at]!)),
  };
}

/**
 * Expands the registry entries so that a protocol with several clusters has one entry per cluster. A cluster's metrics
 * are named `CLUSTER.METRIC`.
 */
export function splitIntoClusters(
  scenario: Scenario,
  entries: readonly ProtocolEntry[],
  interventions = scenario.interventions,
): readonly ClusterEntry[] {
  const names = new Set(scenario.processes.flatMap(({ cluster }) => cluster ?? []));
  const clusters = [...names].map((name) => new Cluster(scenario, name, interventions));
  const clustersOf = ({ protocol }: ProtocolEntry): readonly Cluster[] =>
    clusters.filter(({ name }) =>
      scenario.processes.some((spec) => spec.protocol === protocol.name && spec.cluster === name),
    );
  const checks = entries.flatMap((entry) =>
    clustersOf(entry).flatMap((cluster) => entry.invariants.map((check): Check => [check, cluster])),
  );
  const joinedAt = (check: Invariant, cluster: Cluster): readonly Invariant[] => {
    const all = checks.filter(([{ name }]) => name === check.name);
    return all[0]![0] === check && all[0]![1] === cluster ? [joinChecks(all)] : [];
  };
  const within = (entry: ProtocolEntry, cluster: Cluster): ClusterEntry => ({
    ...entry,
    nodes: cluster.nodes,
    invariants: entry.invariants.flatMap((check) => joinedAt(check, cluster)),
    metrics: entry.metrics.map((metric) => cluster.metric(metric)),
    unlistedMetrics: (entry.unlistedMetrics ?? []).map((name) => `${cluster.name}.${name}`),
    charts: (entry.charts ?? []).map((chart) => cluster.chart(chart)),
    ...(entry.conditions && {
      conditions: { ...entry.conditions, find: (worldView) => entry.conditions!.find(cluster.view(worldView)) },
    }),
    ...(entry.headline && { headline: cluster.headline(entry.headline) }),
    ...(entry.result && { result: (changed, without) => entry.result!(cluster.end(changed), cluster.end(without)) }),
    warnings: () => entry.warnings?.(cluster.scenario) ?? [],
  });
  return entries.flatMap((entry) =>
    clustersOf(entry).length === 0 ? entry : clustersOf(entry).map((cluster) => within(entry, cluster)),
  );
}
