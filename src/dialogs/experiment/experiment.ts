/** A sweep on the page: a worker for each core, and what they have measured so far. */
import { createStore } from 'zustand';
import { pointsOf, runAt } from '../../../workers/analysis/sweep/report/points.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { Problem, Simulator, SweepPlan, SweepRequest, SweepRun } from '../../../workers/service/contract.ts';
import { connect } from '../../run/worker/client.ts';
import { startWorker } from '../../run/worker/start-worker.ts';

/** What stands in the form. */
export type Asked = Omit<SweepRequest, 'scenario'>;

export type Experiment = {
  readonly scenario: Scenario;
  readonly asked: Asked;
  readonly plan: SweepPlan;
  readonly total: number;
  readonly runs: readonly SweepRun[];
  readonly isRunning: boolean;
  readonly problem: Problem | null;
};

/** The latest experiment of each scenario, by its id. It outlives the dialog, which closes when a point is opened. */
export const experiments = createStore<ReadonlyMap<string, Experiment>>(() => new Map());

/** Each worker holds a copy of the protocols. */
const WORKERS_MAX = 16;
/** The chart is drawn again at most so often (ms). */
const REDRAW_INTERVAL = 200;

let stopCurrent = (): void => {};

/** Ends the workers, and keeps the runs that are done. */
export function stopExperiment(): void {
  stopCurrent();
}

export function startExperiment(scenario: Scenario, asked: Asked, plan: SweepPlan): void {
  stopExperiment();
  const points = pointsOf(plan.axes);
  const total = points.length * asked.seeds;
  const runs: SweepRun[] = [];
  const show = (isRunning: boolean, problem: Problem | null = null): void => {
    const experiment = { scenario, asked, plan, total, runs: runs.slice(), isRunning, problem };
    experiments.setState((all) => new Map(all).set(scenario.id, experiment), true);
  };
  const size = Math.min(navigator.hardwareConcurrency || 1, WORKERS_MAX, total);
  const clients = Array.from({ length: size }, () => connect(() => startWorker('sweep')));
  const redraw = setInterval(() => {
    if (experiments.getState().get(scenario.id)?.runs.length !== runs.length) show(true);
  }, REDRAW_INTERVAL);
  let isOver = false;
  const end = (problem: Problem | null = null): void => {
    if (isOver) return;
    isOver = true;
    clearInterval(redraw);
    for (const client of clients) client.close();
    show(false, problem);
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
    () => end({ key: 'experiment.failed', args: {} }),
  );
}
