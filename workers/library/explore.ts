import { explorable } from '../analysis/explorable.ts';
import { Explorer } from '../analysis/explore/explore.ts';
import { explorationWarnings } from '../analysis/verdicts.ts';
import { prepareScenario } from './scenario.ts';
import type { ExploreOptions, ExploreResult, Runnable } from './types.ts';

export async function explore<State>(
  protocol: Runnable<State>,
  { losses, duplicates, crashes, states = 1_000_000, depth = Infinity, ...options }: ExploreOptions,
): Promise<ExploreResult> {
  const { scenario, registry, warnings } = await prepareScenario(protocol, options);
  const { allows } = scenario;
  const allowance = {
    losses: losses ?? allows?.losses ?? 0,
    duplicates: duplicates ?? allows?.duplicates ?? 0,
    crashes: crashes ?? allows?.crashes ?? 0,
  };
  const found = new Explorer(explorable(scenario, registry), registry, allowance).explore({ states, depth });
  return { scenario: scenario.id, ...found, warnings: [...warnings, ...explorationWarnings(found, scenario)] };
}
