import { counterexample } from '../analysis/hunt/counterexample.ts';
import { huntSeed } from '../analysis/hunt/hunt.ts';
import { describeStory } from '../analysis/hunt/story.ts';
import { tally } from '../analysis/hunt/tally.ts';
import { protocolsOf } from '../core/kernel/protocols.ts';
import { EFFORT_USUAL, faultKinds, usualFaults, type FaultKind } from '../core/model/fault.ts';
import { InputError, shown } from '../io/text/input-error.ts';
import { prepareScenario, seedsOf } from './scenario.ts';
import type { HuntOptions, HuntResult, Runnable } from './types.ts';

function faultOf(name: string): FaultKind {
  const kind = faultKinds.find((known) => known === name);
  if (kind === undefined) {
    throw new InputError('settings.choice', { name: 'faults', found: shown(name), known: faultKinds });
  }
  return kind;
}

export async function hunt<State>(
  protocol: Runnable<State>,
  { seeds = 100, faults: named, shrink = false, effort = EFFORT_USUAL, ...options }: HuntOptions,
): Promise<HuntResult> {
  const { scenario, registry, warnings } = await prepareScenario(protocol, options);
  const faults = named?.map(faultOf) ?? usualFaults(protocolsOf(scenario, registry).map(({ presenter }) => presenter));
  const hunting = { scenario, registry, faults, effort };
  const found = tally(
    seedsOf(seeds).map((seed) => huntSeed(hunting, seed).outcome),
    hunting,
  );
  const [first] = found.violations;
  const recording = (first && counterexample(hunting, first.seed, shrink)?.recording) ?? null;
  return {
    scenario: scenario.id,
    faults,
    ...found,
    recording,
    story: recording ? describeStory(recording, registry) : [],
    warnings,
  };
}
