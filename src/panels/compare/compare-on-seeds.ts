/** Runs two branches again with other seeds, each in a worker of its own. */
import { comparisonMethod, SEEDS_COMPARED, type RunPair } from '../../../workers/analysis/sweep/report/comparison.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { BranchId, Problem } from '../../../workers/service/contract.ts';
import { scenarioOfBranch } from '../../run/state/branch-scenario.ts';
import type { Session } from '../../run/state/types.ts';
import { createSearch } from '../../run/worker/search.ts';

export type SeedsCompared = { readonly pairs: readonly RunPair[]; readonly problem: Problem | null };

/** With another seed, the id of a packet means another packet or none. */
const namesPacket = ({ interventions }: Scenario): boolean => interventions.some((each) => 'packet' in each.do);

/** @returns a function that ends the workers */
export function compareOnSeeds(
  session: Session,
  branches: readonly [BranchId, BranchId],
  show: (compared: SeedsCompared) => void,
): () => void {
  const scenarios = branches.map((branch) => scenarioOfBranch(session.store.getState(), branch));
  const refuse = (problem: Problem): void => show({ pairs: [], problem });
  if (scenarios.some(namesPacket)) {
    refuse({ key: 'seeds.packet', args: {} });
    return () => {};
  }
  const method = comparisonMethod(scenarios[0]!, scenarios[1]!);
  const onEnd = (problem: Problem | null) => problem && refuse(problem);
  const { stop, run } = createSearch('seeds.failed', onEnd, scenarios.length);
  void run(async ({ pool, take }) => {
    const pairs: RunPair[] = [];
    for (let seed = 1; seed <= SEEDS_COMPARED; seed++) {
      const [a, b] = await pool.map(scenarios, async (simulator, scenario) =>
        simulator.sweepRun({ scenario, seed }, method),
      );
      pairs.push([take(a!), take(b!)]);
      show({ pairs: [...pairs], problem: null });
    }
  });
  return stop;
}
