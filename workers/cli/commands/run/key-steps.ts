/** The key steps of a scenario's suggestion, in English. */
import { findKeySteps } from '../../../analysis/key-steps/key-steps.ts';
import { stepText, type Texts } from '../../../analysis/key-steps/plain-text.ts';
import { loadStepsRequest } from '../../../analysis/key-steps/request.ts';
import { startSuggested } from '../../../analysis/key-steps/suggested.ts';
import type { Runnable } from '../../../analysis/runs/run.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Pausable } from '../../../core/tape/tape.ts';
import type { Catalog } from '../../../protocols/catalog.ts';

const captions = import.meta.glob<Texts>('../../../protocols/**/text.en.ts', { eager: true, import: 'texts' });

export function finish<Result>(work: Pausable<Result>): Result {
  let step = work.next();
  while (!step.done) step = work.next();
  return step.value;
}

/** @param written the scenario before `--set` and `--seed` */
export async function listKeySteps(run: Runnable, written: Scenario, catalog: Catalog) {
  const tapes = finish(startSuggested(run, run.scenario.suggestion ?? {}));
  const [action] = tapes.flatMap(({ setup }) =>
    setup.interventions.filter((each) => !setup.scenario.interventions.includes(each)),
  );
  const request = await loadStepsRequest(written, tapes, catalog);
  const { steps, missing } = finish(findKeySteps({ ...request, actedAt: action?.at.time }));
  const texts: Texts = Object.assign({}, ...Object.values(captions), ...run.registry.map((entry) => entry.texts?.en));
  const keySteps = steps.map((step) => {
    const { topology } = tapes.at(step.run === 'B' ? -1 : 0)!.setup.scenario;
    const reason = step.reason && 'en' in step.reason ? step.reason.en : undefined;
    return { time: step.last.time, text: stepText(step, topology, texts, 'en'), reason };
  });
  return { keySteps, missing };
}
