import { slices, summaryOf, usualEnd } from '../analysis/run-to-end.ts';
import { Kernel } from '../core/kernel/kernel.ts';
import { Digest } from '../core/tape/digest.ts';
import { prepared } from './scenario.ts';
import type { Options, Runnable, RunResult } from './types.ts';

export async function simulate<State>(protocol: Runnable<State>, options: Options): Promise<RunResult<State>> {
  const { scenario, registry, name, warnings } = await prepared(protocol, options);
  const { seed, interventions } = scenario;
  const kernel = new Kernel({ scenario, seed, registry, interventions, folds: 'metrics' });
  const digest = new Digest();
  const end = usualEnd(scenario);
  const run = slices(kernel, end, (event) => digest.add(event));
  while (!run.next().done);
  const { worldView } = kernel;
  const states = worldView.nodes
    .map((node) => [node, worldView.state(node, name)])
    .filter(([, state]) => state !== undefined);
  return {
    ...summaryOf(scenario, kernel, null, end),
    digest: digest.value(),
    warnings,
    states: Object.fromEntries(states),
  };
}
