/** How soon a hunt finds bugs, with aimed faults and with faults at random times only, as earlier releases hunted. */
import { huntSeed, type Hunt } from '../../analysis/hunt/hunt.ts';
import { protocolsOf } from '../../core/kernel/protocols.ts';
import { EFFORT_USUAL, usualFaults } from '../../core/model/fault.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { prepareScenario } from '../../library/scenario.ts';
import type { Runnable } from '../../library/types.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { classicAlgorithms, NODES_NEEDED, TUNED_ON } from './classic/bugs.ts';
import { table, type Cell } from './support/table.ts';

const SEEDS = Number(process.env['NETSPLIT_HUNT_SEEDS'] ?? 200);
const HEADS = ['seed', 'events', 'seed, random times only', 'events'];

function huntIn(scenario: Scenario, protocols: Registry, effort: number): Hunt {
  const faults = usualFaults(protocolsOf(scenario, protocols).map(({ presenter }) => presenter));
  return { scenario, registry: protocols, faults, effort };
}

/** The first seed that fails, and the events until then. */
function firstFailure(hunt: Hunt): readonly Cell[] {
  let events = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { outcome } = huntSeed(hunt, seed);
    events += outcome.events;
    if (outcome.result === 'violation') return [seed, events];
  }
  return [`none of ${SEEDS}`, events];
}

const compare = (scenario: Scenario, protocols: Registry): readonly Cell[] =>
  [EFFORT_USUAL, 0].flatMap((effort) => firstFailure(huntIn(scenario, protocols, effort)));

export async function benchClassicBugs(): Promise<string> {
  const rows: (readonly Cell[])[] = [];
  for (const algorithm of classicAlgorithms) {
    for (const bug of Object.keys(algorithm.bugs!)) {
      const nodes = NODES_NEEDED[bug];
      const { scenario, registry: protocols } = await prepareScenario(algorithm as Runnable<unknown>, {
        bugs: [bug],
        ...(nodes && { nodes }),
      });
      rows.push([algorithm.name, bug, TUNED_ON.has(bug) ? 'yes' : 'no', ...compare(scenario, protocols)]);
    }
  }
  return table(['algorithm', 'bug', 'tuned on', ...HEADS], rows);
}

export async function benchCorrectAlgorithms(): Promise<string> {
  const rows: (readonly Cell[])[] = [];
  for (const algorithm of classicAlgorithms) {
    const { scenario, registry: protocols } = await prepareScenario(algorithm as Runnable<unknown>, {});
    const hunt = huntIn(scenario, protocols, EFFORT_USUAL);
    const results = Array.from({ length: SEEDS }, (_seed, at) => huntSeed(hunt, at + 1).outcome.result);
    const count = (wanted: string): number => results.filter((result) => result === wanted).length;
    rows.push([algorithm.name, SEEDS, ...['fine', 'violation', 'unknown', 'halted'].map(count)]);
  }
  return table(['algorithm', 'seeds', 'fine', 'accused', 'unknown', 'halted'], rows);
}

/** Each switch is hunted in its protocol's scenario of chaos, or else in its first one. */
export function benchBugSwitches(): string {
  const rows = registry.flatMap(({ protocol: { name }, bugs }) => {
    const running = builtinScenarios.filter(({ processes }) => processes.some(({ protocol }) => protocol === name));
    const scenario = running.find(({ id }) => id.endsWith('-chaos')) ?? running[0];
    if (!scenario) return [];
    return bugs.map((bug) => [scenario.id, bug.name, ...compare({ ...scenario, bugs: [bug.name] }, registry)]);
  });
  return table(['scenario', 'bug', ...HEADS], rows);
}
