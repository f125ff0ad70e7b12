/** Loads what the search for key steps needs besides the runs. */
import type { Scenario } from '../../core/model/scenario.ts';
import type { Tape } from '../../core/tape/tape.ts';
import type { Catalog } from '../../protocols/catalog.ts';
import type { StepsRequest } from './key-steps.ts';

/** The steps of a built-in scenario are written for its own settings, whatever it was opened with. */
export async function loadStepsRequest(
  opened: Scenario,
  tapes: readonly Tape[],
  catalog: Catalog,
): Promise<StepsRequest> {
  const hasOwnSteps = opened.suggestion?.steps ?? opened.suggestion?.stepsBefore;
  const original = (!hasOwnSteps && (await catalog.scenario(opened.id))) || opened;
  const protocols = tapes.flatMap(({ setup }) => setup.scenario.processes.map(({ protocol }) => protocol));
  return { tapes, original, wording: await catalog.keySteps({ families: [original.family], protocols }) };
}
