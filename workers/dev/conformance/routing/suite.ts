/** OSPF, RIP and BGP against FRR. */
import { Kernel } from '../../../core/kernel/kernel.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { SECOND } from '../../../core/model/time.ts';
import { defaultDirection } from '../../../core/model/topology.ts';
import { tableForEach } from '../../../core/util/table.ts';
import { warningsOf } from '../../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../../io/scenarios/written-warning.ts';
import { registry } from '../../../protocols/registry.ts';
import { plainNode, routingScenario } from '../../../protocols/routing/scenarios/build.ts';
import { at, continueRun, violations, type Run } from '../../testing/run.ts';
import { link } from '../../../protocols/shared/scenarios/topology.ts';
import { setupOf } from '../../testing/small.ts';
import type { Simulated, Suite } from '../suite.ts';
import { generate, range, routeText, type Case, type Result, type Tables } from './cases.ts';
import { RIP_INFINITY_BETWEEN_ROUTERS } from './daemons.ts';
import { installFrr, runOnFrr } from './frr.ts';

/** Enough for every protocol to converge with its default timers. */
const PHASE = 400 * SECOND;

function processOf({ protocol, routers, links, areas, providers, splitHorizon }: Case): Scenario['processes'][number] {
  if (protocol === 'rip') {
    const config = { splitHorizon, equalPaths: true, infinity: RIP_INFINITY_BETWEEN_ROUTERS };
    return { protocol: 'distance-vector', nodes: 'all', config };
  }
  if (protocol === 'bgp') {
    const config = { providers: providers.map((pair) => pair.join('>')), equalPaths: true };
    return { protocol: 'path-vector', nodes: 'all', config };
  }
  const segments = links.some(([, b]) => b === routers) ? [String(routers)] : [];
  // Networks with an odd number of links have the default exchange of databases.
  const exchange = links.length % 2 === 0 && { databaseExchange: 'full' };
  const config = { areas: areas.map((nodes) => nodes.join(' ')), segments, ...exchange };
  return { protocol: 'link-state', nodes: 'all', config };
}

function scenarioOf(given: Case): Scenario {
  const links = given.links.map(([a, b, costFromA, costFromB]) => ({
    ...link(String(a), String(b)),
    directions: [
      { ...defaultDirection, cost: costFromA },
      { ...defaultDirection, cost: costFromB },
    ] as const,
  }));
  const text = { title: '', watch: '', try: '' };
  return routingScenario({
    id: 'routing-conformance',
    text: { en: text, zh: text },
    nodes: [...new Set([...range(given.routers).map(String), ...links.flatMap(({ ends }) => ends)])].map(plainNode),
    links,
    processes: [processOf(given)],
    interventions: given.cuts.map((cut, order) => at(PHASE, { kind: 'cut', link: links[cut]!.id }, order)),
  });
}

function tablesOf({ routers }: Case, { kernel }: Run): Tables {
  const tables: Record<string, string> = {};
  for (const from of range(routers)) {
    tableForEach(kernel.worldView.routes(String(from)), ({ cost, next }, to) => {
      tables[`${from}>${to}`] = routeText(
        cost,
        next.map(({ node }) => Number(node)),
      );
    });
  }
  return tables;
}

function simulate(given: Case): Simulated<Result> {
  const scenario = scenarioOf(given);
  const kernel = new Kernel({ ...setupOf(scenario, registry), folds: 'invariants' });
  const before = tablesOf(given, continueRun(kernel, PHASE - 1));
  const after = continueRun(kernel, 2 * PHASE);
  return {
    result: { before, after: tablesOf(given, after), violations: violations(after) },
    warnings: warningsOf(scenario, registry).map((warning) => writtenWarning(warning).code),
  };
}

function differences(_given: Case, real: Result, simulated: Result): string[] {
  const routes = (['before', 'after'] as const).flatMap((phase) =>
    Object.keys({ ...real[phase], ...simulated[phase] }).flatMap((pair) => {
      const [expected = 'no route', found = 'no route'] = [real[phase][pair], simulated[phase][pair]];
      return expected === found ? [] : [`${pair} ${phase} the cuts: FRR has ${expected}, Netsplit ${found}`];
    }),
  );
  return [...routes, ...(simulated.violations ?? []).map((violation) => `Netsplit reports ${violation}`)];
}

export const routingSuite: Suite<Case, Result> = {
  name: 'routing',
  compares:
    'OSPF (areas, a shared segment, both values of `databaseExchange`; `abr-type standard`), RIP and BGP (with and without providers) on 4 to 6 routers: ' +
    'the cost and all next hops of every route, exactly, once converged before and after up to three cuts. ' +
    'AIGP is not compared. A router’s address costs 1 more in FRR, so Netsplit’s RIP runs with `infinity` 15.',
  departures: {},
  parallel: 16,
  prepare: installFrr,
  generate,
  runReal: runOnFrr,
  simulate,
  differences,
};
