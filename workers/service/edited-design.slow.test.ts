// The user's faults stay through an edit of the design.
import { expect, test } from 'vitest';
import { listHit, type Intervention, type Target } from '../core/model/intervention.ts';
import { SECOND } from '../core/model/time.ts';
import type { JsonObject } from '../core/util/json.ts';
import { loadRecording, recordedScenario } from '../io/recordings/recording.ts';
import { readLink, writeLink } from '../io/recordings/share.ts';
import { applySettings } from '../io/scenarios/settings.ts';
import { shortFormOf } from '../io/scenarios/short/describe.ts';
import { catalog, registry } from '../protocols/registry.ts';
import { keptBy, listDropped, recordedBranches, type Result, type BranchEdit, type BranchInfo } from './contract.ts';
import { createSimulator } from './simulator.ts';

function valueOf<Value>(answer: Result<Value>): Value {
  if (!answer.ok) throw new Error(JSON.stringify(answer.problem));
  return answer.value;
}

const shop = (api: JsonObject = {}, name = 'api'): JsonObject => ({
  until: '3s',
  parts: { users: { is: 'clients', rate: '10/s', calls: name }, [name]: { is: 'service', ...api } },
});
const crash = (node: string): Intervention => ({ kind: 'crash', node });
const partition = (...links: string[]): Intervention => ({ kind: 'partition', cuts: links.map((link) => ({ link })) });
const both = [crash('api-1'), crash('api-2')];
const hit = ({ interventions }: Pick<BranchInfo, 'interventions'>) => interventions.flatMap((each) => listHit(each.do));

async function open(first: JsonObject) {
  const simulator = createSimulator(catalog);
  const info = valueOf(await simulator.open({ scenario: valueOf(await simulator.expand(first)), seed: 7 }));
  const branches = [...info.branches];
  const apply = async (edit: BranchEdit) => {
    branches.push(valueOf(await simulator.branch(info.run, branches.length - 1, edit)));
    return branches.at(-1)!;
  };
  return {
    ...info,
    simulator,
    branches,
    apply,
    /** As the page does: without a target, the actions select one. */
    act: async (asked: Intervention | Intervention[], target?: Target, time = SECOND) => {
      const actions = [asked].flat().map((each) => ({ do: each, ...(target && { target }) }));
      const place = { run: info.run, branch: branches.length - 1 };
      for (const action of await simulator.selectTargets(place, time, actions)) {
        await apply({ ...action, kind: 'add', at: { time, done: 0, order: 0 } });
      }
      return branches.at(-1)!;
    },
    edit: (document: JsonObject) => apply({ kind: 'draw', do: { kind: 'source', source: { document }, rerun: true } }),
    answer: async () => valueOf(await simulator.answer(info.run, branches.length - 1, { kind: 'without' }))!,
  };
}

test.each<[string, JsonObject, JsonObject, Intervention, Intervention]>([
  ['a crash stays with more workers', shop(), shop({ workers: 5 }), crash('api'), crash('api')],
  ['a crash hits the first of more instances', shop(), shop({ count: 3 }), crash('api'), crash('api-1')],
  [
    'a crash hits the first autoscaled instance',
    shop(),
    shop({ count: { min: 1, max: 3 } }),
    crash('api'),
    crash('api-1'),
  ],
  ['a crash hits the only instance left', shop({ count: 3 }), shop(), crash('api-1'), crash('api')],
  ['a crash follows a new name', shop({ count: 2 }), shop({ count: 2 }, 'web'), crash('api-2'), crash('web-2')],
  [
    'a cut follows its ends',
    shop(),
    shop({ count: 2 }),
    { kind: 'cut', link: 'users-api' },
    { kind: 'cut', link: 'users-api-1' },
  ],
  [
    'a partition of two parts stays whole',
    shop(),
    shop({ count: 2 }),
    partition('users-api'),
    partition('users-api-1', 'users-api-2'),
  ],
  [
    'a partition of one instance spares new ones',
    shop({ count: 2 }),
    shop({ count: 3 }),
    partition('users-api-2'),
    partition('users-api-2'),
  ],
])('%s', async (_title, before, after, fault, expected) => {
  const { act, edit } = await open(before);
  await act(fault);
  expect((await edit(after)).interventions).toMatchObject([{ at: { time: SECOND }, do: expected }]);
});

test.each([
  ['eu', ['api-1', 'api-2', 'api-3']],
  [
    ['eu', 'us'],
    ['api-1', 'api-3'],
  ],
])('the loss of the region eu hits, of three instances in %j, %j', async (region, nodes) => {
  const { act, edit } = await open(shop({ count: 2, region: 'eu' }));
  await act(both, { region: 'eu' });
  expect((await edit(shop({ count: 3, region }))).interventions.map((each) => each.do)).toEqual(nodes.map(crash));
});

const three = ['api-1', 'api-2', 'api-3'];
const inEurope = (count: number) => shop({ count, region: 'eu' });

test.each<[string, JsonObject, Intervention[], Target | undefined, JsonObject, string[]]>([
  ['a part', inEurope(2), both, { part: 'api' }, shop({ count: 3, region: ['eu', 'us'] }), three],
  ['a part that shrinks', inEurope(2), both, { part: 'api' }, shop(), ['api']],
  ['a renamed part', shop({ count: 2 }), both, { part: 'api' }, shop({ count: 2 }, 'web'), ['web-1', 'web-2']],
  ['a renamed region', inEurope(2), both, { region: 'eu' }, shop({ count: 3, region: 'west' }), three],
  ['a region of one server', inEurope(1), [crash('api')], { region: 'eu' }, inEurope(3), three],
  ['all instances together', shop({ count: 2 }), both, undefined, shop({ count: 3 }), three],
  ['the only server of a region', inEurope(1), [crash('api')], undefined, inEurope(3), ['api-1']],
  ['one server of a region', inEurope(2), [crash('api-2')], undefined, inEurope(3), ['api-2']],
])('a crash of %s keeps its meaning through an edit', async (_title, before, crashes, target, after, expected) => {
  const { act, edit } = await open(before);
  await act(crashes, target);
  const edited = await edit(after);
  expect(hit(edited)).toEqual(expected);
  expect(keptBy(edited.edit)).toMatchObject({ dropped: [] });
  expect(keptBy(edited.edit)?.spared).toBeUndefined();
});

test('crashes of single instances stay so, and the new instance is said to be spared', async () => {
  const { act, edit } = await open(inEurope(2));
  for (const each of both) await act(each);
  const edited = await edit(inEurope(3));
  expect([hit(edited), keptBy(edited.edit)?.spared]).toEqual([['api-1', 'api-2'], ['api-3']]);
});

test('the restart of the last instance of a crashed part also restarts those of each later edit', async () => {
  const { act, edit } = await open(shop({ count: 2 }));
  await act(both);
  for (const node of ['api-1', 'api-2']) await act({ kind: 'restart', node }, undefined, 2 * SECOND);
  expect(hit(await edit(shop({ count: 3 })))).toEqual([...three, ...three]);
  expect(hit(await edit(shop({ count: 4 })))).toEqual([...three, 'api-4', ...three, 'api-4']);
  expect(keptBy((await edit(shop({ count: 2 }))).edit)).toMatchObject({ dropped: [] });
});

test('a suggested crash of a part hits the instances of a later edit', async () => {
  const suggestion = { at: '1s', do: { crash: 'api', for: '1s' } };
  const { simulator, run, scenario, apply, edit } = await open({ ...shop({ count: 2 }), suggestion });
  for (const each of valueOf(await simulator.planSuggestion(run, 0, scenario.suggestion!, 0)).edits) await apply(each);
  expect(hit(await edit(shop({ count: 3 })))).toEqual([...three, ...three]);
});

test('a target is kept in a file, a link and a text, and changes no digest', async () => {
  const { simulator, run, act } = await open(shop({ count: 2 }));
  const exported = await simulator.export(run, (await act(both)).branch, 0);
  const file = await loadRecording(JSON.parse(JSON.stringify(exported)), catalog);
  const link = await readLink((await writeLink(exported, catalog))!, catalog);
  const { document } = shortFormOf(recordedScenario(file, registry), registry);
  const text = valueOf(await simulator.expand(document));
  for (const saved of [recordedScenario(file, registry), recordedScenario(link, registry), text]) {
    expect(hit(applySettings(saved, { set: { 'api.count': 3 } }, registry))).toEqual(three);
  }
  const plain = await open(shop({ count: 2 }));
  for (const each of both) await plain.act(each);
  expect(await simulator.digest(run, 2, 200)).toBe(await plain.simulator.digest(plain.run, 2, 200));
});

test('a fault outlasts a half-built system, and the answer compares with the last one that ran', async () => {
  const { act, edit, answer } = await open(shop());
  const crashed = await act(crash('api'));
  expect((await edit(shop({ calls: 'nobody' }))).facts!.scenario.topology.nodes).toEqual([]);
  expect(await answer()).toBeNull();
  expect((await edit(shop({ workers: 5 }))).interventions).toEqual(crashed.interventions);
  expect((await answer()).without).toBe(crashed.branch);
});

test('a fault whose target is gone is listed, and the edit gets the answer that it has without that fault', async () => {
  const [faulty, healthy] = [await open(shop({ count: 3 })), await open(shop({ count: 3 }))];
  await faulty.act(crash('api-3'));
  expect(keptBy((await faulty.edit(shop({ count: 2 }))).edit)!.dropped).toMatchObject([{ do: crash('api-3') }]);
  await healthy.edit(shop({ count: 2 }));
  expect(await faulty.answer()).toEqual({ ...(await healthy.answer()), without: 1 });
});

test('a setting that was changed during the run stays, until an edit changes that setting', async () => {
  const { act, edit } = await open(shop());
  await act({ kind: 'configure', node: 'api', process: 'service', set: { workers: 1 } });
  expect((await edit(shop({ count: 2 }))).interventions).toMatchObject([{ do: { node: 'api-1' } }]);
  const kept = keptBy((await edit(shop({ count: 2, workers: 9 }))).edit);
  expect(kept).toMatchObject({ interventions: [], dropped: [{ do: { kind: 'configure' } }] });
});

test('an event of the file that was removed from the run stays out, until it is edited', async () => {
  const events = [{ at: '2s', crash: 'api' }];
  const { scenario, apply, edit } = await open({ ...shop(), events });
  await apply({ kind: 'remove', id: scenario.interventions[0]!.id });
  expect((await edit({ ...shop({ count: 2 }), events })).interventions).toEqual([]);
  expect((await edit({ ...shop(), events: [{ at: '1s', crash: 'api' }] })).interventions).toHaveLength(1);
});

test('an edited design opens again with its fault and its seed, with or without the earlier designs', async () => {
  const { simulator, run, scenario, branches, act, edit } = await open(shop());
  await act(crash('api'));
  const { branch, interventions } = await edit(shop({ count: 2 }));
  const exported = await simulator.export(run, branch, 0);
  for (const recording of [exported, { ...exported, ...recordedBranches(scenario, branches, branch) }]) {
    const opened = valueOf(await simulator.openRecording(recording));
    expect(opened.branches.at(-1)!.interventions).toEqual(interventions);
    expect(await simulator.digest(opened.run, recording.branch, 60)).toBe(await simulator.digest(run, branch, 60));
  }
  expect(exported.seed).toBe(7);
});

test.each<[string, JsonObject, JsonObject]>([
  ['a crash', shop(), { crash: 'api' }],
  ['a setting', shop(), { configure: 'api', set: { errors: '100%' } }],
  ['a crash of 24 instances', shop({ count: 24 }), { crash: 'api' }],
])('%s with `for` does the same as a suggestion and as an event, and gets one answer', async (_what, system, fault) => {
  const lasting = { ...fault, for: '1s' };
  const { simulator, run, scenario, branches, apply, answer } = await open({
    ...system,
    suggestion: { at: '1s', do: lasting },
  });
  for (const edit of valueOf(await simulator.planSuggestion(run, 0, scenario.suggestion!, 0)).edits) await apply(edit);
  const { interventions } = valueOf(await simulator.expand({ ...system, events: [{ at: '1s', ...lasting }] }));
  expect(branches.at(-1)).toMatchObject({
    forkTime: SECOND,
    interventions: interventions.map(({ id: _id, ...event }) => event),
  });
  expect(await answer()).toMatchObject({ isSuggested: true, without: 0 });
});

test('the steps of an edit label the earlier crash', async () => {
  const { act, edit, simulator, run } = await open(shop({ count: 2, workers: 1, work: '10ms' }));
  await act(crash('api-1'));
  const { branch } = await edit(shop({ count: 2, workers: 1, work: '400ms' }));
  const told = JSON.stringify((await simulator.keySteps(run, branch))!.steps.map(({ sentence }) => sentence));
  expect(told.match(/[^"]*crashes/g)).toEqual(['Your earlier action: api-1 crashes']);
});

test('the steps and the answer of an added event begin at that event, and not at an earlier crash', async () => {
  const design = {
    until: '12s',
    parts: { ...(shop({ count: 2 })['parts'] as JsonObject), db: { is: 'cache', count: 2 } },
  };
  const { act, edit, answer, simulator, run } = await open(design);
  await act([crash('db-1'), crash('db-2')]);
  const { branch } = await edit({ ...design, events: [{ at: '4s', 'rolling-restart': 'api', down: '1s' }] });
  const { steps } = (await simulator.keySteps(run, branch))!;
  expect(steps[1]).toMatchObject({ sentence: { en: 'api-1 crashes.' }, first: { time: 4 * SECOND } });
  expect((await answer()).from).toBe(4 * SECOND);
});

test('a step tells that the control plane starts a crashed instance again', async () => {
  const { act, simulator, run } = await open({ ...shop({ count: 2, restartBackOff: '10s' }), until: '8s' });
  const { branch } = await act(crash('api-1'));
  const { steps } = (await simulator.keySteps(run, branch))!;
  expect(JSON.stringify(steps)).toContain('The control plane starts api-1.');
});

test('a step tells that restart also if a rolling update starts other instances', async () => {
  const events = [{ at: '10s', 'rolling-update': 'api' }];
  const { act, simulator, run } = await open({ ...shop({ count: 2, restartBackOff: '10s' }), events, until: '20s' });
  const { branch } = await act(crash('api-1'));
  const { steps } = (await simulator.keySteps(run, branch))!;
  expect(JSON.stringify(steps)).toContain('The control plane starts api-1.');
});

test('an added event is the user’s action, also at the time of an earlier one', async () => {
  const design = shop({ count: 2 });
  const { act, edit, simulator, run } = await open(design);
  await act({ kind: 'pause', node: 'api-2' });
  const { branch } = await edit({ ...design, events: [{ at: '1s', crash: 'api-1' }] });
  const { steps } = (await simulator.keySteps(run, branch))!;
  expect(JSON.stringify(steps)).toContain('"api-1 crashes."');
});

test('the steps of a run that a setting has reopened begin with that change, and label the scripted faults', async () => {
  const simulator = createSimulator(catalog);
  const { run } = valueOf(await simulator.open({ scenario: 'broker-work-queue', set: { prefetch: 1 } }));
  const { steps } = (await simulator.keySteps(run, 0, undefined, true))!;
  const sentences = steps.map(({ sentence }) => JSON.stringify(sentence));
  expect(sentences[0]).toContain('The run starts again');
  expect(sentences).toContainEqual(expect.stringMatching(/Scenario event: .*crashes/));
});

test('the steps of an added instance tell that the crash of its part hits it too', async () => {
  const { act, edit, simulator, run } = await open(shop({ count: 2 }));
  await act(both);
  const { branch } = await edit(shop({ count: 3 }));
  const told = JSON.stringify((await simulator.keySteps(run, branch))!.steps.map(({ sentence }) => sentence));
  expect(told.match(/[^"]*crash[^"]*/g)).toEqual(['Your earlier action: api-1, api-2 and api-3 crash.']);
});

test('a full list of steps after a changed setting keeps the earlier cut', async () => {
  const simulator = createSimulator(catalog);
  const { run } = valueOf(await simulator.open({ scenario: 'paxos-multi' }));
  const cut = partition('S1-S2', 'S1-S3', 'S1-S4', 'S1-S5');
  await simulator.branch(run, 0, { kind: 'add', at: { time: SECOND / 5, done: 0, order: 0 }, do: cut });
  await simulator.branch(run, 1, { kind: 'draw', do: { kind: 'settings', set: { heartbeatInterval: SECOND / 5 } } });
  const { steps } = (await simulator.keySteps(run, 2))!;
  expect(steps).toHaveLength(7);
  expect(steps.map(({ sentence }) => sentence)).toContainEqual(
    expect.objectContaining({ en: 'Your earlier action: S1 is cut off from the others.' }),
  );
});

test('a fault whose server a setting removes is left out of both runs, so the setting gets no credit for it', async () => {
  const simulator = createSimulator(catalog);
  const { run } = valueOf(await simulator.open({ scenario: 'balance-plain-or-weighted' }));
  await simulator.branch(run, 0, { kind: 'add', at: { time: SECOND, done: 0, order: 0 }, do: crash('S3') });
  const set = { speeds: [1, 1], weights: [2, 1] };
  const edited = valueOf(await simulator.branch(run, 1, { kind: 'draw', do: { kind: 'settings', set } }));
  expect(listDropped(edited).map((each) => each.do)).toEqual([crash('S3')]);
  const { figures } = valueOf(await simulator.answer(run, edited.branch, { kind: 'without' }))!;
  expect(figures.find(({ name }) => name === 'failed')?.without ?? 0).toBe(0);
});
