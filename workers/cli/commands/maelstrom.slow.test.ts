import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { isSample } from '../../dev/testing/scenarios.ts';
import { node, nodes } from '../../dev/testing/maelstrom-nodes.ts';
import { catalog } from '../../protocols/registry.ts';
import type { Report } from '../maelstrom/report.ts';
import { findRecording } from '../system/input.ts';
import { say, temporaryFile, temporaryFolder } from '../testing/terminal.ts';

const run = async (code: string, flags: string) =>
  say(['maelstrom', 'test', '--bin', temporaryFile('node.js', code), ...flags.split(' ')]);

async function reported(code: string, flags: string): Promise<Report & { status: number; error: string }> {
  const { status, out, error } = await run(code, `${flags} --json`);
  return { ...(JSON.parse(out || '{}') as Report), status, error };
}

type Name = keyof typeof nodes;

describe.each<[flags: string, right: Name, wrong: Name, more?: string]>([
  ['-w echo --node-count 1', 'echo', 'shoutingEcho'],
  ['-w unique-ids --node-count 3 --availability total --nemesis partition', 'ids', 'countedIds'],
  ['-w broadcast --node-count 5 --nemesis partition', 'retry', 'flood'],
  ['-w g-set --node-count 3', 'gossipedSet', 'localSet'],
  ['-w g-counter --node-count 3', 'counter', 'racingCounter'],
  ['-w pn-counter --node-count 3', 'counter', 'racingCounter'],
  ['-w lin-kv --node-count 2 --concurrency 2n --rate 100', 'linearizableProxy', 'sequentialProxy'],
  ['-w kafka --node-count 1 --concurrency 2n', 'localLog', 'localLog', ' --node-count 2'],
  ['-w txn-list-append --node-count 1', 'localTransactions', 'localTransactions', ' --node-count 2'],
  ['-w txn-rw-register --node-count 1', 'localTransactions', 'deferredWrites'],
])('%s', (given, right, wrong, more = '') => {
  const flags = `--time-limit 2 ${given}${given.includes('--rate') ? '' : ' --rate 30'}`;

  test(`${right} is valid, also by the stricter checks`, async () => {
    const report = await reported(nodes[right], flags);
    expect(report).toMatchObject({ status: 0, error: '', valid: true, strictlyValid: true, findings: [] });
    expect(report.operations?.ok).toBeGreaterThan(30);
  });

  test(`${wrong}${more} is caught, with a whole sentence and the operations that show it`, async () => {
    const { status, valid, findings, events } = await reported(nodes[wrong], flags + more);
    expect([status, valid]).toEqual([1, false]);
    expect(findings[0]?.text).not.toMatch(/\{\w+\}|maelstrom\./);
    expect(findings[0]?.operations.length).toBeGreaterThan(0);
    expect(findings[0]?.at.event).toBeLessThan(events);
  });
});

const ECHO = '-w echo --node-count 1 --time-limit 2';

test('a seed gives the same digest again, and another seed another', async () => {
  const digests = [];
  for (const seed of [7, 7, 8]) digests.push((await reported(nodes.echo, `${ECHO} --seed ${seed}`)).digest);
  expect(new Set(digests).size).toBe(2);
  expect(digests[0]).toBe(digests[1]);
});

test('ids of 64 bits keep their last digits', async () => {
  expect(await reported(nodes.longIds, '-w unique-ids --time-limit 5')).toMatchObject({ strictlyValid: true });
});

test.each([
  ["console.log('hello')", 'n0 has printed a line that is no JSON; a log belongs on stderr: “hello”'],
  ["console.log('{}')", 'n0 has printed JSON that is no message'],
  ["handlers.echo = () => send('n7', {})", 'names the unknown node “n7”'],
  ['handlers.echo = () => null.echo', 'n0 has ended with an error that nothing caught: TypeError'],
  ['handlers.echo = () => process.exit(3)', 'n0 has exited with status 3'],
  ['handlers.init = () => new Promise(() => {})', 'n0 has not answered init within 10 s'],
])('`%s` ends the test with a sentence', async (code, sentence) => {
  expect(await run(node(code), ECHO)).toMatchObject({ status: 1, out: expect.stringContaining(sentence) });
});

test('a node that needs what the sandbox lacks is not called invalid', async () => {
  const report = await reported(node("require('stream').Readable.from([])"), ECHO);
  expect(report).toMatchObject({ status: 2, valid: 'unknown', findings: [{ kind: 'node-failed' }] });
});

test('a service is there even if the code builds its name', async () => {
  const code = node(
    "handlers.generate = async () => ({ id: (await call(['lin', 'tso'].join('-'), { type: 'ts' })).ts })",
  );
  const report = await reported(code, '-w unique-ids --node-count 2 --time-limit 2');
  expect(report).toMatchObject({ status: 0, strictlyValid: true, error: expect.stringContaining('starting again') });
});

test('where only a stricter check fails, both verdicts are given, and the status is Maelstrom’s', async () => {
  const twice = nodes.retry.replace('messages: [...messages]', 'messages: [...messages, ...messages]');
  const { status, out } = await run(twice, '-w broadcast --time-limit 2');
  expect(status).toBe(0);
  expect(out).toMatch(/^valid +true\nvalid by stricter checks +false\n\nStricter than Maelstrom: /m);
});

test('an answer without in_reply_to is named as the cause of its timeout', async () => {
  const code = node("handlers.echo = ({ echo }, from) => new Promise(() => send(from, { type: 'echo_ok', echo }))");
  expect((await reported(code, ECHO)).findings.map(({ kind }) => kind)).toContain('answer-unaddressed');
});

test('a verdict that cannot be reached has the status 2, and its recording does not pass for valid', async () => {
  const file = path.join(temporaryFolder(), 'unknown.json');
  const report = await reported(nodes.retry, `-w broadcast --node-count 1 --rate 0 --out ${file}`);
  expect(report).toMatchObject({ status: 2, valid: 'unknown' });
  expect(await say(['run', file])).toMatchObject({
    status: 1,
    out: expect.stringContaining('maelstrom.strictly-valid'),
  });
});

test.each(['one-way', 'loss'])('retries outlast --nemesis %s, and a single try does not', async (fault) => {
  const flags = `-w broadcast --time-limit 3 --rate 10 --nemesis ${fault}`;
  expect((await reported(nodes.retry, flags)).strictlyValid).toBe(true);
  expect((await reported(nodes.flood, flags)).strictlyValid).toBe(false);
});

test('a pause outlasts a timeout and loses nothing; a crash loses what a node knew', async () => {
  const flags = '-w broadcast --time-limit 8 --nemesis';
  const paused = await reported(nodes.flood, `${flags} pause`);
  expect(paused.strictlyValid).toBe(true);
  expect(paused.operations?.info).toBeGreaterThan(0);
  expect((await reported(nodes.retry, `${flags} crash --nemesis-interval 1`)).findings[0]?.kind).toBe('element-lost');
});

test('duplicates show a node that counts a message twice', async () => {
  const code = node(`let value = 0;
handlers.add = ({ delta }) => nodes.forEach((to) => send(to, { type: 'count', delta }));
handlers.count = ({ delta }) => void (value += delta);
handlers.read = () => ({ value });`);
  const flags = '-w g-counter --time-limit 3 --rate 10';
  expect((await reported(code, flags)).valid).toBe(true);
  expect((await reported(code, `${flags} --nemesis duplicate`)).valid).toBe(false);
});

test('--shrink leaves one cut of a broadcast that loses a message, and the recording replays', async () => {
  const file = path.join(temporaryFolder(), 'lost.json');
  const report = await reported(nodes.flood, `--challenge 3c --seeds 1..2 --shrink --out ${file}`);
  expect(report).toMatchObject({ status: 1, seeds: { tried: 2, invalid: [1, 2] }, shrunk: { faults: 1, cuts: 1 } });
  const { interventions, digest, playhead } = await findRecording(file, catalog);
  expect(interventions.map((intervention) => intervention.do.kind)).toEqual(['cut', 'restore', 'heal']);
  expect([digest, playhead]).toEqual([report.digest, report.events - 1]);
  const replayed = await say(['replay', file]);
  expect(replayed).toMatchObject({ status: 0, out: expect.stringContaining('maelstrom.valid still happens') });
  const lossy = await say(['run', file, '--set', 'nemesis=loss', '--set', 'timeLimit=3s', '--verbose']);
  expect(lossy.out).toMatch(/^drops .*loss/m);
});

test('a scenario file with the same options gives the same run, and a hunt in it blames no right node', async () => {
  const options = 'workload: broadcast, nodeCount: 3, timeLimit: 2s, nemesis: partition';
  const file = temporaryFile('test.yaml', `run: { maelstrom: { ${options} } }\ncode: ${JSON.stringify(nodes.retry)}`);
  const { digest } = await reported(nodes.retry, '-w broadcast --node-count 3 --time-limit 2 --nemesis partition');
  expect(JSON.parse((await say(['run', file, '--json'])).out)).toMatchObject({ digest, warnings: [] });
  const seeds = isSample ? 3 : 10;
  const hunt = JSON.parse((await say(['hunt', file, '--seeds', `1..${seeds}`, '--effort', '1', '--json'])).out) as {
    faults: string[];
  };
  expect(hunt).toMatchObject({ fine: seeds });
  expect(hunt.faults).not.toContain('crash');
});

test('--nodes names the nodes, and the result says which links were cut when', async () => {
  const { status, out } = await run(nodes.echo, '-w echo --nodes a,b --time-limit 2 --nemesis one-way');
  expect(status).toBe(0);
  expect(out).toMatch(/^ {2}0\.001 to 2 s +cut a-b \(from [ab]\)$/m);
});

test('the names of --nodes-file, --nodes and --node add up', async () => {
  const names = `--nodes-file ${temporaryFile('nodes', 'a\r\nb\r\n')} --nodes d --node e -n f`;
  expect(await reported(nodes.echo, `-w echo --time-limit 1 ${names}`)).toMatchObject({ status: 0, nodes: 5 });
});

test('a flag with an en dash is pointed out', async () => {
  const { status, error } = await run(nodes.echo, `${ECHO} –-nemesis partition`);
  expect(status).toBe(0);
  expect(error).toMatch(/"–-nemesis" begins with a dash .* Write --nemesis\n$/);
});

test('--log-stderr and --log-net-send print to standard error', async () => {
  const { error } = await run(nodes.flood, '-w broadcast --time-limit 2 --log-stderr --log-net-send');
  expect(error).toMatch(/^\d\.\d{4} s n\d: learnt 0$/m);
  expect(error).toContain('send {"src":"c0","dest":"n1","body":{"type":"init","node_id":"n1"');
});

test.each([
  ['-w brodcast', '--workload is "brodcast"'],
  ['--node-count 0', '--node-count'],
  ['--nodes n1,c2', 'A node cannot be called "c2"'],
  ['--rate fast', '--rate'],
  ['--nemesis kill', '--nemesis'],
  ['--consistency-models serialisable', '--consistency-models'],
  ['--challenge 7', '--challenge is "7"'],
  ['--seed 1 --seeds 1..2', '--seeds names all seeds'],
])('%s is refused', async (flags, sentence) => {
  expect(await run(nodes.echo, flags)).toMatchObject({ status: 2, out: '', error: expect.stringContaining(sentence) });
});
