/** An own algorithm with a small state: in the sandbox, beside the same source as a module. */
import { trust } from '../../cli/system/algorithm.ts';
import { Kernel } from '../../core/kernel/kernel.ts';
import { registryWith } from '../../io/code/sources.ts';
import { expandShort } from '../../io/scenarios/short/expand.ts';
import { catalog } from '../../protocols/registry.ts';
import { goal, table } from './support/table.ts';

const EVENTS = 100_000;
const SHARE_MIN = 0.1;

const tokens = `import { defineProtocol } from 'netsplit';
const next = ({ id, peers }) => peers[(peers.indexOf(id) + 1) % peers.length];
export default defineProtocol({
  name: 'tokens',
  start(self) {
    self.send(next(self), { kind: 'Token' });
    return { count: 0 };
  },
  receive(self, { count }, from, token) {
    self.send(next(self), token);
    return { count: count + 1 };
  },
  invariants: { counted: (states) => Object.values(states).every(({ count }) => count >= 0) },
});`;

/** Events a second of CPU time, with checks and metrics. */
async function rateOf(code: string): Promise<number> {
  const registry = await registryWith(code, catalog);
  const { scenario } = expandShort({ code }, registry);
  const kernel = new Kernel({ scenario, seed: 1, registry, interventions: [], folds: 'metrics' });
  const start = process.cpuUsage();
  while (kernel.world.event < EVENTS && kernel.step());
  const { user, system } = process.cpuUsage(start);
  return (kernel.world.event * 1e6) / (user + system);
}

export async function benchSandbox(): Promise<string> {
  const asModule = `${tokens}\n`;
  trust('tokens.js', asModule);
  const [module, sandbox] = [await rateOf(asModule), await rateOf(tokens)];
  const share = sandbox / module;
  return table(
    ['module, events a second', 'sandbox', 'ratio', 'goal'],
    [[module, sandbox, share, goal(`≥ ${SHARE_MIN}`, share >= SHARE_MIN)]],
  );
}
