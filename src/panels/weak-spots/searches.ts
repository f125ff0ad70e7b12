/** Runs the searches for weak spots and for capacity on the pool of workers, and saves their report. */
import {
  CAPACITY_METHOD,
  searchCapacity,
  withoutFailures,
} from '../../../workers/analysis/weak-spots/report/capacity.ts';
import { restsOnDefaults } from '../../../workers/analysis/sweep/report/defaults.ts';
import {
  listFinal,
  orderTrials,
  RemainingTime,
  withSpot,
} from '../../../workers/analysis/weak-spots/report/progress.ts';
import { rankSpots } from '../../../workers/analysis/weak-spots/report/ranking.ts';
import { isFixable, listRows } from '../../../workers/analysis/weak-spots/report/rows.ts';
import type { Language } from '../../../workers/analysis/weak-spots/report/sentences.ts';
import { withPartPositions } from '../../../workers/core/model/part-positions.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { isSameJson } from '../../../workers/core/util/canonical.ts';
import type { FailureTrial, Fixes, Spot, WeakSpotPlan, Problem } from '../../../workers/service/contract.ts';
import { download } from '../../base/ui/download.ts';
import { pageAddress } from '../../run/saving/link.ts';
import { scenarioOfBranch } from '../../run/state/branch-scenario.ts';
import type { Session } from '../../run/state/types.ts';
import { startWorkerPool } from '../../run/worker/pool.ts';
import { itemsUnder } from '../../../workers/core/model/stated-failures.ts';
import { availabilityOf, findAvailability } from './availability/search.ts';
import { designCheckOf, forgetOtherRun, type DesignCheck } from './design-check.ts';
import { createSearch, type Search } from '../../run/worker/search.ts';
import { isSystem } from '../../../workers/core/model/members.ts';

/** Runs a task after cancelling the previous one. @returns whether the task ran to its end */
async function runTask(
  session: Session,
  name: NonNullable<DesignCheck['task']>['name'],
  work: (search: Search) => Promise<void>,
): Promise<boolean> {
  const check = designCheckOf(session);
  check.getState().task?.stop();
  session.player.pause();
  const onEnd = (problem: Problem | null): void => check.setState({ task: undefined, problem: problem ?? undefined });
  // The search for capacity asks for at most two seeds at a time.
  const { stop, run } = createSearch('design.failed', onEnd, name === 'capacity' ? 2 : undefined);
  check.setState({ task: { name, stop }, problem: undefined });
  return run(work);
}

/** The scenario as of the first search, so that all results refer to the same one. */
function scenarioOf(session: Session): Scenario {
  const { branch } = session.store.getState();
  const scenario = scenarioOfBranch(session.store.getState(), branch);
  const start = designCheckOf(session).getState().start ?? { branch, scenario };
  designCheckOf(session).setState({ start });
  return start.scenario;
}

/** An edit that changes only the source, such as its `accept`, leaves the trials as they were. */
function reuseSpots({ earlier }: DesignCheck, scenario: Scenario, { trials }: WeakSpotPlan): Spot[] {
  if (!earlier || !isSameJson({ ...earlier.scenario, source: null }, { ...scenario, source: null })) return [];
  return trials.flatMap(({ failure }) => {
    const spot = earlier.spots.find(({ id }) => id === failure.id);
    return spot ? { ...spot, ...failure } : [];
  });
}

const isComplete = ({ weakSpots }: DesignCheck): boolean =>
  !!weakSpots && listFinal(weakSpots.spots).length === weakSpots.total;

/** Searches for weak spots, resuming an earlier search that was stopped. */
export async function findWeakSpots(session: Session): Promise<boolean> {
  const check = designCheckOf(session);
  const { weakSpots: before } = check.getState();
  if (isComplete(check.getState())) return true;
  const scenario = scenarioOf(session);
  return runTask(session, 'spots', async ({ pool, take }) => {
    const plan =
      check.getState().plan ?? take(await pool.run(async (simulator) => simulator.planWeakSpots({ scenario })));
    let spots = before?.spots ?? reuseSpots(check.getState(), scenario, plan);
    const isDone = ({ failure, isPreliminary }: FailureTrial): boolean =>
      (isPreliminary ? spots : listFinal(spots)).some(({ id }) => id === failure.id);
    const waiting = orderTrials(plan.trials, plan.terms, true).filter((trial) => !isDone(trial));
    const remaining = new RemainingTime(waiting, pool.size);
    const show = (): void =>
      check.setState({
        plan,
        remainingMs: remaining.ms,
        weakSpots: { baseline: plan.terms.baseline, total: plan.trials.length, spots: rankSpots(spots) },
      });
    show();
    await pool.map(waiting, async (simulator, trial) => {
      const start = performance.now();
      const spot = take(await simulator.tryFailure({ scenario }, plan.terms, trial));
      spots = withSpot(spots, spot);
      remaining.add(trial, performance.now() - start);
      show();
    });
  });
}

function keepFixes(session: Session, { id }: Spot, found: Fixes): void {
  designCheckOf(session).setState(({ fixes }) => ({ fixes: { ...fixes, [id]: found } }));
}

/** Searches for the fixes of one spot, beside any other search. @returns a function that stops it */
export function findFixes(session: Session, spot: Spot, onFailure: () => void): () => void {
  const [pool, scenario] = [startWorkerPool(1), scenarioOf(session)];
  pool
    .run(async (simulator) => simulator.findFixes({ scenario }, spot))
    .then((result) => (result.ok ? keepFixes(session, spot, result.value) : onFailure()), onFailure);
  return () => pool.close();
}

async function findFixesOfRows(session: Session): Promise<boolean> {
  const [{ weakSpots, fixes }, scenario] = [designCheckOf(session).getState(), scenarioOf(session)];
  const waiting = listRows(weakSpots!.spots).filter(({ worst }) => isFixable(worst) && !fixes?.[worst.id]);
  return runTask(session, 'fixes', async ({ pool, take }) => {
    await pool.map(waiting, async (simulator, { worst }) =>
      keepFixes(session, worst, take(await simulator.findFixes({ scenario }, worst))),
    );
  });
}

export async function findCapacity(session: Session): Promise<boolean> {
  forgetOtherRun(session);
  const check = designCheckOf(session);
  if (check.getState().capacity) return true;
  const scenario = withoutFailures(scenarioOf(session));
  return runTask(session, 'capacity', async ({ pool, take }) => {
    const variables = await pool.run(async (simulator) => simulator.variables({ scenario }));
    const { parameter } = variables.find((variable) => variable.parameter.name === 'scale')!;
    const capacity = await searchCapacity(scenario, parameter, async (set, seeds, kind, estimate) => {
      check.setState({ estimate });
      const method = { ...CAPACITY_METHOD, ...kind };
      return pool.map(seeds, async (simulator, seed) => ({
        ...take(await simulator.sweepRun({ scenario, set, seed }, method)),
        seed,
      }));
    });
    check.setState({ capacity });
  });
}

async function findAvailabilityInView(session: Session): Promise<boolean> {
  const { of, report, task } = availabilityOf(session).getState();
  if (of === session.store.getState().info.scenario && report && !task) return true;
  session.store.setState({ showsWeakSpots: false, showsAvailability: true });
  return findAvailability(session);
}

/** First runs the searches that have no results yet. */
export async function saveReport(session: Session, language: Language): Promise<void> {
  forgetOtherRun(session);
  const check = designCheckOf(session);
  const scenario = scenarioOf(session);
  const hasFailures = itemsUnder(scenario.source?.document, 'failures').length > 0;
  if (hasFailures && !(await findAvailabilityInView(session))) return;
  const availability = hasFailures ? availabilityOf(session).getState().report : undefined;
  if (!isComplete(check.getState())) session.store.setState({ showsWeakSpots: true });
  const searches = isSystem(scenario) ? [findWeakSpots, findFixesOfRows] : [findWeakSpots];
  if (isSystem(scenario) && !restsOnDefaults(scenario)) searches.push(findCapacity);
  for (const search of searches) if (!(await search(session))) return;
  const { weakSpots, fixes, capacity = null } = check.getState();
  const spots = weakSpots!.spots.map((spot) => ({ ...spot, ...fixes?.[spot.id] }));
  const page = pageAddress('#').replace(/[?#].*/, '');
  const options = ['--faults', 'all', ...(isSystem(scenario) ? ['--fixes'] : [])];
  const result = await session.simulator.writeReport(
    { scenario: withPartPositions(scenario, session.store.getState().partPositions) },
    { language, weakSpots: { ...weakSpots!, spots }, availability, capacity, page, options },
  );
  if (result.ok) download(new Blob([result.value], { type: 'text/html' }), `${scenario.id}-report.html`);
  else check.setState({ problem: result.problem });
}
