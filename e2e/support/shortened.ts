// Every action computes its run to the end, so a test that stays near the beginning pays for time that it never sees.
import type { Page } from 'playwright/test';
import { RECORDING_VERSION } from '../../workers/core/model/recording.ts';
import { SECOND } from '../../workers/core/model/time.ts';
import { builtinScenarios, catalog, writeLink } from './bundle.ts';
import { visit } from './person.ts';

/** Like `openScenario`, by a link whose run ends after so many `seconds`. Of two runs it opens only the first. */
export async function openShortened(
  page: Page,
  id: string,
  at: string,
  { seconds }: { readonly seconds: number },
): Promise<void> {
  const scenario = { ...builtinScenarios.find((each) => each.id === id)!, horizon: seconds * SECOND };
  const { seed, interventions } = scenario;
  const start = { branches: [], branch: 0, playhead: 0, events: 1, behaviours: {} };
  const link = await writeLink({ netsplit: RECORDING_VERSION, scenario, seed, interventions, ...start }, catalog);
  await visit(page, `${link}&at=${encodeURIComponent(at)}`);
}
