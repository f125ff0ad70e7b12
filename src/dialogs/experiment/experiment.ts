/** Runs a sweep on one worker per core, and holds the results so far. */
import { createStore } from 'zustand';
import { LimitSearch, type MeasureSeeds } from '../../../workers/analysis/sweep/report/limit/search.ts';
import { pointsOf, runAt } from '../../../workers/analysis/sweep/report/points.ts';
import type { Parameter, Scenario } from '../../../workers/core/model/scenario.ts';
import type { Limit, Problem, RunFacts, SweepPlan, SweepRequest, SweepRun } from '../../../workers/service/contract.ts';
import { currentHash, parseRoute, scenarioHash } from '../../run/persistence/route.ts';
import { evictExperiments, readExperiment, storeExperiment } from './stored-experiments.ts';
import { createSearch, type Search } from '../../run/worker/search.ts';

/** The form's values. */
export type Asked = Omit<SweepRequest, 'scenario'>;

export type Experiment = {
  readonly address: string;
  readonly scenario: Scenario;
  readonly behaviours: RunFacts['behaviours'];
  readonly asked: Asked;
  readonly plan: SweepPlan;
  readonly total: number;
  readonly runs: readonly SweepRun[];
  /** The runs are those of a search for a limit. */
  readonly isSearch?: true;
  /** The result of a finished search for a limit. */
  readonly limit?: Limit;
  readonly isRunning: boolean;
  readonly problem: Problem | null;
};

/** The latest experiment at each address. It outlives the dialog, which closes when a point is opened. */
export const experiments = createStore<ReadonlyMap<string, Experiment>>(() => new Map());

/** The least interval between redraws of the chart (ms). */
const REDRAW_INTERVAL = 200;
/** The interval at which partial results are stored (ms). */
const STORE_INTERVAL = 2_000;

/** The experiment's storage key. Two files may share a scenario id, and opening a point leaves a lesson's URL. */
export function experimentAddress(): string {
  const route = parseRoute(currentHash());
  return route.kind === 'scenario' ? scenarioHash(route.id) : currentHash();
}

function setExperiment(experiment: Experiment): void {
  experiments.setState((all) => new Map(all).set(experiment.address, experiment), true);
}

/** Restores the experiment stored for an address on an earlier visit. */
export async function restoreExperiment(address: string, { behaviours }: RunFacts): Promise<void> {
  // A storage error is reported later, when results are stored.
  const stored = await readExperiment(address).catch(() => undefined);
  if (!stored || experiments.getState().has(address)) return;
  const isOutdated = Object.entries(behaviours).some(([name, now]) => (stored.behaviours[name] ?? now) !== now);
  setExperiment(isOutdated ? { ...stored, problem: { key: 'experiment.outdated', args: {} } } : stored);
}

async function keepExperiment(address: string): Promise<void> {
  const experiment = experiments.getState().get(address);
  if (!experiment?.runs.length) return;
  try {
    await storeExperiment(experiment);
    if (!experiment.isRunning) await evictExperiments();
  } catch {
    if (experiment.isRunning || experiments.getState().get(address) !== experiment) return;
    setExperiment({ ...experiment, problem: experiment.problem ?? { key: 'experiment.not-kept', args: {} } });
  }
}

let current: Search | undefined;

/** Ends the workers, and keeps the runs that are done. */
export function stopExperiment(): void {
  current?.stop();
}

type Progress = Pick<Experiment, 'plan' | 'total' | 'runs' | 'isSearch' | 'limit'>;

/** Runs `work` on dedicated workers, and meanwhile shows and stores the result of `read`. */
function runOnWorkers(
  { scenario, behaviours }: RunFacts,
  asked: Asked,
  read: () => Progress,
  work: (search: Search) => Promise<unknown>,
): void {
  stopExperiment();
  const address = experimentAddress();
  const show = (isRunning: boolean, problem: Problem | null = null): void =>
    setExperiment({ address, scenario, behaviours, asked, ...read(), isRunning, problem });
  const redraw = setInterval(() => {
    if (experiments.getState().get(address)?.runs.length !== read().runs.length) show(true);
  }, REDRAW_INTERVAL);
  const storing = setInterval(() => void keepExperiment(address), STORE_INTERVAL);
  const onEnd = (problem: Problem | null): void => {
    clearInterval(redraw);
    clearInterval(storing);
    show(false, problem);
    void keepExperiment(address);
  };
  current = createSearch('experiment.failed', onEnd, read().total);
  show(true);
  void current.run(work);
}

export function startExperiment(facts: RunFacts, asked: Asked, plan: SweepPlan): void {
  const points = pointsOf(plan.axes);
  const all = Array.from({ length: points.length * asked.seeds }, (_, index) => runAt(index, points.length, 1));
  const runs: SweepRun[] = [];
  const read = (): Progress => ({ plan, total: all.length, runs: runs.slice() });
  runOnWorkers(facts, asked, read, async ({ pool, take }) =>
    pool.map(all, async (simulator, { point, seed }) => {
      const answer = await simulator.sweepRun({ scenario: facts.scenario, set: points[point]!.settings, seed }, plan);
      runs.push({ point, seed, ...take(answer) });
    }),
  );
}

/** The form begins with so many seeds. A search for a limit then chooses its own, as it does without `--seeds`. */
export const SEEDS_USUAL = 5;

/** The typical number of runs per curve in a search for a limit. Two more per seed follow at the end. */
const RUNS_USUAL = 6;

/** The values that the search tries are the points of the experiment. */
export function startLimitSearch(facts: RunFacts, asked: Asked, method: SweepPlan, parameter: Parameter): void {
  const search = new LimitSearch(parameter, facts.scenario);
  const usual = RUNS_USUAL * search.curves.length + 2 * asked.seeds;
  let isFound = false;
  const read = (): Progress => {
    const { axes, runs, limit } = search.summarise();
    const total = isFound ? runs.length : Math.max(usual, runs.length + asked.seeds);
    return {
      plan: runs.length > 0 ? { ...method, axes } : method,
      total,
      runs,
      isSearch: true,
      ...(isFound && { limit }),
    };
  };
  runOnWorkers(facts, asked, read, async ({ pool, take }) => {
    const seeds = Array.from({ length: asked.seeds }, (_, index) => index + 1);
    const measure: MeasureSeeds = async (set, chosen, kind) =>
      pool.map(chosen, async (simulator, seed) => {
        const answer = await simulator.sweepRun({ scenario: facts.scenario, set, seed }, { ...method, ...kind });
        return { ...take(answer), seed };
      });
    await search.run(seeds, measure, asked.seeds !== SEEDS_USUAL);
    isFound = true;
  });
}
