/** How fast the states of a small system are visited, and what each takes of memory. */
import { Explorer } from '../../analysis/explore/explore.ts';
import { applySettings } from '../../io/scenarios/settings.ts';
import { count as commitCount } from '../../protocols/commit/scenarios/count.ts';
import { count as paxosCount } from '../../protocols/paxos/scenarios/count.ts';
import { registry } from '../../protocols/registry.ts';
import { race } from './support/measure.ts';
import { heapUsed } from './support/million.ts';
import { goal, table } from './support/table.ts';

const ROUNDS = 9;
const RATE_MIN = 100_000;

const systems = [
  { name: 'Paxos, 3 servers, 2 clients', scenario: paxosCount, goal: RATE_MIN },
  {
    name: 'two-phase commit, 7 managers',
    scenario: applySettings(commitCount, { set: { managers: 7 } }, registry),
    goal: null,
  },
];

const all = { states: Infinity, depth: Infinity };

/** What an explorer holds when it has visited everything. */
function footprint(begin: () => Explorer): { readonly states: number; readonly bytes: number } {
  const used = (): number => heapUsed() + process.memoryUsage().arrayBuffers;
  const explorer = begin();
  const before = used();
  explorer.explore(all);
  const bytes = used() - before;
  // Asked once more, so that it was not collected before it was measured.
  return { states: explorer.explore(all).states, bytes };
}

/** The table: a row a system. */
export function benchExplore(): string {
  const rows = systems.map(({ name, scenario, goal: least }) => {
    const allowance = { losses: 0, duplicates: scenario.allows?.duplicates ?? 0, crashes: 0 };
    const { states, bytes } = footprint(() => new Explorer(scenario, registry, allowance));
    const [timing] = race(
      [{ name, units: states, run: () => void new Explorer(scenario, registry, allowance).explore(all) }],
      ROUNDS,
    );
    const rate = 1e9 / timing!.unit;
    return [
      name,
      states,
      Math.round(rate),
      Math.round(bytes / states),
      least === null ? '' : goal(`at least ${least}`, rate >= least),
    ];
  });
  return table(['system', 'states', 'states a second', 'bytes a state', 'goal'], rows);
}
