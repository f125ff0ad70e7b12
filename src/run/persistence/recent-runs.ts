/** The list of recent runs, kept in IndexedDB with one record per run. */
import { del, delMany, get, getMany, keys, set, update, values } from 'idb-keyval';
import type { Simulator } from '../../../workers/service/contract.ts';
import { attachmentOf, type PickedFile } from '../../../workers/core/model/attachment.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { storeIn } from './database.ts';
import { FILE_HASH, fileHash, normalizeHash } from './route.ts';
import { hasFailedSince, noteFailedWrite } from './failed-writes.ts';
import { takeLastRun } from './last-run.ts';
import { withScenarioOutlines, scenariosInRecording, withScenarios } from './outline.ts';
import { listPendingRuns } from './pending-runs.ts';
import { restoreFile, storeFile } from './stored-file.ts';
import type { RecentRun, Version } from './types.ts';
import type { KeptRun } from '../state/source.ts';

export { deletePendingFile, pendingFileAt, storePendingFile } from './pending-file.ts';

/** The limit on stored runs that were only viewed. The newest are kept. */
const VIEWED_MAX = 30;

const runStore = storeIn('netsplit', 'runs');
const scenarioStore = storeIn('netsplit-scenarios', 'scenarios');

/**
 * Whether `run` may overwrite a stored record: the same page wrote both, or `run` was restored from the version `from`
 * and the record has not changed since.
 */
function isContinuedBy(record: RecentRun, run: RecentRun, from: Version | null): boolean {
  return record.writer === run.writer || (record.writer === from?.writer && record.at <= (from.at ?? Infinity));
}

/**
 * Stores a run under its id. If another tab has changed that record meanwhile, the run gets a new id.
 * @param from the version of the record that this run continues
 * @returns the id under which the run is stored
 */
export async function storeRecentRun(run: RecentRun, from: Version | null): Promise<string> {
  const record = withScenarioOutlines(run);
  const { scenarioKeys = [] } = record;
  let before: RecentRun | undefined;
  const replace = (there: RecentRun | undefined): RecentRun => {
    before = there;
    if (!there) return record;
    // `run` may come from another tab's write-ahead log, and that tab may have stored a newer state since. Keep the
    // newer state.
    const isLate = there.writer === run.writer && there.at > run.at;
    if (isLate || !isContinuedBy(there, run, from)) return there;
    return there.name === undefined ? record : { ...record, name: there.name };
  };
  try {
    // Store the scenarios before the run's record, so that no record refers to a missing scenario.
    if (record !== run) await storeScenarios(scenarioKeys, scenariosInRecording(run.recording));
    await update(run.id, replace, runStore);
  } catch (error) {
    await deleteUnused(scenarioKeys);
    throw error;
  }
  if (!before) await evictViewed();
  else if (!isContinuedBy(before, run, from)) return storeRecentRun({ ...run, id: `${run.id}-${run.writer}` }, null);
  else await deleteUnused(before.scenarioKeys?.filter((key) => !scenarioKeys.includes(key)));
  return run.id;
}

/**
 * Writes to IndexedDB the runs that closed tabs left in the write-ahead log. A run that IndexedDB refuses stays in the
 * log for the next attempt.
 * @param except the writer id of the calling page, whose own writes are still in progress
 */
export async function keepPending(except?: string): Promise<void> {
  const pending = listPendingRuns();
  for (const { run, from, remove } of pending) {
    if (run.writer === except) continue;
    try {
      // The write-ahead copy has only a stub of a large scenario. Unless the closed tab had stored the full scenario,
      // the run is lost.
      const stored = await keys(scenarioStore);
      const isWhole = (run.scenarioKeys ?? []).every((key) => stored.includes(key));
      if (isWhole) await storeRecentRun(run, from);
      else noteFailedWrite(run.hash, run.at);
      remove();
    } catch {
      noteFailedWrite(run.hash, run.at);
      // The write failed, so this entry would stay in the write-ahead log. Remove it if a later entry supersedes it;
      // otherwise the log would grow with each reload.
      const later = pending.filter((next) => next.run !== run && next.run.id === run.id);
      if (later.some((next) => isContinuedBy(run, next.run, next.from))) remove();
    }
  }
}

function withAttachedFile(scenario: Scenario, picked: PickedFile): Scenario {
  const attachment = { ...attachmentOf(scenario), picked };
  const processes = scenario.processes.map((process) =>
    process.config['attachment'] ? { ...process, config: { ...process.config, attachment } } : process,
  );
  return { ...scenario, processes };
}

function storeScenario(key: string, scenario: Scenario): Promise<void> {
  const picked = attachmentOf(scenario)?.picked;
  if (!picked) return set(key, scenario, scenarioStore);
  return storeFile(picked, (stored) => set(key, withAttachedFile(scenario, stored), scenarioStore));
}

function restoreScenario(stored: Scenario): Scenario {
  const picked = attachmentOf(stored)?.picked;
  return picked ? withAttachedFile(stored, restoreFile(picked)) : stored;
}

async function storeScenarios(scenarioKeys: readonly string[], scenarios: readonly Scenario[]): Promise<void> {
  for (const [at, key] of scenarioKeys.entries()) {
    if (!(await keys(scenarioStore)).includes(key)) await storeScenario(key, scenarios[at]!);
  }
}

/** Deletes the scenarios with the given keys, except those that a stored run still refers to. */
async function deleteUnused(scenarioKeys: readonly string[] = []): Promise<void> {
  if (scenarioKeys.length === 0) return;
  const used = new Set((await values<RecentRun>(runStore)).flatMap((run) => run.scenarioKeys ?? []));
  await delMany(
    scenarioKeys.filter((key) => !used.has(key)),
    scenarioStore,
  );
}

async function evictViewed(): Promise<void> {
  const viewed = (await all()).filter((run) => run.viewed && run.name === undefined);
  for (const { id } of viewed.slice(VIEWED_MAX)) await deleteRun(id);
}

/** The stored runs, the newest first. Records in the formats of earlier versions are migrated first. */
export async function recentRuns(simulator: Simulator): Promise<readonly RecentRun[]> {
  // If the migration fails, the old record stays for the next visit, and the other runs are still listed.
  await takeLastRun(simulator, (run) => storeRecentRun(run, null)).catch(() => {});
  await keepPending();
  return all();
}

async function all(): Promise<readonly RecentRun[]> {
  const runs = (await values<RecentRun>(runStore))
    .map(withOwnAddress)
    .map(titled)
    .sort((a, b) => b.at - a.at);
  const isNewestThere = (run: RecentRun): boolean => runs.find(({ hash }) => hash === run.hash) === run;
  return runs.map((run) => (hasFailedSince(run.hash, run.at) && isNewestThere(run) ? { ...run, outdated: true } : run));
}

/**
 * Migrates an old record's URL hash. Earlier releases used one URL for all opened files, and two URLs for each lesson.
 */
function withOwnAddress(run: RecentRun): RecentRun {
  return { ...run, hash: run.hash === FILE_HASH ? fileHash(run.id) : normalizeHash(run.hash) };
}

/** Uses the name that the user gave a run as the title of the run's scenario. */
function titled<Run extends KeptRun & Pick<RecentRun, 'name'>>(run: Run): Run {
  const { name: title, recording } = run;
  if (title === undefined) return run;
  const retitled = scenariosInRecording(recording).map(({ text: { en, zh }, ...scenario }) => ({
    ...scenario,
    text: { en: { ...en, title }, zh: { ...zh, title } },
  }));
  return { ...run, recording: withScenarios(recording, retitled) };
}

/**
 * Replaces the scenario stubs in a stored run by the full scenarios from IndexedDB.
 * @returns null if a scenario is missing
 */
export async function withStoredScenarios<Run extends KeptRun>(run: Run): Promise<Run | null> {
  if (!run.scenarioKeys) return run;
  const stored = await getMany<Scenario | undefined>([...run.scenarioKeys], scenarioStore);
  if (!stored.every((scenario) => scenario !== undefined)) return null;
  // Keep the stub's title: the user may have renamed the run since the full scenario was stored.
  const scenarios = scenariosInRecording(run.recording).map(({ text }, at) => ({
    ...restoreScenario(stored[at]!),
    text,
  }));
  return { ...run, recording: withScenarios(run.recording, scenarios) };
}

export async function renameRun(id: string, name: string): Promise<void> {
  const run = await get<RecentRun>(id, runStore);
  if (run) await update<RecentRun>(id, (there = run) => ({ ...there, name }), runStore);
}

export async function deleteRun(id: string): Promise<void> {
  const run = await get<RecentRun>(id, runStore);
  await del(id, runStore);
  await deleteUnused(run?.scenarioKeys);
}

/** Stores a deleted or exported run again. If a different state is stored under its id by now, both are kept. */
export async function restoreRun({ scenarioKeys: _keys, outdated: _outdated, ...run }: RecentRun): Promise<void> {
  const there = await get<RecentRun>(run.id, runStore);
  if (there?.at === run.at) return;
  await storeRecentRun(there ? { ...run, id: `${run.id}-${run.at}` } : run, null);
}
