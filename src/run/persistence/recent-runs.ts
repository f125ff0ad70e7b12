/** The runs that this browser keeps in IndexedDB: each is a record of its own. */
import { del, delMany, get, getMany, keys, set, update, values } from 'idb-keyval';
import type { Simulator } from '../../../workers/service/contract.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { storeIn } from './database.ts';
import { FILE_HASH, fileHash } from './route.ts';
import { hasFailedSince } from './failed-writes.ts';
import { takeLastRun } from './last-run.ts';
import { outlined, scenariosOf, withScenarios } from './outline.ts';
import type { RecentRun } from './types.ts';
import type { KeptRun } from '../state/source.ts';

export { deletePendingFile, pendingFileAt, storePendingFile } from './pending-file.ts';

/** Of the runs that were only viewed, so many are kept: the newest. */
const VIEWED_MAX = 30;

const runStore = storeIn('netsplit', 'runs');
const scenarioStore = storeIn('netsplit-scenarios', 'scenarios');

/**
 * Keeps a run under its id, unless another tab has gone on with it since: then nothing is written.
 * @param from who wrote what this run goes on with
 * @returns whether it is kept
 */
export async function keep(run: RecentRun, from: string | null): Promise<boolean> {
  const record = outlined(run);
  const { scenarioKeys = [] } = record;
  let before: RecentRun | undefined;
  let kept = false;
  const replace = (there: RecentRun | undefined): RecentRun => {
    before = there;
    kept = there === undefined || there.writer === run.writer || there.writer === from;
    if (there && !kept) return there;
    return there?.name === undefined ? record : { ...record, name: there.name };
  };
  try {
    // The scenarios go first, so that no record names one that is missing.
    await storeScenarios(scenarioKeys, scenariosOf(run.recording));
    await update(run.id, replace, runStore);
  } catch (error) {
    await deleteUnused(scenarioKeys);
    throw error;
  }
  if (before) await deleteUnused(before.scenarioKeys?.filter((key) => !scenarioKeys.includes(key)));
  else await evictViewed();
  return kept;
}

async function storeScenarios(scenarioKeys: readonly string[], scenarios: readonly Scenario[]): Promise<void> {
  for (const [at, key] of scenarioKeys.entries()) {
    if (!(await keys(scenarioStore)).includes(key)) await set(key, scenarios[at], scenarioStore);
  }
}

/** Deletes those of these scenarios that no record names. */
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

/** The records, the newest first. What an earlier version of the page has left is taken over. */
export async function recentRuns(simulator: Simulator): Promise<readonly RecentRun[]> {
  // After a failure it is still there for the next visit, and the other runs can be listed.
  await takeLastRun(simulator, (run) => keep(run, null)).catch(() => {});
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

/** Earlier versions kept every file at one address. */
function withOwnAddress(run: RecentRun): RecentRun {
  return run.hash === FILE_HASH ? { ...run, hash: fileHash(run.id) } : run;
}

/** The name that a run was given is the title of its scenario. */
function titled<Run extends KeptRun & Pick<RecentRun, 'name'>>(run: Run): Run {
  const { name: title, recording } = run;
  if (title === undefined) return run;
  const retitled = scenariosOf(recording).map(({ text: { en, zh }, ...scenario }) => ({
    ...scenario,
    text: { en: { ...en, title }, zh: { ...zh, title } },
  }));
  return { ...run, recording: withScenarios(recording, retitled) };
}

/** A record with its scenarios in place of their outlines. @returns null where they are not stored */
export async function completed<Run extends KeptRun>(run: Run): Promise<Run | null> {
  if (!run.scenarioKeys) return run;
  const stored = await getMany<Scenario | undefined>([...run.scenarioKeys], scenarioStore);
  if (!stored.every((scenario) => scenario !== undefined)) return null;
  // An outline has the present title.
  const scenarios = scenariosOf(run.recording).map(({ text }, at) => ({ ...stored[at]!, text }));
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

/** Adds a completed run that was deleted or exported. Where its id has another state by now, both are kept. */
export async function restoreRun({ scenarioKeys: _keys, outdated: _outdated, ...run }: RecentRun): Promise<void> {
  const there = await get<RecentRun>(run.id, runStore);
  if (there?.at === run.at) return;
  await keep(there ? { ...run, id: `${run.id}-${run.at}` } : run, null);
}
