/** What a search has to check besides its own runs. */
import { listScenarioGaps, sentencesOf } from '../../../analysis/expectations/gaps.ts';
import type { Runnable } from '../../../analysis/runs/run.ts';
import type { Context } from './context.ts';
import { withWorkerPool } from './shards.ts';
import { describeEvidence } from './verdict-lines.ts';

/** Judges the scenario as `run` does, and lists its misses and gaps. A search changes its events, load, length or seed. */
export async function judgeAsWritten(
  { scenario }: Runnable,
  context: Context,
  { subject = 'Run as it is written, the scenario', isSeedGiven = false } = {},
): Promise<string[]> {
  if (!scenario.expect?.length) return [];
  const verdict = await withWorkerPool(context, async (workerPool) => workerPool.judge(scenario, isSeedGiven));
  if (!verdict) return ['The run of the scenario as it is written was interrupted.'];
  const missed = verdict.expectations.filter(({ met, incomplete }) => !met && incomplete === undefined);
  return [
    ...missed.map((each) => `${subject} misses "${each.text}" (${describeEvidence(each)}).`),
    ...(verdict.violation === null ? [] : [`${subject} breaks the check "${verdict.violation}".`]),
    ...verdict.gaps,
  ];
}

/** The `expect` and `gaps` of a search's result. */
export async function describeCheck(
  loaded: Runnable,
  context: Context,
): Promise<{ expect?: string[]; gaps: string[] }> {
  const { expect } = loaded.scenario;
  if (!expect?.length) return { gaps: sentencesOf(listScenarioGaps(loaded)) };
  return { expect: [...expect], gaps: await judgeAsWritten(loaded, context) };
}
