import { expect, onTestFinished, test } from 'vitest';
import type { Intervention } from '../../../core/model/intervention.ts';
import { MILLISECOND } from '../../../core/model/time.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { readShort } from '../../../io/scenarios/short/yaml.ts';
import { createSimulator } from '../../../service/simulator.ts';
import { catalog, registry } from '../../registry.ts';

const links = ['S1-S3', 'S1-S4', 'S1-S5', 'S2-S3', 'S2-S4', 'S2-S5'];
const partition: Intervention = { kind: 'partition', cuts: links.map((link) => ({ link })) };
const read = (node: string, options = {}): Intervention => ({
  kind: 'request',
  node,
  process: 'raft',
  request: { kind: 'read', ...options },
});

/** The answer on the read among these actions, each at its time in ms. */
async function answerAfter(
  actions: readonly (readonly [number, Intervention])[],
  scenario: string | Scenario = 'raft-wrong-side',
) {
  const simulator = createSimulator(catalog);
  const opened = await simulator.open({ scenario });
  if (!opened.ok) throw new Error(opened.problem.key);
  const { run } = opened.value;
  onTestFinished(() => simulator.close(run));
  let branch = 0;
  for (const [order, [time, action]] of actions.entries()) {
    const at = { time: time * MILLISECOND, done: 0, order: order + 10 };
    const made = await simulator.branch(run, branch, { kind: 'add', id: action.kind, at, do: action });
    if (!made.ok) throw new Error(made.problem.key);
    branch = made.value.branch;
  }
  const { outcome, verdict, reasons, steps } = (await simulator.follow(run, branch, { sent: ['request'] }))!;
  const texts = [...steps.map(({ sentence }) => sentence), verdict, ...reasons].map((text) =>
    'en' in text ? text.en : text.key,
  );
  return { outcome, text: texts.join(' ') };
}

test('a leader returns the last committed value, and a follower refuses', async () => {
  expect(await answerAfter([[2400, read('S1')]])).toMatchObject({
    outcome: 'done',
    text: expect.stringContaining('reads x = 3,'),
  });
  expect(await answerAfter([[2400, read('S2')]])).toMatchObject({ outcome: 'failed' });
  expect(await answerAfter([[800, read('S1')]])).toMatchObject({ outcome: 'done' });
});

test('in a partition the majority returns its new value, and the old leader none', async () => {
  const answers = await Promise.all(
    ['S3', 'S4', 'S5'].map(async (node) =>
      answerAfter([
        [2400, partition],
        [7300, read(node)],
      ]),
    ),
  );
  expect(answers.filter(({ outcome }) => outcome === 'done')).toEqual([
    { outcome: 'done', text: expect.stringMatching(/reads x = \d01,/) },
  ]);
  for (const time of [4000, 7300]) {
    expect(
      await answerAfter([
        [2400, partition],
        [time, read('S1')],
      ]),
    ).toEqual({ outcome: 'waiting', text: expect.stringContaining('2 of 5 servers') });
  }
});

test('an old leader that asks nobody returns a stale value', async () => {
  const { text } = await answerAfter([
    [2400, partition],
    [7300, read('S1', { unchecked: true })],
  ]);
  expect(text).toMatch(/reads x = 3,.*stale/);
});

test.each<Intervention>([
  { kind: 'heal', links },
  { kind: 'crash', node: 'S1' },
])('a waiting read fails at a $kind', async (action) => {
  expect(
    await answerAfter([
      [2400, partition],
      [7300, read('S1')],
      [9000, action],
    ]),
  ).toMatchObject({ outcome: 'failed' });
});

test('as in etcd, a follower answers once its leader has', async () => {
  const { scenario } = readShort('run: { raft: { like: etcd } }\nnodes: [a, b, c]\nuntil: 8s', registry);
  for (const node of ['a', 'b']) {
    expect(await answerAfter([[5000, read(node)]], scenario)).toMatchObject({ outcome: 'done' });
  }
});
