// A slider is dragged on the real simulator.
import { afterEach, describe, expect, test, vi } from 'vitest';
import type { Lesson } from '../../../workers/core/model/presentation/lesson.ts';
import { MILLISECOND, SECOND } from '../../../workers/core/model/time.ts';
import { Tape } from '../../../workers/core/tape/tape.ts';
import { catalog } from '../../../workers/protocols/registry.ts';
import { createSimulator } from '../../../workers/service/simulator.ts';
import { KeyStepPlayer } from '../../run/key-steps/key-step-player.ts';
import { createSession } from '../../run/session/create-session.ts';
import { createPair } from '../../run/session/pair.ts';
import type { OpenSession } from '../../run/session/session.ts';
import { Slide } from '../../run/session/slide.ts';
import { interventionsOf, placeOf } from '../../run/state/branches.ts';
import { withoutPreviews } from '../../run/state/previews.ts';
import type { Source } from '../../run/state/source.ts';
import { extrasOf } from '../../run/state/view-state.ts';
import { runningClock } from '../../run/testing/fake-clock.ts';
import { FakeWorker } from '../../run/testing/fake-worker.ts';
import { connectToWorker, type SimulatorClient } from '../../run/worker/client.ts';
import { lessonController } from '../lessons/controller.ts';
import { samePlace } from './same-place.ts';
import { declaredSettings, valuesWith } from './settings.ts';

const clients: SimulatorClient[] = [];

afterEach(() => {
  for (const client of clients.splice(0)) client.close();
  vi.restoreAllMocks();
});

async function settled(session: OpenSession): Promise<void> {
  await lessonController(session).settled();
  await vi.waitUntil(() => session.store.getState().idle, { timeout: 60_000, interval: 1 });
}

async function open(source: Source): Promise<OpenSession> {
  const client = connectToWorker(() => new FakeWorker(createSimulator(catalog)));
  clients.push(client);
  const opened = await createSession(client, source, {
    clock: runningClock(),
    reducedMotion: () => true,
    paused: true,
  });
  if (!opened.ok) throw new Error(opened.problem.key);
  await settled(opened.value);
  return opened.value;
}

const openScenario = (scenario: string) => open({ kind: 'scenario', request: { scenario } });

const settingOf = (session: OpenSession, name: string) =>
  declaredSettings(session, placeOf(session).branch).find((each) => each.name === name)!;

const valueOf = (session: OpenSession, name: string) => settingOf(session, name).default;

function hold(session: OpenSession, setting: string) {
  const slide = new Slide(session, samePlace);
  const move = (value: number) =>
    slide.move(valuesWith(session, { setting, from: 0, to: 1 }, settingOf(session, setting), value));
  return { move, end: () => slide.end().then(() => settled(session)) };
}

async function drag(session: OpenSession, setting: string, ...values: readonly number[]): Promise<void> {
  const { move, end } = hold(session, setting);
  for (const value of values) await move(value);
  await end();
}

async function standAt(session: OpenSession, time: number): Promise<void> {
  session.player.seekTime(time);
  await settled(session);
}

describe('a drag', () => {
  test('keeps the moment and the user’s fault, and is one Undo and one Redo', async () => {
    const session = await openScenario('balance-round-robin');
    await standAt(session, 500 * MILLISECOND);
    await session.act({ kind: 'crash', node: 'S1' });
    await standAt(session, SECOND);
    const state = () => [
      valueOf(session, 'rate'),
      session.player.playhead.time,
      session.player.frame()!.nodes.filter(({ up }) => !up).length,
    ];
    await drag(session, 'rate', 80, 60, 50);
    expect(state()).toEqual([50, SECOND, 1]);
    session.undo();
    await settled(session);
    expect(state()).toEqual([100, SECOND, 1]);
    session.redo();
    await settled(session);
    expect(state()).toEqual([50, SECOND, 1]);
  });

  test('computes only the latest of the values that wait', async () => {
    const session = await openScenario('balance-round-robin');
    const { move, end } = hold(session, 'rate');
    for (const value of [10, 20, 30, 40]) void move(value);
    await end();
    expect([valueOf(session, 'rate'), session.store.getState().branches.length]).toEqual([40, 2]);
  });

  test('forgets the values that it has passed, with their tapes, and leaves them out of the link', async () => {
    const session = await openScenario('balance-round-robin');
    const close = vi.spyOn(Tape.prototype, 'close');
    await drag(session, 'rate', 80, 60, 50);
    expect(close).toHaveBeenCalledTimes(2);
    const { branches, previewBranches, replaced = {} } = session.store.getState();
    expect([branches.map((each) => each.branch), previewBranches, Object.keys(replaced)]).toEqual([[0, 3], [], ['3']]);
    const { run, branch } = placeOf(session);
    const link = await session.simulator.share(run, branch, 0, await extrasOf(session, undefined, ''));
    const shared = await open({ kind: 'link', link: link!, scenario: 'balance-round-robin' });
    expect([valueOf(shared, 'rate'), shared.store.getState().branches.length]).toEqual([50, 2]);
  });

  test('that ends where it began has done nothing', async () => {
    const session = await openScenario('balance-round-robin');
    const { playhead } = session.player;
    await drag(session, 'rate', 80, 100);
    expect([withoutPreviews(session.store.getState()).length, session.player.playhead]).toEqual([1, playhead]);
  });

  test('says that a value is refused, and stays at the one before', async () => {
    const session = await openScenario('balance-round-robin');
    await drag(session, 'rate', 50, 0);
    expect(valueOf(session, 'rate')).toBe(50);
    expect(session.store.getState().problem?.key).toMatch(/^settings\./);
  });

  test('takes the place of a live change of the same setting', async () => {
    const session = await openScenario('balance-round-robin');
    await session.act({ kind: 'configure', process: 'balance', set: { rate: 30 } });
    expect(valueOf(session, 'rate')).toBe(30);
    await drag(session, 'rate', 50);
    expect([valueOf(session, 'rate'), interventionsOf(session.store.getState())]).toEqual([50, []]);
  });
});

test('two runs both follow a slider, unless they differ in its value, and Undo takes back each drag', async () => {
  const a = await openScenario('balance-round-robin');
  const pair = await createPair(a, { set: { serviceMean: 10 * MILLISECOND } });
  if (!pair.ok) throw new Error(pair.problem.key);
  const values = () =>
    pair.value.runs.flatMap((run) => [valueOf(run, 'rate'), Number(valueOf(run, 'serviceMean')) / MILLISECOND]);
  await drag(a, 'rate', 80, 50);
  await drag(a, 'serviceMean', 40 * MILLISECOND);
  expect(values()).toEqual([50, 40, 50, 10]);
  for (const expected of [
    [50, 25, 50, 10],
    [100, 25, 100, 10],
  ]) {
    a.undo();
    await settled(a);
    expect(values()).toEqual(expected);
  }
});

test('the playhead stays at its key step, whose own words give way until the values are the author’s again', async () => {
  const session = await openScenario('raft-split-vote');
  const listSteps = async () => (await session.simulator.keySteps(placeOf(session).run, placeOf(session).branch))!;
  const steps = new KeyStepPlayer(session.player.playback, [session.player.screen]);
  steps.attach();
  const written = await listSteps();
  steps.load(written, null);
  steps.goTo(1, true);
  await settled(session);
  await drag(session, 'electionTimeoutMin', 140 * MILLISECOND);
  const moved = await listSteps();
  expect(session.player.playhead).toEqual(moved.steps[1]!.last);
  expect(moved.steps[1]!.last.time).not.toBe(written.steps[1]!.last.time);
  expect(moved.steps.map(({ sentence }) => sentence)).not.toContainEqual(written.steps[1]!.sentence);
  await drag(session, 'electionTimeoutMin', 150 * MILLISECOND);
  expect(await listSteps()).toEqual(written);
});

describe('in a lesson', () => {
  async function openLesson(steps: Lesson['steps']): Promise<OpenSession> {
    const session = await openScenario('raft-election');
    session.store.setState({ lesson: { content: { title: '', steps }, progress: { step: 0, responses: [] } } });
    await settled(session);
    return session;
  }

  const hasLeader = { kind: 'roles', role: 'leader', from: 1 } as const;

  test('the playhead stays at the step’s moment', async () => {
    const session = await openLesson([{ says: '', when: { facts: [hasLeader] } }]);
    const before = session.player.playhead.time;
    await drag(session, 'electionTimeoutMax', SECOND);
    const roles = session.player.frame()!.nodes.map(({ processes }) => processes[0]!.view.role);
    expect([session.player.playhead.time > before, roles.includes('leader')]).toEqual([true, true]);
  });

  test('only the value at which a slider is let go is judged, together with the earlier drags', async () => {
    const allow = ['electionTimeoutMin', 'electionTimeoutMax'].map((name) => ({ kind: 'setting', name }) as const);
    const session = await openLesson([{ says: '', task: { goal: [hasLeader], deadline: 120 * MILLISECOND, allow } }]);
    await drag(session, 'electionTimeoutMin', 20 * MILLISECOND, 140 * MILLISECOND);
    await drag(session, 'electionTimeoutMax', 400 * MILLISECOND);
    const set = { electionTimeoutMin: 140 * MILLISECOND, electionTimeoutMax: 400 * MILLISECOND };
    expect(session.store.getState().lesson!.progress.responses).toEqual([
      { step: 0, failedAttempt: { interventions: [], set } },
    ]);
  });
});
