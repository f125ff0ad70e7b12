import { describe, expect, test } from 'vitest';
import { endAtAnswer } from '../../core/contract/key-steps.ts';
import { say, type NamedStep } from '../../core/model/presentation/key-steps.ts';
import { textInLanguage } from '../../core/model/presentation/lesson.ts';
import type { Suggestion } from '../../core/model/presentation/suggestion.ts';
import { MILLISECOND, SECOND } from '../../core/model/time.ts';
import { finish } from '../../dev/testing/small.ts';
import { builtinScenarios, catalog, families, registry } from '../../protocols/registry.ts';
import { createSimulator } from '../../service/simulator.ts';
import { answerSuggestion } from '../answer/suggestion.ts';
import { findKeySteps } from './key-steps.ts';
import { stepText } from './plain-text.ts';
import { loadStepsRequest } from './request.ts';
import { startSuggested } from './suggested.ts';
import { slotsOf } from './wording.ts';

async function stepsOf(id: string, change?: Suggestion, stepsBefore?: NamedStep[]) {
  const scenario = { ...(await catalog.scenario(id))!, ...(stepsBefore && { suggestion: { stepsBefore } }) };
  const tapes = finish(startSuggested({ scenario, registry }, change ?? scenario.suggestion!));
  const found = finish(findKeySteps(await loadStepsRequest(scenario, tapes, catalog)));
  const inLanguage = (language: 'en' | 'zh') =>
    found.steps.map((step) => stepText(step, scenario.topology, {}, language));
  return { ...found, en: inLanguage('en'), zh: inLanguage('zh') };
}

describe('steps', () => {
  test('tell a cut from the lost probe to the new route, with like events as one step', async () => {
    const { en, zh, steps } = await stepsOf('routing-abilene');
    expect(en).toEqual([
      'The link Denver–Kansas City is cut.',
      'A packet (Probe 930) from Seattle to New York is lost at the cut.',
      'Denver and Kansas City write a new announcement, without the lost neighbour.',
      'News that Denver and Kansas City have lost a neighbour is flooded to other routers.',
      'All 11 nodes recompute routes with Dijkstra.',
      'Probes reach New York again.',
    ]);
    expect(zh[3]).toBe('Denver 和 Kansas City 与邻居失联，消息泛洪到其他路由器。');
    expect(zh[4]).toBe('全部 11 个节点用 Dijkstra 算法重算路由。');
    expect(steps[3]!.nodes).toHaveLength(11);
  });

  test('draw a flood by the message from which each node first hears', async () => {
    const { links, packets } = (await stepsOf('routing-abilene')).steps[3]!;
    // Two of the eleven nodes have the news at first hand.
    expect([links.length, packets.length]).toEqual([9, 9]);
  });

  test('label a step of a pair with the run that has it', async () => {
    const { en } = await stepsOf('balance-unequal', { in: 'B', at: SECOND, do: [{ kind: 'crash', node: 'S2' }] });
    expect(en).toContain('[B] S2 crashes.');
  });

  test('join the like actions of one instant, also with another between them', async () => {
    const [first, second] = [
      { kind: 'crash', node: 'S1' },
      { kind: 'crash', node: 'S2' },
    ] as const;
    const { en } = await stepsOf('raft-election', { at: SECOND, do: [first, { kind: 'pause', node: 'S3' }, second] });
    expect(en).toContain('S1 and S2 crash.');
  });

  test('begin with an action in the middle of an instant', async () => {
    const at = { note: 'dijkstra.improve' };
    const { en } = await stepsOf('routing-textbook', { at, do: [{ kind: 'crash', node: 'x' }] });
    expect(en[0]).toBe('x crashes.');
  });

  test('of ongoing traffic leave out what comes with every request, and list a condition’s start and end', async () => {
    const { steps } = await stepsOf('system-checkout', { at: 3 * SECOND, do: [{ kind: 'crash', node: 'api-1' }] });
    const atBalancer = steps.filter(({ nodes }) => nodes.join() === 'lb');
    // The third missed health check ends the condition.
    expect(atBalancer.map(({ last }) => Math.round(last.time / SECOND))).toEqual([3, 6]);
    expect(steps.length).toBeLessThan(7);
  });

  test('give a lost message the protocol’s reason, and tell how a short run still ends', async () => {
    const { en, steps } = await stepsOf('paxos-round', { at: 10 * MILLISECOND, do: [{ kind: 'cut', link: 'S1-S4' }] });
    expect(steps[2]!.reason).toMatchObject({ en: expect.stringMatching(/^A proposer needs answers from a majority/) });
    expect(en).toContain('S1 hears from a majority: tea is chosen.');
  });

  test('say which fault is the scenario’s own', async () => {
    const { en } = await stepsOf('raft-lease', { at: 991 * MILLISECOND, do: [{ kind: 'cut', link: 'S3-C1' }] });
    expect(en[0]).toBe('The link S3–C1 is cut.');
    expect(en.join()).toContain('Scenario event: ');
  });

  test('list the packet that waits for a frozen node, and the end of the pause', async () => {
    const { en } = await stepsOf('balance-black-hole', {
      at: 4 * SECOND,
      do: [{ kind: 'pause', node: 'S1', for: 3 * SECOND }],
    });
    expect(en).toEqual(expect.arrayContaining(['A packet waits unread at the frozen S1.', 'S1 runs again.']));
  });

  test('do not join what happens seconds apart', async () => {
    const { en } = await stepsOf('coordination-lock', { at: 6 * SECOND, do: [{ kind: 'crash', node: 'A' }] });
    expect(en).toContain('A watch wakes B.');
  });

  test('name only the links that a repair has changed', async () => {
    const { en } = await stepsOf('maelstrom-tree', { at: 3 * SECOND, do: [{ kind: 'cut', link: 'n0-n1' }] });
    expect(en.filter((step) => step.includes('repaired'))).toEqual([expect.stringContaining('The link n0–n1 is')]);
  });

  test('name the smaller side of a partition', async () => {
    const cuts = ['S1-S2', 'S1-S3', 'S1-S4', 'S1-S5'].map((link) => ({ link }));
    const { en } = await stepsOf('raft-election', { at: SECOND, do: [{ kind: 'partition', cuts }] });
    expect(en[0]).toBe('S1 is cut off from the others.');
  });

  test('tell an action in both runs of a pair once', async () => {
    const { en } = await stepsOf('message-slow-subscriber', { at: SECOND, do: [{ kind: 'crash', node: 'mail' }] });
    expect(en.filter((text) => text.includes('crashes'))).toEqual(['mail crashes.']);
  });
});

describe('named steps', () => {
  test('join only the notes that agree in every other slot', async () => {
    const { en } = await stepsOf('raft-split-vote', {}, [
      { note: 'raft.vote-refused-itself', says: '{node+} refuse {for}.' },
    ]);
    expect(en).toEqual(['S1, S2, S3 and S5 refuse S4.']);
  });

  test('can be a moment at which facts hold', async () => {
    const { en } = await stepsOf('raft-election', {}, [
      { facts: [{ kind: 'role', role: 'leader' }], says: '{node} leads.' },
    ]);
    expect(en).toEqual(['S4 leads.']);
  });

  test.each([
    ['balance-closed-loop', {}],
    ['balance-closed-loop', undefined],
    ['message-broadcast', undefined],
  ])('of %s tell A and B apart by more than a number', async (id, change) => {
    const told = (await stepsOf(id, change)).en.map((text) => text.replace(/^\[.\] |\b\d+/g, ''));
    expect(told).toEqual([...new Set(told)]);
  });

  test('give way to what happens next if one does not occur', async () => {
    const { en, missing } = await stepsOf('raft-election', {}, [{ note: 'raft.snapshot' }]);
    expect(missing).toEqual({ note: 'raft.snapshot' });
    expect(en).toContain('S1, S2, S3 and S5 vote for S4 in term 1.');
  });

  test('are not told of the same action at another time', async () => {
    const change: Suggestion = { do: [{ kind: 'drop', packet: 'S1.137' }] };
    const firstAt = async (ms: number) =>
      (await stepsOf('raft-leader-crash', { ...change, at: ms * MILLISECOND })).en[0];
    expect([await firstAt(2005), await firstAt(2003)]).toEqual([
      'The message with x ← 7 for S2 is lost.',
      'A message is dropped.',
    ]);
  });

  test('end where the picture shows the answer, also beyond a broken rule', async () => {
    const { en, steps, answerAt } = await stepsToAnswer('raft-small');
    expect(en.at(-1)).toBe('S3 has a majority too: term 1 has two leaders.');
    expect(answerAt).toMatchObject(steps.at(-1)!.last);
  });
});

async function stepsToAnswer(id: string, change?: Suggestion) {
  const scenario = (await catalog.scenario(id))!;
  const answer = finish(
    answerSuggestion({ scenario: { ...scenario, ...(change && { suggestion: change }) }, registry }),
  );
  const found = await stepsOf(id, change);
  return { ...found, ...endAtAnswer(found, [answer]) };
}

describe('the answer', () => {
  test('is at the end of the run if it quotes a count', async () => {
    expect((await stepsToAnswer('balance-round-robin')).answerAt?.time).toBe(10 * SECOND);
  });

  test.each(['broker-last-will', 'routing-abilene', 'system-checkout'])('of %s is at the last step', async (id) => {
    const { steps, answerAt } = await stepsToAnswer(id);
    expect(answerAt).toMatchObject(steps.at(-1)!.last);
  });

  test('to a fault of the user in ongoing traffic is at the end of the run', async () => {
    const { answerAt } = await stepsToAnswer('balance-round-robin', {
      at: 2 * SECOND,
      do: [{ kind: 'crash', node: 'S2' }],
    });
    expect(answerAt!.time).toBe(10 * SECOND);
  });

  test('to a fault of the user is where the run comes to rest', async () => {
    const { en, steps, answerAt } = await stepsToAnswer('algorithm-echo', {
      at: 10 * MILLISECOND,
      do: [{ kind: 'cut', link: 'n1-n2' }],
    });
    expect(en).toContain('A packet (Explore) from n1 to n2 is lost at the cut.');
    expect(answerAt!.time).toBeGreaterThan(steps.at(-1)!.last.time);
    expect(answerAt!.time).toBeLessThan(SECOND);
  });
});

test('the worker answers only the latest request of a run', async () => {
  const simulator = createSimulator(catalog);
  const opened = await simulator.open({ scenario: 'paxos-round' });
  if (!opened.ok) throw new Error(opened.problem.key);
  const [older, newer] = await Promise.all([0, 0].map((branch) => simulator.keySteps(opened.value.run, branch)));
  expect([older, newer?.steps.length]).toEqual([null, 7]);
  await simulator.close(opened.value.run);
});

test('the search for the steps after a very late action holds up no chunk of events', async () => {
  const simulator = createSimulator(catalog);
  const at = { time: 1e6 * SECOND, done: 0, order: 0 };
  const opened = await simulator.open({ scenario: 'raft-election' });
  if (!opened.ok) throw new Error(opened.problem.key);
  const { run } = opened.value;
  await simulator.keySteps(run, 0);
  const made = simulator.branch(run, 0, { kind: 'add', at, do: { kind: 'crash', node: 'S1' } });
  while (!(await simulator.progress('run'))) await new Promise(setImmediate);
  await Promise.all([simulator.stop('run'), made]);
  const { events } = await simulator.index(run, 1);
  const chunk = simulator.chunk({ run, branch: 1, first: events + 30_000, length: 10, watch: null }, 'ahead');
  void simulator.keySteps(run, 1);
  expect((await chunk)?.events).toHaveLength(10);
  await simulator.close(run);
});

test.each([
  ['broker-partitions', 'shop', 'hash(ada) mod 6 = 5'],
  ['balance-turns', 'LB', 'i = (0 + 1) mod 3 = 1 → S2'],
  ['broker-mqtt-shutdown', 'broker', 'messages saved to disk: 13'],
  ['routing-leak', 'West', 'customer before peer'],
  ['algorithm-go-back-n', 'B', 'out of order: discarded'],
])('a step of %s labels %s with the cause: %s', async (id, at, cause) => {
  const { steps } = await stepsOf(id);
  expect(steps.flatMap(({ labels }) => labels.map(({ node, text }) => [node, text.en]))).toContainEqual([at, cause]);
});

test('the families word only scenarios, notes and slots that exist, alike in both languages', async () => {
  const {
    sentences = {},
    labels = {},
    named = {},
  } = await catalog.keySteps({
    families: families.map(({ id }) => id),
    protocols: [],
  });
  expect(Object.keys(named).filter((id) => !builtinScenarios.some((scenario) => scenario.id === id))).toEqual([]);
  const kinds = new Map(registry.flatMap(({ presenter }) => Object.entries(presenter.notes)));
  const written = Object.entries(labels).flatMap(([name, label]) =>
    typeof label === 'function' ? [] : [[name, say(label[0], label[1] ?? label[0])] as const],
  );
  const wrong = [...Object.entries(sentences), ...written].filter(([name, { says }]) => {
    const [key = '', form = ''] = name.split('_');
    const kind = kinds.get(key);
    if (key === 'lost') return !registry.some(({ protocol }) => protocol.name === form);
    const known = kind ? ['node', ...kind.slots, ...(kind.forms?.[form] ?? [])] : [];
    const usedIn = (language: 'en' | 'zh') =>
      [...new Set(Object.values(slotsOf({ says: textInLanguage(language, says) })).flat())].sort();
    return usedIn('en').some((slot) => !known.includes(slot)) || usedIn('en').join() !== usedIn('zh').join();
  });
  expect(wrong.map(([name]) => name)).toEqual([]);
});
