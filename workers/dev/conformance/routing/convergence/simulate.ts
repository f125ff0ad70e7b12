/** A case as a scenario file, with every setting at its default. */
import { linksOfFlow } from '../../../../core/kernel/network.ts';
import { seedKey } from '../../../../core/kernel/draws.ts';
import { MILLISECOND, SECOND } from '../../../../core/model/time.ts';
import type { JsonObject } from '../../../../core/util/json.ts';
import { expandShort } from '../../../../io/scenarios/short/expand.ts';
import { warningsOf } from '../../../../io/scenarios/warnings.ts';
import { writtenWarning } from '../../../../io/scenarios/written-warning.ts';
import { registry } from '../../../../protocols/registry.ts';
import { bareKernel } from '../../run.ts';
import type { Simulated } from '../../suite.ts';
import { range } from '../cases.ts';
import { BLIP_MS, PERIOD, WARM_UP, WATCHED, type Case, type Outcome, type Result } from './cases.ts';

const SEEDS = 31;
const protocols = { ospf: 'link-state', rip: 'distance-vector', bgp: 'path-vector' } as const;
const name = (router: number): string => `r${router}`;

function eventsOf({ network, fault, link }: Case, struckMs: number): JsonObject[] {
  const at = `${struckMs}ms`;
  const endsOf = (each: number): string[] => network.links[each]!.slice(0, 2).map(name);
  if (fault === 'crash') return [{ at, crash: name(2), disk: 'synced' }];
  if (fault === 'stop') return [{ at, stop: name(2) }];
  const blip = [
    { at, 'set-link': endsOf(0), loss: 1 },
    { at: `${struckMs + BLIP_MS}ms`, 'set-link': endsOf(0), loss: 0 },
  ];
  return [{ at, cut: endsOf(link) }, ...(fault === 'blip' ? blip : [])];
}

function scenarioOf(given: Case, seed: number, struckMs: number) {
  const { network, isDetected, hasOtherTimers } = given;
  const nodes = range(network.routers).map(name);
  const protocol = protocols[network.protocol];
  const run = hasOtherTimers
    ? [
        { [protocol]: { on: nodes.toSpliced(2, 1) } },
        { [protocol]: { on: name(2), helloInterval: '5s', deadInterval: '20s' } },
      ]
    : [{ [protocol]: {} }];
  const pairs = network.links.map(([a, b]) => [name(a), name(b)]);
  const links = { shape: 'none', pairs, ...(!isDetected && { detection: null }) };
  return expandShort({ nodes, links, run, events: eventsOf(given, struckMs), seed, until: '1000s' }, registry).scenario;
}

/** Follows the forwarding tables after each event, which costs less than probes would. */
function runSeed(given: Case, seed: number): Outcome {
  const struckMs = Math.floor(1000 * (WARM_UP[given.network.protocol] + (PERIOD * (seed + 0.5)) / SEEDS));
  const kernel = bareKernel(scenarioOf(given, seed, struckMs));
  const { world } = kernel;
  const way = (source: number, destination: number) => linksOfFlow(world, seedKey(seed), { source, destination });
  const countHops = (): number => (way(0, 1) && way(1, 0)?.length) ?? 0;
  while (kernel.step(struckMs * MILLISECOND - 1));
  const hopsBefore = countHops();
  const end = struckMs * MILLISECOND + WATCHED * SECOND;
  let lost = 0;
  while (kernel.step(end)) if (countHops() === 0) lost += Math.min(end, kernel.nextTime ?? end) - world.time;
  return { lostMs: Math.round(lost / MILLISECOND), hopsBefore, hopsAfter: countHops() };
}

export function simulate(given: Case): Simulated<Result> {
  return {
    result: range(SEEDS).map((seed) => runSeed(given, seed)),
    warnings: warningsOf(scenarioOf(given, 1, 1000), registry).map((warning) => writtenWarning(warning).code),
  };
}
