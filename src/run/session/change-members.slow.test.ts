// A run that begins again with one member more or fewer.
import { expect, onTestFinished, test } from 'vitest';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { changesIn } from '../../../workers/core/model/members.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import type { JsonObject } from '../../../workers/core/util/json.ts';
import { expandShort } from '../../../workers/io/scenarios/short/describe.ts';
import { catalog, registry } from '../../../workers/protocols/registry.ts';
import { createSimulator } from '../../../workers/service/simulator.ts';
import { loadAppearances } from '../../base/protocols/appearance.ts';
import { copyOf, removalOf } from '../actions/actions.ts';
import { scenarioOfBranch } from '../state/branch-scenario.ts';
import { runningClock } from '../testing/fake-clock.ts';
import { FakeWorker } from '../testing/fake-worker.ts';
import { connectToWorker } from '../worker/client.ts';
import { createSession } from './create-session.ts';
import { createPair } from './pair.ts';

await loadAppearances(registry.map(({ protocol }) => protocol.name));

const shop = (api: JsonObject, more: JsonObject = {}): JsonObject => ({
  until: '3s',
  parts: { users: { is: 'clients', rate: '20/s', calls: 'api' }, api: { is: 'service', count: 3, ...api } },
  ...more,
});
const add = (id: string) => copyOf([{ id, label: id }]);
const remove = (...ids: string[]) => removalOf(ids.map((id) => ({ id, label: id })));

async function change(
  given: string | JsonObject,
  action: Intervention,
  faults: Intervention[] = [],
  meansDesign = true,
) {
  const scenario = typeof given === 'string' ? given : expandShort(given, registry).scenario;
  const client = connectToWorker(() => new FakeWorker(createSimulator(catalog)));
  const options = { clock: runningClock(), reducedMotion: () => true, paused: true };
  const opened = await createSession(client, { kind: 'scenario', request: { scenario } }, options);
  if (!opened.ok) throw new Error(opened.problem.key);
  const session = opened.value;
  onTestFinished(() => session.close());
  await new Promise((resolve) => session.player.onFrame(resolve));
  for (const [order, fault] of faults.entries()) {
    await session.edit({ kind: 'add', at: { time: SECOND, done: 0, order }, do: fault });
  }
  session.store.setState({ showsWeakSpots: meansDesign });
  await session.act(action);
  const state = session.store.getState();
  const { steps } = (await session.simulator.keySteps(state.info.run, state.branch))!;
  return { ...scenarioOfBranch(state, state.branch), steps, says: state.problem, session };
}

test('the steps of a run that starts again begin with its new member', async () => {
  const { steps } = await change('paxos-round', add('S3'));
  expect(steps[0]!.sentence).toMatchObject({ en: 'The run starts again, with S6 added.' });
});

test('a removed instance takes its faults along, and the others keep theirs under their new names', async () => {
  const { interventions, says } = await change(shop({}), remove('api-2'), [
    { kind: 'crash', node: 'api-2' },
    { kind: 'partition', cuts: [{ link: 'users-api-2' }] },
    { kind: 'pause', node: 'api-3' },
    { kind: 'cut', link: 'users-api-3' },
  ]);
  expect(interventions.map((each) => each.do)).toEqual([
    { kind: 'pause', node: 'api-2' },
    { kind: 'cut', link: 'users-api-2' },
  ]);
  expect(says).toMatchObject({ args: { gone: ['api-2'] }, findings: [{ args: { moves: ['api-3 → api-2'] } }] });
});

test('events, links and regions in the text follow their instances', async () => {
  const slow = (node: string) => ({ at: '0s', configure: node, set: { work: '1s' } });
  const far = (node: string) => ({ ends: ['users', node], latency: '9ms' });
  const events = [
    slow('api-2'),
    slow('api-3'),
    { at: '1s', cut: ['users', 'api-2'] },
    { at: '2s', crash: ['api-1', 'api-2'] },
  ];
  const before = shop({ region: ['eu', 'us'] }, { events, links: { pairs: [far('api-2'), far('api-3')] } });
  const { source, interventions } = await change(before, remove('api-2'));
  expect(source!.document).toEqual(
    shop(
      { count: 2, region: ['eu', 'eu'] },
      { events: [slow('api-2'), { at: '2s', crash: ['api-1'] }], links: { pairs: [far('api-2')] } },
    ),
  );
  expect(interventions.map((each) => each.do)).toMatchObject([{ node: 'api-2' }, { node: 'api-1' }]);
});

test('the only instance that is left has the name of its part', async () => {
  const { interventions } = await change(shop({}), remove('api-1', 'api-2'), [{ kind: 'crash', node: 'api-3' }]);
  expect(interventions).toMatchObject([{ do: { node: 'api' } }]);
});

test('Remove on a control plane takes no instance', async () => {
  const { says } = await change(shop({ deregisterAfter: '5s' }), remove('api-control'));
  expect(says).toMatchObject({ key: 'members.last' });
});

test('the shards of a database stay in their regions when their monitors go', async () => {
  const before = shop({ is: 'database', count: 2, shards: 2, region: ['a', 'b', 'c'] });
  const { nodes } = expandShort(before, registry).scenario.topology;
  const { topology } = await change(before, remove('api-1-1'));
  const regions = nodes.flatMap(({ id, region }) => (/^api-\d-2$/.test(id) ? region : []));
  expect(regions).toEqual(['b', 'b']);
  expect(topology.nodes.flatMap(({ id, region }) => (id === 'users' ? [] : region))).toEqual(regions);
});

test('the last instance of a region takes the events of that region along', async () => {
  const before = shop({ region: ['a', 'b', 'c'] }, { events: [{ at: '1s', crash: 'a' }] });
  expect((await change(before, remove('api-1'))).source!.document).toEqual(shop({ count: 2, region: ['b', 'c'] }));
});

test('a suggestion loses only its entry that names the removed instance', async () => {
  const before = shop(
    {},
    { try: 'What if?', suggestion: { do: { crash: 'api-3' }, select: 'api-1', answer: 'This.' } },
  );
  const { source } = await change(before, remove('api-1'));
  expect(source!.document['suggestion']).toEqual({ do: { crash: 'api-2' }, answer: 'This.' });
});

test('a join with a later crash of its part outlasts the next action, and is undone in one step', async () => {
  const design = shop({}, { events: [{ at: '2s', crash: 'api' }] });
  const { session, interventions } = await change(design, add('api'), [{ kind: 'pause', node: 'api-1' }], false);
  const present = () => scenarioOfBranch(session.store.getState(), session.store.getState().branch).interventions;
  expect(interventions.map((each) => each.do)).toContainEqual({ kind: 'crash', node: 'api-4' });
  await session.act({ kind: 'resume', node: 'api-1' });
  expect(present()).toHaveLength(interventions.length + 1);
  session.undo();
  session.undo();
  await expect.poll(present).toHaveLength(interventions.length - 2);
});

test.each<[string, number, Intervention[], JsonObject[]]>([
  ['skips the removal of an instance that it lacks', 2, [remove('api-3')], []],
  ['removes those of the instances that it has', 2, [remove('api-2', 'api-3')], [{ node: 'api-2' }]],
  ['removes its first instance under its own name', 1, [add('api'), remove('api-1')], [{ node: 'api' }]],
  ['skips the crash of an instance that it lacks', 2, [add('api'), { kind: 'crash', node: 'api-3' }], []],
  [
    'shares the crash of an instance that it has gained',
    2,
    [add('api'), { kind: 'crash', node: 'api-4' }],
    [{ node: 'api-4' }],
  ],
])('side by side, the run with fewer instances %s', async (_title, count, actions, expected) => {
  const pause = { kind: 'pause', node: 'users' } as const;
  const { session } = await change(shop({}), { ...pause, kind: 'resume' }, [pause], false);
  const pair = await createPair(session, { set: { 'api.count': count } });
  if (!pair.ok) throw new Error(pair.problem.key);
  for (const action of actions) await session.act(action);
  const state = pair.value.runs[1].store.getState();
  const done = scenarioOfBranch(state, state.branch).interventions.flatMap((each) => changesIn(each.do));
  expect(state.problem).toBeNull();
  expect(done.filter(({ kind }) => kind === 'crash' || kind === 'remove-node')).toMatchObject(expected);
});
