// Which two runs the page's answer compares, and when it is the scenario's own.
import { expect, test, vi } from 'vitest';
import { PreparedAnswer } from '../analysis/answer/prepared.ts';
import type { Intervention } from '../core/model/intervention.ts';
import { MILLISECOND, SECOND } from '../core/model/time.ts';
import { catalog } from '../protocols/registry.ts';
import type { Result, BranchEdit, BranchId, RunId, Simulator } from './contract.ts';
import { createSimulator } from './simulator.ts';

function valueOf<Value>(answer: Result<Value>): Value {
  if (!answer.ok) throw new Error(answer.problem.key);
  return answer.value;
}

async function openDuel() {
  const simulator = createSimulator(catalog);
  const { run } = valueOf(await simulator.open({ scenario: 'paxos-two-proposers' }));
  const act = async (parent: BranchId, ms: number, action: Intervention) => {
    const at = { time: ms * MILLISECOND, done: 0, order: 0 };
    return valueOf(await simulator.branch(run, parent, { kind: 'add', at, do: action })).branch;
  };
  const answer = async (branch: BranchId) => valueOf(await simulator.answer(run, branch, { kind: 'without' }));
  return { act, answer };
}

test('a run to which nothing was done has no answer', async () => {
  expect(await (await openDuel()).answer(0)).toBeNull();
});

test('the suggested action gets the written answer, also by hand at another moment', async () => {
  const { act, answer } = await openDuel();
  const answered = await answer(await act(0, 3000, { kind: 'crash', node: 'S2' }));
  expect(answered).toMatchObject({
    isSuggested: true,
    without: 0,
    written: { slots: { outcome: expect.any(String) } },
  });
});

async function prepareAnswer(simulator: Simulator, run: RunId) {
  const prepare = vi.spyOn(PreparedAnswer.prototype, 'prepare').mockClear();
  await simulator.answer(run, 0, { kind: 'without' });
  await vi.waitUntil(
    () => prepare.mock.contexts.some((each) => each instanceof PreparedAnswer && each.isDone),
    100_000,
  );
}

async function askQuestion(scenario: string, laterMs: number, isPrepared: boolean) {
  const simulator = createSimulator(catalog);
  const { run, scenario: opened } = valueOf(await simulator.open({ scenario }));
  if (isPrepared) await prepareAnswer(simulator, run);
  const now = opened.opening.time + laterMs * MILLISECOND;
  const [edit] = valueOf(await simulator.planSuggestion(run, 0, opened.suggestion!, now)).edits;
  const { branch } = valueOf(await simulator.branch(run, 0, edit!));
  return valueOf(await simulator.answer(run, branch, { kind: 'without' }));
}

test.each([
  ['system-connection-pool', 500, true],
  ['routing-two-ways', 0, true],
  ['routing-two-ways', 500, false],
])('in %s, a click after %d ms takes the prepared answer: %s; the answer is the same', async (id, ms, isTaken) => {
  const finish = vi.spyOn(PreparedAnswer.prototype, 'finish').mockClear();
  expect(await askQuestion(id, ms, true)).toEqual(await askQuestion(id, ms, false));
  expect(finish).toHaveBeenCalledTimes(Number(isTaken));
});

test('the run that is prepared for a change of settings becomes the tape, once', async () => {
  const simulator = createSimulator(catalog);
  const { run, scenario } = valueOf(await simulator.open({ scenario: 'system-connection-pool' }));
  await prepareAnswer(simulator, run);
  const [edit] = valueOf(await simulator.planSuggestion(run, 0, scenario.suggestion!, 0)).edits;
  const click = async () => simulator.index(run, valueOf(await simulator.branch(run, 0, edit!)).branch);
  expect((await click()).time).toBeGreaterThan(scenario.opening.time);
  expect((await click()).events).toBe(0);
  await simulator.close(run);
});

test.each(['raft-wrong-side', 'system-raft-regions'])('in %s, the prepared action becomes the tape', async (id) => {
  async function click(isPrepared: boolean) {
    const simulator = createSimulator(catalog);
    const { run, scenario } = valueOf(await simulator.open({ scenario: id }));
    if (isPrepared) await prepareAnswer(simulator, run);
    const { edits } = valueOf(await simulator.planSuggestion(run, 0, scenario.suggestion!, 0));
    for (const [parent, edit] of edits.entries()) await simulator.branch(run, parent, edit);
    const { events } = await simulator.index(run, edits.length);
    const last = await simulator.locate(run, edits.length, 2 * scenario.horizon);
    const index = { ...(await simulator.index(run, edits.length)), computing: false };
    const shown = [index, await simulator.measure(run, edits.length, last)];
    await simulator.close(run);
    return { events, shown };
  }
  const [prepared, fresh] = [await click(true), await click(false)];
  expect(prepared.events).toBeGreaterThan(fresh.events);
  expect(prepared.shown).toEqual(fresh.shown);
});

test('a cut before the opening is followed beyond `within`, until the routers have reacted', async () => {
  const simulator = createSimulator(catalog);
  const { run } = valueOf(await simulator.open({ scenario: 'routing-abilene' }));
  const at = { time: 8000 * MILLISECOND, done: 0, order: 0 };
  const { branch } = valueOf(
    await simulator.branch(run, 0, { kind: 'add', at, do: { kind: 'cut', link: 'DNVR-KSCY' } }),
  );
  const { steps } = (await simulator.keySteps(run, branch))!;
  expect(steps.at(-1)!.last.time).toBeGreaterThan(13_000 * MILLISECOND);
  expect(valueOf(await simulator.answer(run, branch, { kind: 'without' }))!.written).not.toBeNull();
});

test('another action gets the general answer', async () => {
  const { act, answer } = await openDuel();
  const answered = await answer(await act(0, 3000, { kind: 'crash', node: 'S1' }));
  expect(answered).toMatchObject({
    isSuggested: false,
    written: null,
  });
  expect(answered!.sentences[0]!.key).toBe('answer.outcome.unopposed');
});

test('a second action is compared with the run that has the first', async () => {
  const { act, answer } = await openDuel();
  const first = await act(0, 2000, { kind: 'crash', node: 'S1' });
  const answered = await answer(await act(first, 2001, { kind: 'crash', node: 'S2' }));
  expect(answered).toMatchObject({ isSuggested: false, without: first });
  expect(answered!.sentences[0]!.key).toMatch(/^answer\.(outcome\.none|check\.fails)$/);
});

test.each([
  ['Ack', 560, true],
  ['Message', 520, false],
])(
  'of two packets that are dropped by hand, the %s at %d ms is the suggested one: %s',
  async (kind, ms, isSuggested) => {
    const simulator = createSimulator(catalog);
    const { run } = valueOf(await simulator.open({ scenario: 'message-receipt' }));
    const suggestion = { at: ms * MILLISECOND, do: [{ kind: 'drop-message', message: kind }] } as const;
    const [edit] = valueOf(await simulator.planSuggestion(run, 0, suggestion, 0)).edits;
    const { branch } = valueOf(await simulator.branch(run, 0, edit!));
    expect(valueOf(await simulator.answer(run, branch, { kind: 'without' }))).toMatchObject({ isSuggested });
  },
);

test('the answer about two runs side by side counts from the time that the question names', async () => {
  const simulator = createSimulator(catalog);
  const a = valueOf(await simulator.open({ scenario: 'routing-ospf-and-rip' }));
  const b = valueOf(await simulator.open({ scenario: 'routing-ospf-and-rip', set: a.scenario.opening.beside! }));
  const answered = valueOf(await simulator.answer(b.run, 0, { kind: 'beside', run: a.run, branch: 0 }));
  expect(answered!.written!.slots).toEqual({ 'before.backMs': '260 ms', backMs: '3.66 s' });
});

test('of two questions about a run the later is answered, also if the earlier takes longer to prepare', async () => {
  const simulator = createSimulator(catalog);
  const { run, scenario } = valueOf(await simulator.open({ scenario: 'paxos-round' }));
  const answers = await Promise.all([
    simulator.answer(run, 0, { kind: 'without', before: scenario }),
    simulator.answer(run, 0, { kind: 'beside', run, branch: 0 }),
  ]);
  expect(answers.map(valueOf)).toMatchObject([null, { without: null }]);
});

async function compareSteps(scenario: string, [inA, inB]: readonly [BranchEdit, BranchEdit], set = {}) {
  const simulator = createSimulator(catalog);
  const a = valueOf(await simulator.open({ scenario }));
  const b = valueOf(await simulator.open({ scenario, set }));
  await simulator.branch(a.run, 0, inA);
  await simulator.branch(b.run, 0, inB);
  const { steps } = (await simulator.keySteps(a.run, 1, { run: b.run, branch: 1, isCompared: true }))!;
  return steps
    .flatMap((step) => [step, step.inRunB ?? []].flat())
    .map(({ run, sentence }) => `${run ?? 'both'}: ${'en' in sentence ? sentence.en : sentence.key}`);
}

const crashAt = (node: string, time: number): BranchEdit => ({
  kind: 'add',
  at: { time, done: 0, order: 0 },
  do: { kind: 'crash', node },
});

test('two branches side by side each tell the action that the other lacks', async () => {
  const steps = await compareSteps('raft-election', [crashAt('S4', SECOND), crashAt('S1', SECOND)]);
  expect(steps.slice(0, 2)).toEqual(['A: S4 crashes.', 'B: S1 crashes.']);
  expect(steps.join()).toMatch(/A: S\d has 3 of 5 votes/);
});

test('beside the run without any action, the steps begin with the action', async () => {
  const simulator = createSimulator(catalog);
  const a = valueOf(await simulator.open({ scenario: 'routing-textbook' }));
  const b = valueOf(await simulator.open({ scenario: 'routing-textbook' }));
  const cut = { kind: 'cut', link: 'u-x', position: 0.5 } as const;
  await simulator.branch(b.run, 0, { kind: 'add', at: { time: 0, done: 1, order: 0 }, do: cut });
  const { steps } = (await simulator.keySteps(a.run, 0, { run: b.run, branch: 1, isCompared: true }))!;
  expect(steps[0]!.sentence).toMatchObject({ en: 'The link u–x is cut.' });
  expect(steps.map(({ run }) => run)).toEqual(steps.map(() => 'B'));
});

test('two designs side by side are told from the user’s fault on', async () => {
  const crash = crashAt('db', 8 * SECOND);
  const steps = await compareSteps('system-checkout', [crash, crash], { 'api.workers': 9 });
  expect(steps[0]).toBe('both: db crashes.');
});

test('a fault that two designs share is a step of both', async () => {
  const simulator = createSimulator(catalog);
  const a = valueOf(
    await simulator.open({ scenario: 'paxos-beside-raft', set: { electionTimeoutMax: 900 * MILLISECOND } }),
  );
  const b = valueOf(await simulator.open({ scenario: 'paxos-beside-raft', set: a.scenario.opening.beside! }));
  const { steps } = (await simulator.keySteps(a.run, 0, { run: b.run, branch: 0, isCompared: true }))!;
  expect(steps[0]).toMatchObject({ run: null, sentence: { en: 'S1 crashes.' } });
});

test('after an action in two runs, no two steps differ only in a number', async () => {
  const simulator = createSimulator(catalog);
  const a = valueOf(await simulator.open({ scenario: 'message-slow-subscriber' }));
  const b = valueOf(await simulator.open({ scenario: 'message-slow-subscriber', set: a.scenario.opening.beside! }));
  const at = { time: 249 * MILLISECOND, done: 0, order: 0 };
  const crash = { kind: 'add', at, do: { kind: 'crash', node: 'print' } } as const;
  for (const { run } of [a, b]) await simulator.branch(run, 0, crash);
  const { steps } = (await simulator.keySteps(a.run, 1, { run: b.run, branch: 1 }))!;
  expect(steps.filter(({ sentence }) => JSON.stringify(sentence).includes('print is down'))).toMatchObject([
    { run: 'A', inRunB: { run: 'B', reason: null, sentence: { en: expect.stringContaining('print is down') } } },
  ]);
});
