/** Key steps in English. */
import { findKeySteps } from '../../../analysis/key-steps/key-steps.ts';
import { stepText, type Texts } from '../../../analysis/key-steps/plain-text.ts';
import { loadStepsRequest } from '../../../analysis/key-steps/request.ts';
import { startSuggested } from '../../../analysis/key-steps/suggested.ts';
import type { Runnable } from '../../../analysis/runs/run.ts';
import type { KeyStep } from '../../../core/contract/key-steps.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { finish } from '../../../core/util/finish.ts';
import type { Catalog } from '../../../protocols/catalog.ts';

const captions = import.meta.glob<Texts>('../../../protocols/**/text.en.ts', { eager: true, import: 'texts' });

export function metricName(name: string): string {
  return Object.values(captions).find((texts) => `metric.${name}` in texts)?.[`metric.${name}`] ?? name;
}

export function describeSentence(step: Pick<KeyStep, 'run' | 'sentence'>, { scenario, registry }: Runnable) {
  const texts: Texts = Object.assign({}, ...Object.values(captions), ...registry.map((entry) => entry.texts?.en));
  return stepText(step, scenario.topology, texts, 'en');
}

export function describeSteps(steps: readonly KeyStep[], run: Runnable) {
  const all = steps.flatMap((step) => [step, step.inRunB ?? []].flat());
  return all
    .toSorted((a, b) => a.last.time - b.last.time)
    .map((step) => {
      const reason = step.reason && 'en' in step.reason ? step.reason.en : undefined;
      return {
        time: step.last.time,
        isSpan: step.first.time < step.last.time,
        text: describeSentence(step, run),
        reason,
      };
    });
}

/** @param written the scenario before `--set` and `--seed` */
export async function findSuggestedSteps(run: Runnable, written: Scenario, catalog: Catalog) {
  const tapes = finish(startSuggested(run, run.scenario.suggestion ?? {}));
  return finish(findKeySteps(await loadStepsRequest(written, tapes, catalog)));
}
