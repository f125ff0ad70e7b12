import { setFlagsFromString } from 'node:v8';
import { kernelOf, type Runnable } from '../../../analysis/runs/run.ts';
import { asGraph } from '../../../io/file.ts';
import { findNode, scenarioOf } from '../../../io/scenarios/graph-scenario.ts';
import type { Graph } from '../../../io/graphs/graph.ts';
import { InputError, shown } from '../../../io/text/input-error.ts';
import { graphProtocolsOf } from '../../../io/scenarios/offers.ts';
import { warningsOf, type Warning } from '../../../io/scenarios/warnings.ts';
import type { WrittenWarning } from '../../../io/scenarios/written-warning.ts';
import { Kernel } from '../../../core/kernel/kernel.ts';
import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import type { Violation } from '../../../core/model/invariant.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { SECOND } from '../../../core/model/time.ts';
import { nodeNamer } from '../../../analysis/steps.ts';
import { likelyCost } from '../../../io/graphs/costs.ts';
import { printRouteSteps } from './routes-steps.ts';
import { checkFormat, type StepsOptions } from '../shared/steps.ts';
import { run } from '../shared/execution.ts';
import { load } from '../../system/input.ts';
import { PathFinder, type RouteLine } from './paths.ts';
import { prepared } from '../shared/prepare.ts';
import { CommandError, table, type Terminal } from '../../system/terminal.ts';
import { checkHeap, warn } from '../shared/warnings.ts';
import type { Catalog } from '../../../protocols/catalog.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import { noEffect } from '../../unused-options.ts';
import type { Context } from '../shared/context.ts';

export type RoutesOptions = StepsOptions & {
  readonly protocol: string;
  readonly from?: string;
  readonly cost?: string;
  readonly costDivide?: string;
  readonly directed?: true;
  readonly undirected?: true;
  readonly set?: readonly string[];
  readonly cut?: readonly string[];
};

/** The cost of running the protocol, and the invariants that it has broken. */
type Totals = { events: number; time: number; messages: number; violations: Violation[] };

/** What the runs of one command share. `cuts` are the ids of links. */
type Job = {
  readonly graph: Graph;
  readonly cuts: readonly string[];
  readonly totals: Totals;
  readonly terminal: Terminal;
};

const toQuiescence = { until: Number.MAX_SAFE_INTEGER, events: Infinity, atQuiescence: true };

/** Loads the family of a routing protocol. @throws CommandError where the protocol finds no routes */
async function routingRegistry(name: string, catalog: Catalog): Promise<Registry> {
  const routingIn = (registry: Registry): string[] => graphProtocolsOf(registry).map((protocol) => protocol.name);
  const registry = await catalog.registry({ families: [], protocols: [name] });
  if (routingIn(registry).includes(name)) return registry;
  const known = new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(routingIn(await catalog.registry()));
  throw new CommandError('--protocol is {name}; {known} is expected', { name: shown(name), known });
}

function divisorOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
  if (value > 0 && Number.isFinite(value)) return value;
  throw new CommandError('--cost-divide is {text}; a number above zero is expected', { text: shown(text) });
}

/** The two nodes of `A,B`: an id may hold a comma itself, so every comma is tried. */
function cutEnds(graph: Graph, text: string): readonly [string, string] {
  let problem: unknown = null;
  for (let comma = text.indexOf(','); comma >= 0; comma = text.indexOf(',', comma + 1)) {
    try {
      return [findNode(graph, text.slice(0, comma).trim()), findNode(graph, text.slice(comma + 1).trim())];
    } catch (error) {
      problem ??= error;
    }
  }
  if (problem instanceof InputError) {
    throw new CommandError('--cut {text}: {problem}', { text: shown(text), problem: problem.message });
  }
  throw new CommandError('--cut is {text}; two nodes with a comma between them are expected', { text: shown(text) });
}

/** Ids of all links that are to be cut. */
function cutLinks(graph: Graph, texts: readonly string[]): string[] {
  const links = texts.flatMap((text) => {
    const [a, b] = cutEnds(graph, text);
    const between = graph.links.filter(
      ({ ends }) => (ends[0] === a && ends[1] === b) || (ends[0] === b && ends[1] === a),
    );
    if (between.length === 0) {
      throw new CommandError('--cut {text}: no link joins these two nodes', { text: shown(text) });
    }
    return between.map((link) => link.id);
  });
  return [...new Set(links)];
}

/** Runs to quiescence, cuts, and runs to quiescence again. */
function converged({ scenario, registry }: Runnable, { cuts, totals, terminal }: Job): Kernel {
  let kernel = kernelOf({ scenario, registry }, []);
  run(kernel, toQuiescence, terminal);
  if (cuts.length > 0) {
    const { world } = kernel;
    const at = { time: Math.max(world.time, world.lastForeground + kernel.settling), done: 0, order: 0 };
    const interventions: AddressedIntervention[] = [
      { id: 'cut', at, do: { kind: 'partition', cuts: cuts.map((link) => ({ link })) } },
    ];
    kernel = new Kernel({ ...kernel.setup, interventions }, world);
    run(kernel, toQuiescence, terminal);
  }
  totals.events += kernel.world.event;
  totals.time = Math.max(totals.time, kernel.world.time);
  totals.messages += kernel.world.sent;
  totals.violations.push(...kernel.world.violations);
  return kernel;
}

/** Sources whose tables are in memory at a time: all of a large network's would fill it. */
const SOURCES_AT_ONCE = 64;

/** The protocol's runs, each with the nodes whose tables it computes. Dijkstra's algorithm runs only at the sources. */
function runsOf(scenario: Scenario, sources: readonly string[]) {
  if (scenario.processes.every((process) => process.protocol !== 'dijkstra')) return [{ scenario, sources }];
  const groups = Array.from({ length: Math.ceil(sources.length / SOURCES_AT_ONCE) }, (_, at) =>
    sources.slice(at * SOURCES_AT_ONCE, (at + 1) * SOURCES_AT_ONCE),
  );
  return groups.map((nodes) => {
    const processes = [{ protocol: 'dijkstra', nodes, config: { source: '', stepped: false } }];
    return { scenario: { ...scenario, processes }, sources: nodes };
  });
}

/** Yields the lines source by source, so that they are never all in memory. */
function* routeLines({ scenario, registry }: Runnable, sources: readonly string[], job: Job): Generator<RouteLine[]> {
  const { graph, terminal } = job;
  const ids = graph.nodes.map((node) => node.id);
  const countsHops = scenario.processes.some(({ protocol, config }) => protocol === 'path-vector' && !config['aigp']);
  let done = 0;
  for (const part of runsOf(scenario, sources)) {
    const { worldView } = converged({ scenario: part.scenario, registry }, job);
    const finder = new PathFinder(ids, worldView, countsHops);
    for (const source of part.sources) {
      // Once the output is closed, the runs continue only for the exit status.
      if (terminal.isClosed?.()) break;
      terminal.progress?.(`routes of ${done++} of ${sources.length} nodes`);
      yield finder.lines(source, worldView.routes(source));
    }
  }
}

async function writeJson(groups: Iterable<RouteLine[]>, warnings: readonly WrittenWarning[], job: Job): Promise<void> {
  const { graph, totals, terminal } = job;
  await terminal.write(`{"nodes":${JSON.stringify(graph.nodes.map((node) => node.id))},\n"routes":[`);
  let separator = '\n';
  for (const lines of groups) {
    if (lines.length === 0) continue;
    await terminal.write(separator + lines.map((line) => JSON.stringify(line)).join(',\n'));
    separator = ',\n';
  }
  await terminal.write(
    `\n],\n"events":${totals.events},"time":${totals.time},"messages":${totals.messages},\n"warnings":${JSON.stringify(warnings)}}\n`,
  );
}

async function writeTables(groups: Iterable<RouteLine[]>, { graph, totals, terminal }: Job): Promise<void> {
  const nameOf = nodeNamer(graph.nodes);
  const between = graph.nodes.some(({ id }) => nameOf(id).includes(' ')) ? ' > ' : ' ';
  for (const lines of groups) {
    if (lines.length === 0) continue;
    const rows = lines.map(({ from, to, cost, next, path }) => [
      nameOf(from),
      nameOf(to),
      cost,
      next.map(nameOf).join(', '),
      path.map(nameOf).join(between),
    ]);
    await terminal.write(`${table(['from', 'to', 'cost', 'next', 'path'], rows)}\n`);
  }
  await terminal.write(`${totals.events} events, ${totals.messages} messages, ${totals.time / SECOND} s\n`);
}

function checkOptions(options: RoutesOptions): void {
  const { protocol, directed, undirected, steps } = options;
  if (directed && undirected) throw new CommandError('--directed and --undirected exclude each other', {});
  if (steps && protocol !== 'dijkstra' && protocol !== 'distance-vector') {
    throw new CommandError('--steps needs --protocol dijkstra or distance-vector', {});
  }
  checkFormat(options);
}

/** The options, with defaults from the file. An exercise uses the file's costs and edge directions. */
function choiceFor(
  { stated = {}, costs, oneWay }: Graph,
  options: RoutesOptions,
): { readonly cost?: string; readonly directed: boolean } {
  const cost = options.cost ?? stated.cost ?? (options.steps && costs.length === 1 ? costs[0] : undefined);
  const followsArrows = options.steps && options.protocol === 'dijkstra' && oneWay > 0;
  return {
    ...(cost !== undefined && { cost }),
    directed: !options.undirected && (options.directed ?? stated.directed ?? followsArrows ?? false),
  };
}

/** Warnings about unused data in the file, with the option that would use it. */
function readingWarnings(graph: Graph, options: RoutesOptions): Warning[] {
  const { links, costs, oneWay: count } = graph;
  const { cost, directed } = choiceFor(graph, options);
  const warnings: Warning[] = [...graph.notes];
  const varied = costs.filter((name) =>
    links.some((link) => [link, link.back].some((way) => way && Number(way.attributes.get(name)) !== 1)),
  );
  if (cost === undefined && varied.length > 0) {
    const likely = likelyCost(varied) ?? varied[0]!;
    const option = /^[\p{L}\p{N}_.:-]+$/u.test(likely) ? likely : shown(likely);
    warnings.push({
      key: 'warning.cost-unused',
      args: { names: varied.slice(0, 5).map((name) => shown(name)), option },
    });
  }
  const single = links.filter(({ from }) => from !== undefined).length;
  const isPaired = links.some(({ back }) => back);
  if (options.directed && single === 0 && !isPaired) warnings.push({ key: 'warning.no-directions', args: {} });
  if (options.undirected || single === 0) return warnings;
  if (directed) {
    if (!options.directed) warnings.push({ key: 'warning.read-directed', args: { count: single } });
  } else if (count > 0) {
    warnings.push({ key: count === 1 ? 'warning.one-way-edge' : 'warning.one-way-edges', args: { count } });
  } else if (isPaired || graph.stated?.cost !== undefined || graph.stated?.directed === false) {
    warnings.push({ key: 'warning.both-ways', args: { count: single } });
  }
  return warnings;
}

/**
 * How far the heap may grow beyond its live size before it is collected (percent). V8 itself lets a busy one grow to
 * four times as much.
 */
const GARBAGE = 40;

/** Runs a routing protocol on a graph and prints every route. @returns 1 when an invariant was violated */
export async function routes({ terminal, catalog }: Context, file: string, options: RoutesOptions): Promise<number> {
  const { protocol } = options;
  checkOptions(options);
  const registry = await routingRegistry(protocol, catalog);
  if (protocol === 'link-state') setFlagsFromString(`--heap-growing-percent=${GARBAGE}`);
  const costDivide = divisorOf(options.costDivide);
  const { graph, whole } = await load(file, catalog, (opened) => {
    const read = asGraph(opened);
    const choice = { protocol, ...choiceFor(read, options), ...(costDivide !== undefined && { costDivide }) };
    return { graph: read, whole: scenarioOf(read, choice, registry) };
  });
  if (costDivide !== undefined && choiceFor(graph, options).cost === undefined) {
    terminal.fail(`netsplit: ${noEffect('--cost-divide', 'without --cost')}`);
  }
  const { scenario } = prepared({ scenario: whole, registry }, options);
  const source = options.from === undefined ? undefined : findSource(graph, options.from);
  const sources = source === undefined ? graph.nodes.map((node) => node.id) : [source];
  const cuts = cutLinks(graph, options.cut ?? []);
  checkHeap(scenario, registry, toQuiescence.until);
  const ofReading = readingWarnings(graph, options);
  if (options.steps) return printRouteSteps({ graph, scenario, cuts, source }, ofReading, options, terminal, catalog);
  const processes = runsOf(scenario, sources).flatMap((part) => part.scenario.processes);
  const links = scenario.topology.links.filter(({ id }) => !cuts.includes(id));
  const afterCuts = { ...scenario, processes, topology: { ...scenario.topology, links } };
  const warnings = warn([...ofReading, ...warningsOf(afterCuts, registry)], terminal);
  const totals: Totals = { events: 0, time: 0, messages: 0, violations: [] };
  const job = { graph, cuts, totals, terminal };
  const groups = routeLines({ scenario, registry }, sources, job);
  await (options.json ? writeJson(groups, warnings, job) : writeTables(groups, job));
  const [first] = totals.violations;
  if (first) terminal.fail(`netsplit: the invariant ${first.invariant} was violated at event ${first.event}`);
  return first ? 1 : 0;
}

function findSource(graph: Graph, name: string): string {
  try {
    return findNode(graph, name);
  } catch (error) {
    throw error instanceof InputError ? new CommandError('--from: {problem}', { problem: error.message }) : error;
  }
}
