import { measure } from '../analysis/sweep/measure.ts';
import { readAxes, readWarmUp } from '../analysis/sweep/plan.ts';
import { pointsOf, summaryOfPoint } from '../analysis/sweep/report/points.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { prepareScenario, seedsOf } from './scenario.ts';
import type { Runnable, SweepOptions, SweepResult } from './types.ts';

export async function sweep<State>(
  protocol: Runnable<State>,
  { vary, seeds: wanted = 5, warmUp = '10%', ...options }: SweepOptions,
): Promise<SweepResult> {
  const { scenario, registry, warnings } = await prepareScenario(protocol, options);
  const seeds = seedsOf(wanted);
  const varied = Object.entries(vary).map(([name, values]) => ({ name, values: String(values) }));
  const axes = readAxes(scenario, varied, seeds.length, registry);
  const method = { until: null, warmUp: readWarmUp(warmUp), firstSeed: seeds[0]! };
  const runs = pointsOf(axes).flatMap(({ settings }, point) => {
    const atPoint = applySettings(scenario, { set: settings }, registry);
    return seeds.map((seed) => ({ point, seed, ...measure({ ...atPoint, seed }, registry, method) }));
  });
  const metrics = [...new Set(runs.flatMap((run) => Object.keys(run.metrics)))];
  return {
    scenario: scenario.id,
    points: pointsOf(axes, runs).map((point) => summaryOfPoint(point, metrics)),
    runs,
    warnings,
  };
}
