/** A sweep on the page: a worker for each core, and what they have measured so far. */
import { createStore } from 'zustand';
import { pointsOf, runAt } from '../../../workers/analysis/sweep/report/points.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type {
  Problem,
  RunFacts,
  Simulator,
  SweepPlan,
  SweepRequest,
  SweepRun,
} from '../../../workers/service/contract.ts';
import { currentHash, parseRoute, scenarioHash } from '../../run/persistence/route.ts';
import { connect, isCodeStopped } from '../../run/worker/client.ts';
import { startWorker } from '../../run/worker/start-worker.ts';
import { evictExperiments, readExperiment, storeExperiment } from './stored-experiments.ts';

/** What stands in the form. */
export type Asked = Omit<SweepRequest, 'scenario'>;

export type Experiment = {
  readonly address: string;
  readonly scenario: Scenario;
  readonly behaviours: RunFacts['behaviours'];
  readonly asked: Asked;
  readonly plan: SweepPlan;
  readonly total: number;
  readonly runs: readonly SweepRun[];
  readonly isRunning: boolean;
  readonly problem: Problem | null;
};

/** The latest experiment at each address. It outlives the dialog, which closes when a point is opened. */
export const experiments = createStore<ReadonlyMap<string, Experiment>>(() => new Map());

/** Each worker holds a copy of the protocols. */
const WORKERS_MAX = 16;
/** The chart is drawn again at most so often (ms). */
const REDRAW_INTERVAL = 200;
/** The results so far are stored so often (ms). */
const STORE_INTERVAL = 2_000;

/** Ids of scenarios would not do: two files may have the same. A point that is opened leaves a lesson's address. */
export function experimentAddress(): string {
  const route = parseRoute(currentHash());
  return route.kind === 'scenario' ? scenarioHash(route.id) : currentHash();
}

function setExperiment(experiment: Experiment): void {
  experiments.setState((all) => new Map(all).set(experiment.address, experiment), true);
}

/** Brings back the experiment that an earlier page has stored at an address. */
export async function restoreExperiment(address: string, { behaviours }: RunFacts): Promise<void> {
  // Where storage is refused, that is said when results are to be stored.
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

let stopCurrent = (): void => {};

/** Ends the workers, and keeps the runs that are done. */
export function stopExperiment(): void {
  stopCurrent();
}

export function startExperiment({ scenario, behaviours }: RunFacts, asked: Asked, plan: SweepPlan): void {
  stopExperiment();
  const address = experimentAddress();
  const points = pointsOf(plan.axes);
  const total = points.length * asked.seeds;
  const runs: SweepRun[] = [];
  const show = (isRunning: boolean, problem: Problem | null = null): void =>
    setExperiment({ address, scenario, behaviours, asked, plan, total, runs: runs.slice(), isRunning, problem });
  const size = Math.min(navigator.hardwareConcurrency || 1, WORKERS_MAX, total);
  const clients = Array.from({ length: size }, () => connect(() => startWorker('sweep')));
  const redraw = setInterval(() => {
    if (experiments.getState().get(address)?.runs.length !== runs.length) show(true);
  }, REDRAW_INTERVAL);
  const storing = setInterval(() => void keepExperiment(address), STORE_INTERVAL);
  let isOver = false;
  const end = (problem: Problem | null = null): void => {
    if (isOver) return;
    isOver = true;
    clearInterval(redraw);
    clearInterval(storing);
    for (const client of clients) client.close();
    show(false, problem);
    void keepExperiment(address);
  };
  let next = 0;
  const work = async (simulator: Simulator): Promise<void> => {
    while (next < total) {
      const { point, seed } = runAt(next++, points.length, 1);
      const answer = await simulator.sweepRun({ scenario, seed, set: points[point]!.settings }, plan);
      if (isOver) return;
      if (!answer.ok) return end(answer.problem);
      runs.push({ point, seed, ...answer.value });
    }
  };
  stopCurrent = end;
  show(true);
  Promise.all(clients.map(async ({ simulator }) => work(simulator))).then(
    () => end(),
    (error: unknown) => end({ key: isCodeStopped(error) ? 'code.stopped' : 'experiment.failed', args: {} }),
  );
}
