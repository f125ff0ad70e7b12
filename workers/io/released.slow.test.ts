// What the releases saved keeps opening. The fixtures were written by the releases themselves and are never written
// again. In each run of a `links.txt`, with seed 7, a link was cut and then a node crashed.
import { describe, expect, test } from 'vitest';
import { withoutSuggestion, type Scenario } from '../core/model/scenario.ts';
import { getOrInsert } from '../core/util/map.ts';
import { catalog, registry } from '../protocols/registry.ts';
import { createSimulator } from '../service/simulator.ts';
import { decodeText } from './text/encoding.ts';
import { changedProtocols } from './recordings/changed-protocols.ts';
import { readLink } from './recordings/share.ts';
import { openRecording, openScenario, fixture } from './testing/read.ts';
import { ofTwelveFamilies } from './testing/released.ts';

const textOf = (name: string): string => decodeText(fixture(name)).trim();
const read = (link: string) => readLink(link, catalog);

/** A link has today's wording of its scenario, and a file has its own. */
function withoutWording(scenario: Scenario) {
  const { text: _text, source, ...rest } = withoutSuggestion(scenario);
  const { title: _title, watch: _watch, try: _try, ...document } = source?.document ?? {};
  return { ...rest, source: source && { ...source, document } };
}

/**
 * Opens a link, and expects the recorded events unless a protocol has changed.
 * @returns the number of its branches
 */
async function replayed(link: string) {
  const simulator = createSimulator(catalog);
  const opened = await simulator.openLink(link);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  const { run, recorded } = opened.value;
  const { branch, events, digest, changed } = recorded!;
  const isExplained = changed.length > 0 || digest === (await simulator.digest(run, branch, events));
  await simulator.close(run);
  expect(isExplained, 'other events, and no protocol has raised its `behaviour`').toBe(true);
  return opened.value.branches.length;
}

const replays = new Map<string, Promise<number>>();

/** Each release with the revision of its scenarios, and one scenario of each family that it had. */
const releases = [
  { folder: 'release-0.1', revision: 1, saved: ['routing-ring', 'raft-retry', 'balance-weighted'] },
  {
    folder: 'release-0.2',
    revision: 2,
    saved: [
      'routing-policies-two-outcomes',
      'balance-round-robin',
      'raft-small',
      'paxos-two-proposers',
      'message-chunks',
      'commit-count',
      'broker-slow-joiner',
      'coordination-lock-delay',
      'application-fast-clock',
    ],
  },
  { folder: 'release-0.3', revision: expect.any(Number), saved: ofTwelveFamilies },
  // Written by ef13a826, which was released shortly before the version became 0.4.0.
  { folder: 'release-0.4', revision: expect.any(Number), saved: ofTwelveFamilies },
  { folder: 'release-1.0', revision: expect.any(Number), saved: ofTwelveFamilies },
  { folder: 'release-1.1', revision: expect.any(Number), saved: ofTwelveFamilies },
  { folder: 'release-1.2', revision: expect.any(Number), saved: ofTwelveFamilies },
];

describe.each(releases)('$folder', ({ folder, revision, saved }) => {
  const links = new Map(
    textOf(`${folder}/links.txt`)
      .split('\n')
      .map((link) => [link.slice(2, link.indexOf('?')), link]),
  );

  test.each([...links])(
    'a link to %s opens with its branches, and has the same events unless a protocol has changed',
    async (id, link) => {
      const { scenario, seed, interventions, branches, behaviours, branch, events, digest } = await read(link);
      expect({ ...scenario, seed }).toMatchObject({ id, revision, seed: 7 });
      // Several releases have saved the same run. It is played once, and again for each digest that still has to hold.
      const promised = changedProtocols(behaviours, registry).length === 0 && [branch, events, digest];
      const run = JSON.stringify([id, scenario.revision, interventions, branches, promised]);
      expect(await getOrInsert(replays, run, () => replayed(link))).toBe(3);
    },
  );

  test.each(saved)('a recording of %s loses nothing, and has the scenario of its link', async (id) => {
    const { netsplit: _version, ...written } = JSON.parse(textOf(`${folder}/${id}.json`));
    const recording = openRecording(id, fixture(`${folder}/${id}.json`), registry);
    expect(recording).toMatchObject(written);
    const linked = (await read(links.get(id)!)).scenario;
    expect(withoutWording(linked)).toEqual(withoutWording(recording.scenario));
  });

  test.each(saved)('the scenario file of %s loses nothing', (id) => {
    const file = `${folder}/${id}.scenario.json`;
    const written = JSON.parse(textOf(file));
    // A system of 0.3.0 keeps TCP, which was the default then.
    if (folder === 'release-0.3' && written.family === 'system') written.source.document.transport = 'tcp';
    expect(openScenario(id, fixture(file), registry)).toEqual(written);
  });
});

test('a link and a file of one run stay one run after their built-in scenario has changed', async () => {
  const linked = await read(textOf('release-0.1/old-retry-storm.link'));
  const saved = openRecording('file', fixture('release-0.1/old-retry-storm.recording.json'), registry);
  expect(withoutWording(linked.scenario)).toEqual(withoutWording(saved.scenario));
  expect(linked.scenario.processes[0]?.config['attemptTimeout']).toBe(300_000_000);
});

test('a link to two runs keeps both, with the comment and the moved nodes', async () => {
  expect(await read(textOf('release-0.2/two-runs.link'))).toMatchObject({
    comment: 'Compare the queues.',
    positions: { S1: [10, 20] },
    scenario: { id: 'balance', revision: 2 },
    beside: { branch: 2, scenario: { revision: 2, processes: [{ config: { policy: 'least-connections' } }] } },
  });
});

test.each([
  ['release-1.1/added-server', { branches: [{ edit: { at: { time: 500_000_000 }, do: { kind: 'redraw' } } }] }],
  ['release-1.1/joined-instance', { branches: [{ edit: { followUps: [{ do: { kind: 'crash', node: 'api-3' } }] } }] }],
  [
    'release-1.1/edited-system',
    {
      interventions: [{ do: { kind: 'crash', node: 'api-1' } }, { do: { kind: 'crash', node: 'api-2' } }],
      partPositions: { api: { length: 2 }, cache: { length: 2 }, users: { length: 2 } },
    },
  ],
  ['release-1.2/sent-write', { branches: [{ edit: { do: { kind: 'request', request: { data: 'x ← 1' } } } }] }],
  [
    'release-1.2/crashed-part',
    {
      branches: [
        { edit: { target: { part: 'api' } } },
        { edit: { target: { part: 'api' }, continues: true } },
        { edit: { do: { kind: 'request', node: 'users' } } },
      ],
    },
  ],
])('%s keeps its edits, as a file and as a link', async (name, edits) => {
  const [file, link] = [`${name}.json`, textOf(`${name}.link`)];
  const { netsplit: _version, ...written } = JSON.parse(textOf(file));
  const recording = openRecording(name, fixture(file), registry);
  expect(recording).toMatchObject(written);
  const linked = await read(link);
  expect(linked).toMatchObject(edits);
  expect([linked.branches, linked.partPositions]).toEqual([recording.branches, recording.partPositions]);
  await replayed(link);
});
