import { expect, test } from 'vitest';
import { say, temporaryFile } from '../../testing/terminal.ts';

test('`try` prints each expected result with the suggestion and without', async () => {
  const { status, out } = await say(['try', 'message-hello']);
  expect(status).toBe(0);
  expect(out).toMatch(/dataSegmentsSent = 5 +met \(5\) +missed \(3\)/);
});

test('`try` names the search that it does not run', async () => {
  const suggestion = 'suggestion: { bugs: [vote-not-persisted], open: explore }';
  const file = temporaryFile('votes.yaml', `run: raft\nuntil: 1s\n${suggestion}\n`);
  const { out } = await say(['try', file]);
  expect(out).toContain(`netsplit explore ${file} --bug vote-not-persisted`);
});

test('`try --json` lists the key steps, with captions where a note has no short sentence', async () => {
  const { keySteps } = JSON.parse((await say(['try', 'commit-two-phase', '--json'])).out);
  expect(keySteps[0]).toEqual({ time: 30_000_000, text: 'R3 crashes.' });
  expect(keySteps[3].text).toBe('TM aborted the transaction: it timed out waiting for the votes.');
});

test('`try` prints the steps that a file names, and warns of one that does not occur', async () => {
  const tryStep = (step: string) =>
    say(['try', temporaryFile('steps.yaml', `run: raft\nuntil: 1s\nsuggestion: { seed: 2, steps: [${step}] }\n`)]);
  expect((await tryStep('{ note: raft.heartbeat, time: 500ms, says: All is well. }')).out).toMatch(
    /0\.5\d+ s +All is well\./,
  );
  expect((await tryStep('{ note: raft.snapshot }')).error).toContain('does not occur: {"note":"raft.snapshot"}');
});

test('the key steps of a fault that ends begin with the fault', async () => {
  const file = temporaryFile('ends.yaml', 'run: raft\nuntil: 3s\nsuggestion: { at: 1s, do: { crash: n1, for: 1s } }\n');
  expect((await say(['try', file])).out).toMatch(/1\.000 s +n1 crashes\..*2\.000 s +n1 is started again\./s);
});

test.each([
  ['a delay and a metric', '', ['delayP50Ms', 'delayP99Ms', 'bottleneckPercent']],
  ['a figure without a label', 'answer: Slower., figures: [{ name: served, since: done }]', ['served']],
])('`try --json` has %s that the answer does not show', async (_what, written, names) => {
  const system = `parts: { users: { is: clients, rate: 50/s, calls: api }, api: { is: service, work: 5ms } }
suggestion: { set: { api.work: 15ms }, ${written} }
until: 2s`;
  const { figures } = JSON.parse((await say(['try', temporaryFile('slower.yaml', system), '--json'])).out);
  for (const name of names) {
    expect(figures).toContainEqual({ name, without: expect.any(Number), with: expect.any(Number) });
  }
});

test.each(['1ms', '2ms'])('`try --with` tells only the last of two cuts, the first at %s', async (at) => {
  const cuts = [
    { at, do: { kind: 'cut', link: 'u-x' } },
    { at: '2ms', do: { kind: 'cut', link: 'y-z' } },
  ];
  const file = temporaryFile('cuts.json', JSON.stringify(cuts));
  const { answer, keySteps } = JSON.parse((await say(['try', 'routing-textbook', '--with', file, '--json'])).out);
  expect(answer).toBe('z is now 10 away from u instead of 7. Its path is u, w, z.');
  expect(keySteps[0]).toEqual({ time: 2_000_000, text: 'The link y–z is cut.' });
  expect(keySteps.at(-1).text).toContain('the tree of shortest paths from u is complete');
});

test('`try --with` does not compare the distances from two different nodes', async () => {
  const action = { at: '0ms', do: { kind: 'configure', process: 'dijkstra', set: { source: 'v' } } };
  const file = temporaryFile('source.json', JSON.stringify([action]));
  const { answer } = JSON.parse((await say(['try', 'routing-textbook', '--with', file, '--json'])).out);
  expect(answer).toBe('No reachable node is farther from v than z: 5, along v, x, y, z.');
});

test('`try --with` refuses a file without an action', async () => {
  const { status, error } = await say(['try', 'routing-textbook', '--with', temporaryFile('none.json', '[]')]);
  expect([status, error]).toEqual([2, expect.stringContaining('has no action')]);
});

test('a repair that delivers the messages that were stuck leaves none overdue', async () => {
  const actions = [
    { at: '200ms', do: { kind: 'cut', link: 'ticker-all' } },
    { at: '3s', do: { kind: 'restore', link: 'ticker-all' } },
  ];
  const file = temporaryFile('repair.json', JSON.stringify(actions));
  const { figures } = JSON.parse((await say(['try', 'broker-slow-joiner', '--with', file, '--json'])).out);
  expect(figures).toContainEqual({ name: 'overdue', without: expect.toSatisfy((count) => count > 0), with: 0 });
});

function tryCrashOf(part: string) {
  const parts = { users: { is: 'clients', rate: '5/s', calls: 'api' }, api: { is: 'service', count: 3 } };
  const design = temporaryFile('shop.yaml', JSON.stringify({ parts, until: '2s' }));
  const actions = [{ at: '1s', do: { kind: 'crash', node: 'api-1' }, target: { part } }];
  return say(['try', design, '--with', temporaryFile('crash.json', JSON.stringify(actions))]);
}

test('`try --with` hits the whole target of an action, and tells it as one', async () => {
  expect((await tryCrashOf('api')).out).toContain('api-1, api-2 and api-3 crash.');
});

test('`try --with` refuses a misspelt target', async () => {
  expect(await tryCrashOf('apii')).toMatchObject({ status: 2, error: expect.stringContaining('[0].target') });
});

test('`try` names the period of its figures', async () => {
  expect((await tryCrashOf('api')).out).toMatch(/The runs are compared from 1\ss to \d\ss\./);
});
