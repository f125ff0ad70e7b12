// What is kept on a machine: the newest runs, each for itself, and what the page kept before it kept recordings.
import 'fake-indexeddb/auto';
import { createStore, keys } from 'idb-keyval';
import { afterAll, beforeEach, expect, test, vi } from 'vitest';
import { udpCapture } from '../../../workers/io/captures/testing/files.ts';
import { catalog } from '../../../workers/protocols/registry.ts';
import { createSimulator } from '../../../workers/service/simulator.ts';
import { withScenarioOutlines } from './outline.ts';
import { addPendingRun, listPendingRuns } from './pending-runs.ts';
import { withStoredScenarios, deleteRun, storeRecentRun, recentRuns, renameRun } from './recent-runs.ts';
import { exportRuns, importRuns } from './runs-file.ts';
import type { RecentRun } from './types.ts';

const simulator = createSimulator(catalog);
const opened = await simulator.open({ scenario: 'routing-ring' });
if (!opened.ok) throw new Error(opened.problem.key);
const recording = await simulator.export(opened.value.run, 0, 5);

const kept = new Map<string, string>();
vi.stubGlobal('localStorage', {
  getItem: (key: string) => kept.get(key) ?? null,
  setItem: (key: string, value: string) => kept.set(key, value),
  removeItem: (key: string) => kept.delete(key),
  key: (at: number) => [...kept.keys()][at],
  get length() {
    return kept.size;
  },
});
afterAll(() => vi.unstubAllGlobals());

function run(id: string, at: number, writer = 'tab'): RecentRun {
  return { id, at, writer, hash: '#/routing-ring', own: true, recording };
}

const names = async (): Promise<readonly string[]> => (await recentRuns(simulator)).map(({ id }) => id);

beforeEach(async () => {
  for (const id of await names()) await deleteRun(id);
  kept.clear();
});

test('of the runs that were only viewed the newest 30 are kept, and all others stay', async () => {
  for (let at = 1; at <= 40; at++) await storeRecentRun(run(`work ${at}`, at), null);
  await storeRecentRun({ ...run('named', 41), viewed: true }, null);
  await renameRun('named', 'Mine');
  for (let at = 101; at <= 132; at++) await storeRecentRun({ ...run(`viewed ${at}`, at), viewed: true }, null);
  const viewed = Array.from({ length: 30 }, (_, at) => `viewed ${132 - at}`);
  expect(await names()).toEqual([...viewed, 'named', ...Array.from({ length: 40 }, (_, at) => `work ${40 - at}`)]);
});

test('a name outlasts later writes', async () => {
  await storeRecentRun(run('a', 1), null);
  await renameRun('a', 'Mine');
  await storeRecentRun(run('a', 2), null);
  expect(await recentRuns(simulator)).toMatchObject([
    { at: 2, recording: { scenario: { text: { en: { title: 'Mine' } } } } },
  ]);
});

const large = await simulator.openFile({ name: 'large.pcap', bytes: udpCapture(400, 1_400) });
if (!large.ok) throw new Error(large.problem.key);
const capture = await simulator.export(large.value.run, 0, 5);
const storedScenarios = () => keys(createStore('netsplit-scenarios', 'scenarios'));

test('a large scenario is stored once, is not read for the list, and goes with its last run', async () => {
  for (const [id, at] of [
    ['a', 1],
    ['a', 2],
    ['b', 3],
  ] as const) {
    await storeRecentRun({ ...run(id, at), recording: capture }, null);
  }
  expect(await storedScenarios()).toHaveLength(1);
  await deleteRun('b');
  const [record] = await recentRuns(simulator);
  expect(JSON.stringify(record).length).toBeLessThan(5_000);
  expect((await withStoredScenarios(record!))?.recording).toEqual(capture);
  await deleteRun('a');
  expect(await storedScenarios()).toEqual([]);
});

test('an export comes back whole, replaces nothing and doubles nothing', async () => {
  await storeRecentRun({ ...run('large', 1), recording: { ...capture, beside: recording } }, null);
  await storeRecentRun(run('changed', 2), null);
  await storeRecentRun(run('same', 3), null);
  const file = await exportRuns(await recentRuns(simulator));
  await deleteRun('large');
  await storeRecentRun(run('changed', 4), null);
  for (let times = 0; times < 2; times++) expect(await importRuns(file, simulator)).toEqual({ count: 3, failures: [] });
  expect(await names()).toEqual(['changed', 'same', 'changed-2', 'large']);
  expect((await withStoredScenarios((await recentRuns(simulator)).at(-1)!))?.recording).toEqual({
    ...capture,
    beside: recording,
  });
});

test('of a damaged export the sound runs are added, and the others are named by their lines', async () => {
  const lines = [
    {},
    { ...run('a', 1), hash: 'https://example.com/' },
    { ...run('b', 2), recording: { netsplit: 99 } },
    run('c', 3),
  ];
  const file = new Blob([...lines.map((line) => `${JSON.stringify(line)}\n`), '{"id":"cut off']);
  const { failures } = await importRuns(file, simulator);
  expect(failures.map(({ line, problem }) => [line, problem.key])).toEqual([
    [2, 'open.runs.damaged'],
    [3, 'recording.version'],
    [5, 'open.runs.damaged'],
  ]);
  expect(await names()).toEqual(['c']);
});

test('of two tabs that go on with one run, the second does not overwrite the first', async () => {
  const before = run('a', 1, 'before');
  await storeRecentRun(before, null);
  expect(await storeRecentRun(run('a', 2, 'first'), before)).toBe('a');
  expect(await storeRecentRun(run('a', 3, 'first'), before)).toBe('a');
  expect(await storeRecentRun(run('a', 4, 'second'), before)).toBe('a-second');
  expect(await recentRuns(simulator)).toMatchObject([
    { writer: 'second', at: 4 },
    { writer: 'first', at: 3 },
  ]);
});

test('a tab does not overwrite what the writer of its record has added since', async () => {
  const read = run('a', 1, 'first');
  await storeRecentRun(read, null);
  await storeRecentRun(run('a', 2, 'first'), null);
  expect(await storeRecentRun(run('a', 3, 'second'), read)).toBe('a-second');
});

test('what a closed tab has left pending is stored once, and replaces no later state', async () => {
  await storeRecentRun(run('a', 1), null);
  await storeRecentRun(run('b', 4), null);
  addPendingRun({ run: run('a', 2), from: null });
  addPendingRun({ run: run('b', 3), from: null });
  kept.set('netsplit.pending-run damaged', '{"run":');
  expect((await recentRuns(simulator)).map(({ id, at }) => [id, at])).toEqual([
    ['b', 4],
    ['a', 2],
  ]);
  expect(listPendingRuns()).toEqual([]);
});

test('a pending record waits while IndexedDB is full, and the earlier state is marked meanwhile', async () => {
  await storeRecentRun(run('a', 1), null);
  addPendingRun({ run: run('a', 2), from: null });
  const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError');
  });
  expect(await recentRuns(simulator)).toMatchObject([{ at: 1, outdated: true }]);
  put.mockRestore();
  expect((await recentRuns(simulator)).map(({ at, outdated }) => [at, outdated])).toEqual([[2, undefined]]);
});

test('a pending record whose large scenario was never stored replaces nothing', async () => {
  await storeRecentRun(run('a', 1), null);
  addPendingRun({ run: withScenarioOutlines({ ...run('a', 2), recording: capture }), from: null });
  expect(await recentRuns(simulator)).toMatchObject([{ at: 1, outdated: true }]);
  expect(await storedScenarios()).toEqual([]);
});

test('an export holds the drafts, which come back as a stranger’s', async () => {
  await storeRecentRun({ ...run('a', 1), drafts: [{ branch: 0, text: 'parts: {' }] }, null);
  const file = await exportRuns(await recentRuns(simulator));
  await deleteRun('a');
  await importRuns(file, simulator);
  expect(await recentRuns(simulator)).toMatchObject([{ drafts: [{ branch: 0, text: 'parts: {', imported: true }] }]);
});

test('what an earlier version of the page has left is taken over once, with the run beside it', async () => {
  const at = { time: 2_000_000_000, done: 0, order: 0 };
  const crash = { kind: 'crash', node: 'S1' } as const;
  const weights = (of: readonly number[]) => ({ kind: 'configure', process: 'balance', set: { weights: of } }) as const;
  const interventions = [
    { id: 'x', at, do: crash },
    { id: 'y', at: { ...at, order: 1 }, do: weights([2, 1, 1, 1]) },
  ];
  const beside = [{ id: 'z', at: { ...at, order: 1 }, do: weights([1, 1, 1, 5]) }];
  kept.set('netsplit.last-run', JSON.stringify({ scenario: 'balance-unequal', event: 200, interventions, beside }));
  const [taken, ...others] = await recentRuns(simulator);
  expect(others).toEqual([]);
  expect(taken).toMatchObject({ hash: '#/balance-unequal', recording: { playhead: 200 } });
  const actions = taken?.recording.branches.map(({ edit }) => (edit.kind === 'add' ? edit.do : null));
  expect(actions).toEqual([crash, weights([2, 1, 1, 1])]);
  expect(await simulator.openRecording(JSON.parse(JSON.stringify(taken?.recording)))).toMatchObject({ ok: true });
  await deleteRun('last-run');
  expect(await names()).toEqual([]);
});

test('what an earlier version has left runs with the settings that its scenario had then', async () => {
  kept.set('netsplit.last-run', JSON.stringify({ scenario: 'balance-retry-storm', event: 5, interventions: [] }));
  const [taken] = await recentRuns(simulator);
  expect(taken?.recording.scenario).toMatchObject({
    revision: 1,
    processes: [{ config: { attemptTimeout: 300_000_000 } }],
  });
});
