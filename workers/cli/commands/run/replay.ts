import { kernelOf } from '../../../analysis/runs/run.ts';
import type { Recording } from '../../../service/contract.ts';
import { filled, InputError } from '../../../io/text/input-error.ts';
import { recordedScenario } from '../../../io/recordings/recording.ts';
import { changedProtocols } from '../../../io/recordings/changed-protocols.ts';
import {
  meetsNetworkChange,
  networkFindings,
  scenarioFindings,
  violationFindings,
  type Finding,
} from '../../../io/recordings/replay-report.ts';
import { texts as english } from '../../../io/text/text.en.ts';
import type { Kernel } from '../../../core/kernel/kernel.ts';
import type { Registry } from '../../../core/model/protocol.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import type { Warning } from '../../../io/scenarios/warnings.ts';
import { nativeDigest, run } from '../shared/execution.ts';
import { findRecording } from '../../system/input.ts';
import { explanations, violationsText } from './run-summary.ts';
import { jsonText, table, type Terminal } from '../../system/terminal.ts';
import type { Catalog } from '../../../protocols/catalog.ts';
import { registryFor } from '../../../io/scenarios/needs.ts';
import { strictStatus, type StrictOptions } from '../../system/strict.ts';
import { judgeAsWritten } from '../shared/gaps.ts';
import type { Context } from '../shared/context.ts';

export type ReplayOptions = StrictOptions & { readonly json?: true };

/**
 * Goes on until the recorded violations have happened again, or to the end of the run: a check at rest is judged after
 * the last event, and a changed run may fail later than it did.
 * @returns why the run stopped itself, if it did. Beyond the recorded events, that is no failure of the replay.
 */
function runOn(kernel: Kernel, { violations: recorded = [] }: Recording, terminal: Terminal): Finding[] {
  const { world, setup } = kernel;
  const isViolated = (name: string): boolean => world.violations.some(({ invariant }) => invariant === name);
  // After its first violation a broken protocol may flood the network for minutes.
  const isReached = (): boolean =>
    world.violations.length > 0 && recorded.every(({ invariant }) => isViolated(invariant));
  // A hunt runs past the horizon where a liveness property is still undecided.
  const until = Math.max(setup.scenario.horizon, ...recorded.map(({ time }) => time));
  try {
    run(kernel, { until, events: Infinity, atQuiescence: true, isReached }, terminal);
    return [];
  } catch (error) {
    if (error instanceof InputError) return [{ key: error.key, args: error.args }];
    throw error;
  }
}

function replayEvents(recording: Recording, scenario: Scenario, registry: Registry, terminal: Terminal) {
  const kernel = kernelOf({ scenario, registry });
  const sum = nativeDigest();
  run(kernel, { until: Infinity, events: recording.events, atQuiescence: false }, terminal, (event) => sum.add(event));
  const digest = sum.value();
  // A recording saved while it was being edited has no digest, so there is nothing to compare.
  const same = recording.digest === undefined || digest === recording.digest;
  return { kernel, digest, same };
}

/** A recording does not name its version of the network model, so its events are compared where that matters. */
export function networkWarnings(recording: Recording, registry: Registry, terminal: Terminal): Warning[] {
  const scenario = recordedScenario(recording, registry);
  if (!meetsNetworkChange(scenario.interventions)) return [];
  return networkFindings(scenario.interventions, replayEvents(recording, scenario, registry, terminal).same);
}

async function replayed(recording: Recording, terminal: Terminal, catalog: Catalog) {
  const registry = await registryFor(recording, catalog);
  const scenario = recordedScenario(recording, registry);
  const { kernel, digest, same } = replayEvents(recording, scenario, registry, terminal);
  const events = kernel.world.event;
  const ofNetwork = networkFindings(scenario.interventions, same);
  const stops = runOn(kernel, recording, terminal);
  const { violations } = kernel.world;
  const ofScenario = await scenarioFindings(scenario, catalog);
  const findings = [
    ...ofNetwork,
    ...violationFindings(recording.violations, violations, same),
    ...stops,
    ...ofScenario,
  ];
  if (recording.beside) findings.push({ key: 'warning.second-run-ignored', args: {} });
  const result = {
    scenario: scenario.id,
    seed: recording.seed,
    events,
    same,
    digest,
    recorded: recording.digest ?? null,
    changed: [...changedProtocols(recording.behaviours, registry), ...ofNetwork.map(() => 'network')],
    scenarioChanged: ofScenario.length > 0,
    violations,
    recordedViolations: recording.violations ?? null,
  };
  const gaps = [
    recording.digest === undefined && 'The recording has no digest to compare.',
    recording.beside !== undefined && 'The second run of the recording was not replayed.',
    violations.length > 0 && `Violated: ${violationsText(violations)}.`,
    stops.length > 0 && 'The run stops with an error.',
  ];
  return { result, findings, gaps, loaded: { scenario, registry }, explained: explanations(violations, registry) };
}

/** Replays a recording. @returns 1 if the digest differs */
export async function replay(context: Context, name: string, options: ReplayOptions): Promise<number> {
  const { terminal, catalog } = context;
  const recording = await findRecording(name, catalog);
  const { result, findings, gaps, loaded, explained } = await replayed(recording, terminal, catalog);
  const rows = [
    ['events', String(result.events)],
    ['digest', result.same ? 'the same' : 'not the same'],
    ['now', result.digest],
    ['recorded', result.recorded ?? '–'],
    ...(result.changed.length > 0 ? [['changed since', result.changed.join(', ')]] : []),
    ['violations', violationsText(result.violations)],
    ...explained.map((sentence) => ['', sentence]),
  ];
  const sentences = findings.map(({ key, args }) => `\n${filled(english[key], args)}`).join('');
  await terminal.write(
    options.json ? jsonText(result) : table(['scenario', result.scenario], rows) + (sentences && `${sentences}\n`),
  );
  if (!result.same) return 1;
  const own = await judgeAsWritten(loaded, context, { subject: 'The recorded run', isSeedGiven: true });
  return strictStatus([...gaps, ...own], { ...options, expect: loaded.scenario.expect }, terminal);
}
