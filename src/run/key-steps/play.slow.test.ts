// Plays sequences of actions as a user does, and holds the steps and the answer of each against the run.
import fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { kernelOf } from '../../../workers/analysis/runs/run.ts';
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import type { AnswerSentence } from '../../../workers/core/model/presentation/answer.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import { tableGet, type Table } from '../../../workers/core/util/table.ts';
import { sampleScenarios } from '../../../workers/dev/testing/scenarios.ts';
import { builtinScenarios, catalog, registry } from '../../../workers/protocols/registry.ts';
import { endAtAnswer } from '../../../workers/service/contract.ts';
import { createSimulator } from '../../../workers/service/simulator.ts';
import { loadAppearances } from '../../base/protocols/appearance.ts';
import { createSession } from '../session/create-session.ts';
import type { OpenSession } from '../session/session.ts';
import { findBranch } from '../state/branches.ts';
import { runningClock } from '../testing/fake-clock.ts';
import { FakeWorker } from '../testing/fake-worker.ts';
import { connectToWorker } from '../worker/client.ts';
import { KeyStepPlayer } from './key-step-player.ts';

await loadAppearances(registry.map(({ protocol }) => protocol.name));

const move = fc.record({
  kind: fc.constantFrom('cut', 'cut', 'crash', 'repair', 'undo'),
  target: fc.nat(1000),
  where: fc.constantFrom('at the result', 'at the result', 'among the steps', 'in the past'),
});
const sequence = fc.noBias(fc.array(move, { minLength: 2, maxLength: 5 }));

async function settle({ store }: OpenSession): Promise<void> {
  do await new Promise(setImmediate);
  while (!store.getState().idle || store.getState().isPassing);
}

/** A short run without a question, so that every action is the user's own. */
async function open({ suggestion: _suggestion, ...written }: Scenario): Promise<OpenSession> {
  const scenario = { ...written, id: 'played', horizon: Math.min(written.horizon, written.opening.time + 2 * SECOND) };
  const client = connectToWorker(() => new FakeWorker(createSimulator(catalog)));
  const options = { clock: runningClock(), reducedMotion: () => true, paused: true };
  const opened = await createSession(client, { kind: 'scenario', request: { scenario } }, options);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  onTestFinished(() => opened.value.close());
  await new Promise((resolve) => opened.value.player.onFrame(resolve));
  await settle(opened.value);
  return opened.value;
}

function chooseAction({ player }: OpenSession, kind: string, target: number): Intervention {
  const { nodes, links } = player.frame()!;
  const possible: Intervention[] = [
    ...links.map(({ spec, state }) => ({ kind: state.cut[0] === null ? 'cut' : 'restore', link: spec.id }) as const),
    ...nodes.map(({ spec, up }) => ({ kind: up ? 'crash' : 'restart', node: spec.id }) as const),
  ];
  const wanted = possible.filter((each) => (kind === 'repair' ? ['restore', 'restart'] : [kind]).includes(each.kind));
  return wanted[target % wanted.length] ?? possible[target % possible.length]!;
}

type Search = { phase: string; labels: Table<{ distance: number }> };
type Learner = { chosen: boolean; accepted: { wish: { value: string } } };

/** What a sentence states, and the same as a new kernel has it at the playhead. */
function readStated(
  { key, args }: AnswerSentence,
  { store, player }: OpenSession,
): [stated: unknown, found: unknown][] {
  const statesOf = <State>(protocol: string): State[] => {
    const { info, branches, branch } = store.getState();
    const kernel = kernelOf({ scenario: info.scenario, registry }, findBranch(branches, branch)!.interventions);
    while (kernel.world.event <= player.playhead.event) kernel.step();
    return kernel.world.processes.flatMap(({ name, state }) => (name === protocol && state ? [state as State] : []));
  };
  if (key === 'answer.distance.path') {
    const { phase, labels } = statesOf<Search>('dijkstra')[0]!;
    return [
      ['done', phase],
      [args['now'], tableGet(labels, String(args['to']))!.distance],
    ];
  }
  if (/^answer\.outcome\.(first|same|new|unknown)/.test(key)) {
    return statesOf<Learner>('paxos').flatMap(({ chosen, accepted }) =>
      chosen ? [[args['outcome'], accepted.wish.value]] : [],
    );
  }
  const node = player.frame()!.nodes.find(({ spec }) => spec.id === args['node']);
  if (!node || !/^answer\.(majority|leader|primary)\./.test(key)) return [];
  return [[expect.stringMatching(/lead|primary/), node.processes.map(({ view }) => view.role).join()]];
}

/** @returns how many statements of the answer were read from the run */
async function stepToResult(session: OpenSession, stepper: KeyStepPlayer): Promise<number> {
  const { info, branches, branch } = session.store.getState();
  const { forkEvent, forkTime } = findBranch(branches, branch)!;
  const answered = await session.simulator.answer(info.run, branch, { kind: 'without' });
  if (!answered.ok) throw new Error(answered.problem.key);
  const { shownAt, sentences } = answered.value!;
  const found = endAtAnswer((await session.simulator.keySteps(info.run, branch))!, [answered.value]);
  expect(Math.min(...found.steps.map(({ first }) => first.event))).toBe(forkEvent);
  stepper.load(found, forkTime);
  for (let presses = 0; presses <= found.steps.length; presses++) {
    stepper.step(1);
    await settle(session);
  }
  expect(session.store.getState().keyStep).toBe(found.steps.length);
  expect(shownAt).toEqual(session.player.playhead);
  const pairs = sentences.flatMap((sentence) => readStated(sentence, session));
  for (const [stated, state] of pairs) expect(state).toEqual(stated);
  return pairs.length;
}

async function play(scenario: Scenario, seed: number): Promise<number> {
  const session = await open(scenario);
  const { player, store } = session;
  const stepper = new KeyStepPlayer(player.playback, [player.screen]);
  stepper.attach();
  let statements = 0;
  for (const { kind, target, where } of fc.sample(sequence, { seed, numRuns: 1 })[0]!) {
    const { branches, branch, keySteps } = store.getState();
    const { parent, forkEvent } = findBranch(branches, branch)!;
    if (where === 'among the steps' && keySteps) stepper.goTo(target % keySteps.steps.length);
    if (where === 'in the past' && parent !== null) player.seekEvent(Math.floor(0.9 * (forkEvent - 1)));
    await settle(session);
    if (kind === 'undo' && parent) session.undo();
    else await session.act(chooseAction(session, kind, target));
    await settle(session);
    statements += await stepToResult(session, stepper);
  }
  return statements;
}

test.each(sampleScenarios.map((scenario, seed) => [scenario.id, scenario, seed] as const))(
  'in %s, the steps of each action begin with it, and Next reaches the result',
  async (_id, scenario, seed) => {
    expect.hasAssertions();
    await play(scenario, seed);
  },
);

test.each([
  ['distance', 'routing-textbook'],
  ['leader', 'raft-election'],
  ['value', 'paxos-round'],
])('the %s that an answer states is in the last picture of %s', async (_what, id) => {
  const scenario = builtinScenarios.find((each) => each.id === id)!;
  let statements = 0;
  for (let seed = 1; seed <= 3; seed++) statements += await play(scenario, seed);
  expect(statements).toBeGreaterThan(3);
});

test('"Auto" stands still after an action for as long as its steps are sought', async () => {
  const session = await open(builtinScenarios.find(({ id }) => id === 'raft-election')!);
  const stepper = new KeyStepPlayer(session.player.playback, [session.player.screen]);
  stepper.attach();
  await session.act({ kind: 'crash', node: 'S1' });
  await settle(session);
  session.store.setState({ playing: true, isAuto: true });
  const holds = Array.from({ length: 100 }, (_, frame) => stepper.advance(200 * frame, false));
  expect(holds).not.toContain(false);
  stepper.load({ steps: [], answerAt: null }, 0);
  expect(stepper.advance(20_000, false)).toBe(false);
});
