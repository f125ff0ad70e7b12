// A recording that the page exports, and a link that it shares, run the same at the terminal.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { builtinScenarios, catalog } from '../../../protocols/registry.ts';
import { createSimulator } from '../../../service/simulator.ts';
import { say, temporaryFile, temporaryFolder } from '../../testing/terminal.ts';

test('a branch in which a link is cut by hand', { timeout: 60_000 }, async () => {
  const simulator = createSimulator(catalog);
  const opened = await simulator.open({ scenario: 'routing-ring', seed: 3 });
  if (!opened.ok) throw new Error(opened.problem.key);
  const { run, scenario } = opened.value;
  const [link] = scenario.topology.links;
  const branched = await simulator.branch(run, 0, {
    kind: 'add',
    at: { time: 12_000_000_000, done: 0, order: 0 },
    do: { kind: 'cut', link: link?.id ?? '' },
  });
  if (!branched.ok) throw new Error(branched.problem.key);
  const recording = await simulator.export(run, branched.value.branch, 100);
  const shared = await simulator.share(run, branched.value.branch, 100);
  await simulator.close(run);
  expect(recording.branches.map(({ edit }) => edit.kind)).toEqual(['add']);
  for (const source of [
    temporaryFile('recording.json', JSON.stringify(recording)),
    shared ?? '',
    `https://example.org/netsplit/${shared}`,
  ]) {
    const { status, out } = await say(['replay', source, '--json']);
    const told = JSON.parse(out) as { readonly digest: string; readonly recorded: string };
    // How much of the tape was known when it was shared depends on the machine.
    expect([status, told]).toEqual([
      0,
      expect.objectContaining({ scenario: 'routing-ring', seed: 3, same: true, changed: [] }),
    ]);
    expect(told.digest).toBe(told.recorded);
  }
});

const fixtureFile = (name: string): string => path.join(import.meta.dirname, '../../../io/fixtures', name);

async function json(...args: string[]) {
  const { status, out } = await say([...args, '--json']);
  return { status, ...JSON.parse(out) };
}

/** The recording of a failure that a hunt finds today. */
async function failure() {
  const file = path.join(temporaryFolder(), 'failure.json');
  await say(['hunt', 'raft-chaos', '--seeds', '2..2', '--bug', 'term-not-persisted', '--out', file]);
  return { file, recording: JSON.parse(readFileSync(file, 'utf8')) };
}

test('the violation of a recording happens again, in `replay` as in `run`', async () => {
  const { file, recording } = await failure();
  const [replayed, ran] = [await json('replay', file), await json('run', file)];
  expect(replayed).toMatchObject({
    status: 0,
    same: true,
    scenarioChanged: false,
    recordedViolations: recording.violations,
  });
  expect(replayed.violations[0]).toMatchObject(recording.violations[0]);
  expect(ran).toMatchObject({ status: 1, seed: 2, violations: expect.arrayContaining(replayed.violations) });
  expect((await say(['replay', file])).out).toContain(
    `The recorded violation of ${recording.violations[0].invariant} still happens`,
  );
});

test('a violation that no longer happens is named', async () => {
  const { recording } = await failure();
  const mended = temporaryFile(
    'mended.json',
    JSON.stringify({ ...recording, scenario: { ...recording.scenario, bugs: [] } }),
  );
  expect((await say(['replay', mended])).out).toMatch(
    /The recorded violation of raft\.\S+ \(at [\d.]+ s\) no longer happens\./,
  );
});

test('a violation is found also where it now comes after the recorded events', async () => {
  const { recording } = await failure();
  const shorter = temporaryFile('shorter.json', JSON.stringify({ ...recording, events: 10, playhead: 9 }));
  expect(await json('replay', shorter)).toMatchObject({
    status: 1,
    events: 10,
    violations: expect.arrayContaining([expect.objectContaining(recording.violations[0])]),
  });
});

test('a recording of version 2 or 3 names no violation, and is told whether one happens', async () => {
  const gone = fixtureFile('release-0.1/old-failure.recording.json');
  expect(await json('replay', gone)).toMatchObject({
    status: 1,
    same: false,
    changed: ['raft', 'kv', 'network'],
    violations: [],
    recordedViolations: null,
  });
  expect((await say(['replay', gone])).out).toContain('if it was saved for a violation, that no longer happens');
  expect((await say(['replay', fixtureFile('release-0.2/hunt-failure.json')])).out).toContain(
    'This run violates raft.term-monotonic',
  );
});

test('an old link and its file give one digest, and say that their built-in scenario has changed', async () => {
  const link = readFileSync(fixtureFile('release-0.1/old-retry-storm.link'), 'utf8').trim();
  const file = fixtureFile('release-0.1/old-retry-storm.recording.json');
  const linked = await json('replay', link);
  expect(linked).toMatchObject({ changed: ['balance'], scenarioChanged: true });
  expect(await json('replay', file)).toEqual(linked);
  expect((await json('run', link, '--events', String(linked.events))).digest).toBe(linked.digest);
});

test('`run` goes on to an intervention and a playhead that lie beyond the horizon', async () => {
  const scenario = builtinScenarios.find(({ id }) => id === 'routing-ring')!;
  const recording = {
    netsplit: 4,
    scenario,
    seed: 1,
    interventions: [],
    branches: [],
    branch: 0,
    playhead: -1,
    behaviours: {},
    events: 0,
  };
  const crash = {
    id: 'late',
    at: { time: 3 * scenario.horizon, done: 0, order: 0 },
    do: { kind: 'crash', node: scenario.topology.nodes[0]!.id },
  };
  const ran = (change: object) => json('run', temporaryFile('late.json', JSON.stringify({ ...recording, ...change })));
  expect((await ran({ interventions: [crash] })).time).toBeGreaterThanOrEqual(crash.at.time);
  expect((await ran({ playhead: 19_999, events: 20_000 })).events).toBe(20_000);
});

test('`run` says that a recording may play differently, and that it leaves out a second run', async () => {
  const codesOf = async (name: string) =>
    (await json('run', name, '--events', '1')).warnings.map(({ code }: { code: string }) => code);
  expect(await codesOf(fixtureFile('release-0.1/raft-retry.json'))).toEqual(['protocols-changed']);
  expect(await codesOf(readFileSync(fixtureFile('release-0.2/two-runs.link'), 'utf8'))).toContain('second-run-ignored');
});

test('a file that holds a link is read as that link, and `replay` says that it leaves out a second run', async () => {
  const file = fixtureFile('release-0.2/two-runs.link');
  const link = readFileSync(file, 'utf8');
  const replayed = await say(['replay', file]);
  expect(replayed).toEqual(await say(['replay', link]));
  expect(replayed.out).toContain('only the first is run');
  expect((await json('run', file, '--events', '9')).digest).toBe((await json('run', link, '--events', '9')).digest);
});
