/**
 * A scenario can be large (it may hold a capture of 64 MB). A large scenario is stored once under its own key, and the
 * run's record, which is rewritten at every change, holds only a stub of it: its "outline".
 */
import type { Recording } from '../../../workers/service/contract.ts';
import { attachmentOf } from '../../../workers/core/model/attachment.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';
import { randomId } from '../../base/util/random-id.ts';
import type { KeptRun } from '../state/source.ts';

/** Scenarios with up to this many characters of JSON are stored inside their run's record. */
const INLINE_MAX = 500_000;

const sizes = new WeakMap<Scenario, number>();
const keys = new WeakMap<Scenario, string>();

export function scenariosInRecording({ scenario, beside }: Recording): readonly Scenario[] {
  return beside ? [scenario, beside.scenario] : [scenario];
}

export function withScenarios(recording: Recording, [first, second]: readonly Scenario[]): Recording {
  const { beside } = recording;
  return {
    ...recording,
    ...(first && { scenario: first }),
    ...(beside && second && { beside: { ...beside, scenario: second } }),
  };
}

function lengthOf(scenario: Scenario): number {
  // A scenario with an attached file counts as too large to inline, since only IndexedDB can store the file.
  if (attachmentOf(scenario)) return Infinity;
  try {
    return JSON.stringify(scenario).length;
  } catch {
    // The JSON exceeds the longest possible string, as with a trace of many million requests.
    return Infinity;
  }
}

/** The length of a recording's scenarios as JSON, in characters. */
export function scenarioJsonLength(recording: Recording): number {
  const sizeOf = (scenario: Scenario): number => getOrInsert(sizes, scenario, () => lengthOf(scenario));
  return scenariosInRecording(recording).reduce((sum, scenario) => sum + sizeOf(scenario), 0);
}

/** Remembers the key of a scenario that was read from storage, so that it is not written again. */
export function setKey(scenario: Scenario, key: string): void {
  keys.set(scenario, key);
}

/**
 * A stub of a scenario, with only what the gallery shows. It has no nodes and no choice of protocol (`runs`), so it
 * cannot be opened by mistake.
 */
function outlineOf({ runs: _runs, ...scenario }: Scenario): Scenario {
  return {
    ...scenario,
    topology: { nodes: [], links: [] },
    processes: [],
    parameters: [],
    workload: [],
    interventions: [],
  };
}

/** The run as it is stored: unchanged if its scenarios are small, else with stubs of them and their storage keys. */
export function withScenarioOutlines<Run extends KeptRun>(run: Run): Run {
  if (scenarioJsonLength(run.recording) <= INLINE_MAX) return run;
  const scenarios = scenariosInRecording(run.recording);
  return {
    ...run,
    recording: withScenarios(run.recording, scenarios.map(outlineOf)),
    scenarioKeys: scenarios.map((scenario) => getOrInsert(keys, scenario, randomId)),
  };
}
