import type { Registry } from '../../core/model/protocol.ts';
import type { Recording } from '../../core/contract/types.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Nanoseconds } from '../../core/model/time.ts';
import { recorded } from '../hunt/counterexample.ts';
import type { Broken } from './explore.ts';
import { replayCounterexample } from './counterexample-replay.ts';
import { kernelOf } from '../runs/run.ts';

/** The number of seeds tried in search of one whose random draws match a path. */
const SEEDS_MAX = 2000;

type Way = { readonly recording: Recording; readonly time: Nanoseconds };

/** A path to a violation as an ordinary run that ends there, with its time; null if the simulator cannot follow it. */
export function recordWay(scenario: Scenario, registry: Registry, broken: Broken): Way | null {
  const needsLuck = broken.drawsAtStart !== undefined || broken.steps.some(({ draws }) => draws);
  for (let tried = 0; tried < (needsLuck ? SEEDS_MAX : 1); tried++) {
    const way = recordWithSeed({ ...scenario, seed: scenario.seed + tried }, registry, broken);
    if (way) return way;
  }
  return null;
}

function recordWithSeed(scenario: Scenario, registry: Registry, { steps, invariant }: Broken): Way | null {
  const replay = replayCounterexample(scenario, registry, steps);
  if (!replay) return null;
  const run = { scenario: replay.scenario, registry };
  const kernel = kernelOf(run, replay.interventions, { seed: scenario.seed });
  const { world } = kernel;
  // Checks that need a run's history are skipped in exploration, and one of them may fail earlier on the path.
  while (world.event < replay.events && kernel.step());
  const until = world.time + scenario.horizon;
  while (world.violations.length === 0 && kernel.step(until));
  const violation = world.violations.find((each) => each.invariant === invariant) ?? world.violations[0];
  if (!violation) return null;
  return { recording: recorded(run, scenario.seed, replay.interventions, violation), time: violation.time };
}
