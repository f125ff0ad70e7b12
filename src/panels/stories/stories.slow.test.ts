// Every story is told from beginning to end, on the runs that people see.
import { afterEach, describe, expect, test } from 'vitest';
import type { Story, StoryAt } from '../../../workers/core/model/presentation/story.ts';
import { catalog } from '../../../workers/protocols/registry.ts';
import { createSimulator } from '../../../workers/service/simulator.ts';
import { sessionNames } from '../../run/state/session-names.ts';
import { plainOf } from '../../base/i18n/text.ts';
import { connect, type SimulatorClient } from '../../run/worker/client.ts';
import { createSession, type OpenSession } from '../../run/session/session.ts';
import { runningClock } from '../../run/testing/fake-clock.ts';
import { FakeWorker } from '../../run/testing/fake-worker.ts';
import { loadStories } from './catalogue.ts';
import { holds } from './facts.ts';
import { isDone, show, slotsOf, snapshotOf, tellAgain, tellNext } from './tell.ts';

const stories = await loadStories();
const clients: SimulatorClient[] = [];

afterEach(() => {
  for (const client of clients.splice(0)) client.close();
});

async function opened({ id, scenario }: Story): Promise<OpenSession> {
  const client = connect(() => new FakeWorker(createSimulator(catalog)));
  clients.push(client);
  const answer = await createSession(
    client,
    { kind: 'scenario', request: { scenario }, story: id },
    { clock: runningClock(), reducedMotion: () => true },
  );
  if (!answer.ok) throw new Error(answer.problem.key);
  return answer.value;
}

function idle(session: OpenSession): Promise<void> {
  return new Promise((resolve) => {
    const look = (): void => {
      if (!session.store.getState().idle) return;
      stop();
      resolve();
    };
    const stop = session.store.subscribe(look);
    look();
  });
}

const at = (session: OpenSession): StoryAt => session.store.getState().story!;
const standing = (session: OpenSession) => snapshotOf(session, session.player.frame()!);

async function goOn(session: OpenSession, story: Story): Promise<void> {
  const { step } = at(session);
  expect({ sentence: step + 2, comes: await tellNext(session, story, at(session)) }).toEqual({
    sentence: step + 2,
    comes: true,
  });
  await idle(session);
}

async function doTask(session: OpenSession, { steps }: Story): Promise<void> {
  const { task } = steps[at(session).step]!;
  if (!task) return;
  expect(isDone(task, standing(session))).toBe(false);
  await show(session, task);
  await idle(session);
  expect(isDone(task, standing(session))).toBe(true);
}

/** Nodes that a sentence names. */
const marked = (sentence: string): readonly string[] =>
  [...sentence.matchAll(/<n>(.*?)<\/n>/g)].map((match) => match[1]!).toSorted();

test('there is one for each of five families of questions, each with something to do', () => {
  expect(stories.length).toBeGreaterThanOrEqual(5);
  expect(stories.filter(({ steps }) => !steps.some(({ task }) => task)).map(({ id }) => id)).toEqual([]);
});

describe.each(stories.map((story) => [story.id, story] as const))('%s', (_id, story) => {
  test('is true sentence by sentence, and everything in it can be done', async () => {
    const session = await opened(story);
    const names = sessionNames(session);
    const labels = new Set(session.store.getState().info.scenario.topology.nodes.map(({ label }) => label));
    for (const { says, when } of story.steps) {
      await goOn(session, story);
      const place = at(session).told.at(-1)!;
      expect(session.player.playhead).toEqual({ event: place.event, time: place.time });
      // A sentence that is told somewhere says what can be seen there.
      expect((when?.facts ?? []).filter((fact) => !holds(fact, standing(session)))).toEqual([]);
      const slots = await slotsOf(session, when, place);
      for (const sentence of [says.en, says.zh]) expect(plainOf(sentence, slots, names)).not.toMatch(/[{}<>]/);
      expect(plainOf(says.en, slots, names).length).toBeGreaterThan(15);
      expect(plainOf(says.en, slots, names).length).toBeLessThanOrEqual(116);
      expect(marked(says.zh)).toEqual(marked(says.en));
      expect(marked(says.en).filter((name) => !name.startsWith('{') && !labels.has(name))).toEqual([]);
      await doTask(session, story);
    }
  }, 60_000);

  test('goes back to each sentence, and on again without anything to do anew', async () => {
    const session = await opened(story);
    while (at(session).step < story.steps.length - 1) {
      await goOn(session, story);
      await doTask(session, story);
    }
    const { told } = at(session);
    for (let step = told.length - 2; step >= 0; step--) {
      tellAgain(session, at(session), step);
      await idle(session);
      expect(session.player.playhead.event).toBe(told[step]!.event);
    }
    for (const place of told.slice(1)) {
      await goOn(session, story);
      expect(session.player.playhead.event).toBe(place.event);
    }
    expect(at(session).told).toEqual(told);
  }, 60_000);
});
