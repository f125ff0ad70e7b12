import type { InEachLanguage } from './presentation/language.ts';
import { SCENARIO_VERSION, type Runs, type Scenario } from './scenario.ts';
import { SECOND } from './time.ts';
import type { Topology } from './topology.ts';

/** An empty scenario for a drawn or imported network, before any protocol is set up on it. */
export function scenarioForDrawing(
  id: string,
  title: InEachLanguage,
  topology: Topology = { nodes: [], links: [] },
  runs: Runs = {},
): Scenario {
  return {
    version: SCENARIO_VERSION,
    id,
    family: 'routing',
    text: { en: { title: title.en, watch: '', try: '' }, zh: { title: title.zh, watch: '', try: '' } },
    seed: 1,
    topology,
    processes: [],
    runs,
    parameters: [],
    workload: [],
    interventions: [],
    bugs: [],
    ttl: 64,
    horizon: SECOND,
    opening: { time: 0, speed: 'even', paused: true },
  };
}
