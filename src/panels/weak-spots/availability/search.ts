/** Measures the availability of a run's scenario on the pool of workers, and remembers the trials across edits. */
import { createStore, type StoreApi } from 'zustand';
import { FixSearch } from '../../../../workers/analysis/availability/report/fix-search.ts';
import {
  AvailabilitySearch,
  emptyMemory,
  type Memory,
  type Progress,
  type Runner,
} from '../../../../workers/analysis/availability/report/search.ts';
import { AvailabilitySentences } from '../../../../workers/analysis/availability/report/sentences.ts';
import type { InEachLanguage } from '../../../../workers/core/model/presentation/language.ts';
import type { Scenario } from '../../../../workers/core/model/scenario.ts';
import type { AvailabilityReport, Problem } from '../../../../workers/service/contract.ts';
import type { Session } from '../../../run/state/types.ts';
import { createSearch, type Search } from '../../../run/worker/search.ts';

export type AvailabilityState = {
  readonly memory: Memory;
  /** The scenario that all the rest is about. */
  readonly of?: Scenario;
  readonly progress?: Progress;
  /** Set when all trials are done. */
  readonly report?: AvailabilityReport;
  /** The change that the search for fixes is at. */
  readonly trying?: InEachLanguage | undefined;
  readonly task?: { readonly stop: () => void; readonly ended: Promise<boolean> } | undefined;
  readonly problem?: Problem | undefined;
};

const stores = new WeakMap<Session, StoreApi<AvailabilityState>>();

export function availabilityOf(session: Session): StoreApi<AvailabilityState> {
  const store = stores.get(session) ?? createStore<AvailabilityState>(() => ({ memory: emptyMemory() }));
  stores.set(session, store);
  return store;
}

const runnerOf = ({ pool, take }: Search): Runner => ({
  size: pool.size,
  plan: async (scenario) => take(await pool.run(async (simulator) => simulator.planAvailability({ scenario }))),
  sample: async (scenario, plan, trial) =>
    take(await pool.run(async (simulator) => simulator.sampleTrial({ scenario }, plan, trial))),
  listChanges: async (original, scenario, failure) =>
    take(await pool.run(async (simulator) => simulator.listChanges({ scenario }, original, failure))),
});

/**
 * Measures the scenario as it is now, and seeks fixes where a goal is missed, or if they are asked for.
 * @returns whether it ran to its end
 */
export async function findAvailability(session: Session, wantsFixes = false): Promise<boolean> {
  const store = availabilityOf(session);
  const { scenario } = session.store.getState().info;
  const { memory, of, task, report } = store.getState();
  if (task && of === scenario) return task.ended;
  task?.stop();
  session.player.pause();
  const onEnd = (problem: Problem | null): void =>
    store.setState({ task: undefined, trying: undefined, problem: problem ?? undefined });
  const { stop, run } = createSearch('design.failed', onEnd);
  const known = of === scenario ? report : undefined;
  const show = (state: Partial<AvailabilityState>) => store.getState().task?.stop === stop && store.setState(state);
  const ended = run(async (workers) => {
    const search = new AvailabilitySearch(runnerOf(workers), memory);
    const result = await search.measure(scenario, { onProgress: (progress) => show({ progress }) });
    if (known?.fixes) return;
    show({ report: { result } });
    if (!wantsFixes && new AvailabilitySentences(result, scenario.source?.document, 'en').isMet !== false) return;
    const fixes = await new FixSearch(search, scenario, ({ title }) => show({ trying: title })).find(result);
    show({ report: { result, fixes } });
  });
  store.setState({ memory, of: scenario, task: { stop, ended }, ...(known && { report: known }) }, true);
  return ended;
}
