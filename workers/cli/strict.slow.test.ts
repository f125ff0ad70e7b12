import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { say, temporaryFile, temporaryFolder } from './testing/terminal.ts';

const bare = `parts:
  users: { is: clients, rate: 20/s, calls: api, timeout: 200ms }
  api: { is: service, work: 5ms }
accept: [api]
until: 8s
`;
const good = `${bare}expect: [reliability >= 99%]\n`;

const designs: { readonly [name: string]: string } = {
  BARE: bare,
  GOOD: good,
  LATE_CRASH: `${good}events: [{ at: 7s, crash: api }]`,
  EARLY_CRASH: `${good}events: [{ at: 1ms, crash: api }, { at: 500ms, restart: api }]`,
  CRASH_AFTER_END: `${good}events: [{ at: 30s, crash: api }]`,
  LATE_PAUSE: `${bare.replace('200ms', '10s')}events: [{ at: 7100ms, pause: api }]`,
  ALWAYS_PENDING: good.replace('200ms', '10s').replace('5ms', '300ms, workers: 50'),
  HUNG: `${bare.replace('200ms', '30s')}overdueAfter: 30s\nevents: [{ at: 5s, pause: api }]`,
  DEAD: `${bare}events: [{ at: 5s, crash: api }]`,
  DEAD_REPLICAS: `parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, calls: db }
  db: { is: database, count: 2, failover: 30s }
events: [{ at: 3s, crash: db }]
until: 6s`,
  OPTIONAL_CALL: `parts:
  users: { is: clients, rate: 20/s, calls: api/page }
  api: { is: service, endpoints: { page: [{ call: ads/pick, optional: true, timeout: 100ms }] } }
  ads: { is: service, endpoints: { pick: [{ work: 5ms }], count: [{ work: 5ms }] } }
accept: [api]
until: 5s`,
  UNACCEPTED: bare.replace('accept: [api]', ''),
  NO_CONSUMER: `parts:
  users: { is: clients, rate: 20/s, calls: api }
  api: { is: service, publishes: bus/orders }
  bus: { is: kafka }
  mailer: { is: service, consumes: bus/orders }
events: [{ at: 0s, crash: mailer }]
until: 3s`,
  RARE_CALL: `parts:
  users: { is: clients, rate: 20/s, calls: { api/browse: 99%, api/buy: 1% }, timeout: 1s }
  api: { is: service, endpoints: { browse: [{ work: 5ms }], buy: [pay] } }
  pay: { is: service }
accept: [api]
expect: [reliability >= 99.9%]`,
  SUGGESTING: `${bare}expect: [done < 1]\ntry: Crash it\nsuggestion: { set: { users.rate: 10 }, expect: [done > 0] }`,
  UNANSWERED: '{"process":0,"type":"invoke","f":"read","value":null}\n',
  RAFT: 'nodes: 3\nrun: raft\nuntil: 2s\nexpect: [state == healthy]\nevents: [{ at: 1s, crash: [n1, n2] }]',
  LATE_ACTION: '[{ "at": "1h", "do": { "kind": "restart", "node": "api" } }]',
  OUT: '',
};

const argsOf = (line: string): string[] =>
  line.split(' ').map((word) => (word in designs ? temporaryFile(`${word}.yaml`, designs[word]!) : word));

test.each([
  ['run LATE_CRASH --until 2s', '"crash api" at 7 s never happens'],
  ['run LATE_CRASH --events 100', 'never happens'],
  ['run CRASH_AFTER_END', 'never happens'],
  ['run LATE_PAUSE --expect delayP99Ms<300', 'still waits'],
  ['run LATE_PAUSE --expect users.reliability>=99%', 'still waits'],
  ['sweep LATE_PAUSE --vary users.rate=20,30 --seeds 1 --expect delayP99Ms<300', 'still waits'],
  ['compare GOOD LATE_PAUSE --seeds 1..2 --expect delayP99Ms<300', 'still waits'],
  ['run HUNG --expect state==healthy', 'still waits'],
  ['sweep HUNG --seeds 1..2 --expect outages==0', 'still waits'],
  ['run HUNG --expect api.waiting<5', 'paused or down'],
  ['run DEAD --expect api.waiting<5', 'paused or down'],
  ['run DEAD_REPLICAS --expect db.waiting<5', 'paused or down'],
  ['run NO_CONSUMER --expect outages==0', 'work of mailer'],
  ['weak-spots UNACCEPTED --faults crash --expect state==healthy', 'is missed when api'],
  ['weak-spots UNACCEPTED --faults crash --expect api.instances>=1', 'is missed when api'],
  ['run algorithm-flooding --expect outages==0', 'on packets'],
  ['sweep LATE_CRASH --vary users.rate=20,30 --seeds 1 --until 2s', 'never happens'],
  ['sweep EARLY_CRASH --vary users.rate=20,30 --seeds 1 --warm-up 4s', 'if the warm-up counts'],
  ['sweep GOOD --limit api.work --set api.work=100ms --seeds 1 --until 4s', 'as it is written'],
  ['compare GOOD LATE_CRASH --seeds 1..2 --until 5s', 'as it is written'],
  ['run EARLY_CRASH --until 100s', 'own length'],
  ['sweep EARLY_CRASH --vary users.rate=20 --seeds 1 --until 100s', 'own length'],
  ['run GOOD --until 2s', 'before the end'],
  ['run DEAD --with LATE_ACTION --expect done>0', 'never happens'],
  ['run BARE --set users.rate=0.001 --expect outages==0', 'has ended'],
  ['weak-spots LATE_CRASH --faults crash', 'as it is written'],
  ['weak-spots RARE_CALL --faults crash --for 5s', 'Not tested'],
  ['report RAFT --faults crash --for 1s --out OUT', 'as it is written'],
  ['try SUGGESTING', 'as it is written'],
])('`%s` has expectations, and fails as incomplete', async (line, why) => {
  const { status, error } = await say(argsOf(line));
  expect(error).toMatch(new RegExp(`Not met: .*${why}`));
  expect(status).toBe(1);
});

test.each([
  ['run BARE', 'needs "expect"'],
  ['compare GOOD BARE --weak-spots --faults crash', 'needs "expect"'],
  ['hunt BARE --seeds 1 --shard 2/2', '1 of 2 shards'],
  ['explore paxos-count --depth 2', 'Not complete'],
  ['check UNANSWERED', 'nothing to check'],
])('`%s` fails only with --strict', async (line, why) => {
  expect(await say(argsOf(line))).toEqual(expect.objectContaining({ status: 0 }));
  const { status, error } = await say(argsOf(`${line} --strict`));
  expect(error).toMatch(new RegExp(`--strict: .*${why}`));
  expect(status).toBe(1);
});

test.each([
  'run GOOD',
  'run GOOD --until 9s',
  'run ALWAYS_PENDING --expect delayP50Ms<400 --expect failed==0',
  'weak-spots GOOD --faults crash --expect state==healthy',
  'run ALWAYS_PENDING --expect state==healthy --expect outages==0 --expect api.waiting<5',
  'run raft-election',
  'compare LATE_CRASH GOOD --seeds 1..2 --expect failed==0',
  'explore commit-count',
])('`%s --strict` passes', async (line) => {
  expect(await say(argsOf(`${line} --strict`))).toMatchObject({ status: 0, error: '' });
});

test('weak-spots names an expectation that a failure misses without harm to the clients', async () => {
  const { out } = await say(argsOf('weak-spots OPTIONAL_CALL --faults crash --expect ads/pick.reliability>=99%'));
  expect(out).toMatch(/ads\/pick.reliability>=99%.*when ads\scrashes/s);
  expect(out).not.toContain('without a clear difference');
});

test('a request log that a rate replaces is named as having no effect', async () => {
  const args = [...argsOf('run BARE --set'), `users.trace=@${temporaryFile('log.csv', 'time\n1\n2\n')}`];
  expect((await say([...args, '--set', 'users.rate=10'])).error).toContain('users.trace has no effect');
  expect((await say(args)).error).not.toContain('users.trace has no effect');
});

test.each(['LATE_CRASH', 'DEAD --expect failed==0'])(
  'compare fails where the second design, %s, misses',
  async (second) => {
    expect((await say(argsOf(`compare GOOD ${second} --seeds 1..2`))).status).toBe(1);
  },
);

test('a recording that misses its expectation fails its replay', async () => {
  const file = temporaryFile('failure.json', '');
  await say([...argsOf('hunt LATE_CRASH --seeds 1 --faults none --out'), file]);
  expect(await say(['replay', file])).toMatchObject({
    status: 1,
    error: expect.stringContaining('The recorded run misses'),
  });
});

describe.each([
  ['sweep', '--seeds 1..2'],
  ['hunt', '--seeds 1..2 --faults none'],
  ['weak-spots', '--faults crash,slow'],
])('%s --merge', (command, options) => {
  async function shardsOf(design: string): Promise<string[]> {
    const shard = async (index: number) => say(argsOf(`${command} ${design} ${options} --json --shard ${index}/2`));
    return [await shard(1), await shard(2)].map(({ out }) => temporaryFile('shard.json', out));
  }
  const statusOf = async (...args: string[]) => (await say([command, '--merge', ...args])).status;

  test('meets only an expectation that the shards have judged', async () => {
    const shards = await shardsOf('GOOD');
    expect(await statusOf(...shards, '--expect', 'reliability>=0.99')).toBe(0);
    expect(await statusOf(...shards, '--expect', 'delayP99Ms<1')).toBe(1);
  });

  test('needs all shards, and with --strict no option that it would ignore', async () => {
    const shards = await shardsOf('GOOD');
    expect(await statusOf(...shards, '--strict')).toBe(0);
    expect(await statusOf(shards[0]!)).toBe(1);
    expect(await statusOf(...shards, '--strict', '--seeds', '1..9')).toBe(2);
  });

  test.each([['BARE', '--strict'], ['LATE_CRASH']])('fails %s', async (design, ...flags) => {
    expect(await statusOf(...(await shardsOf(design)), ...flags)).toBe(1);
  });
});

describe('the job for pull requests in the manual', () => {
  const manual = readFileSync(new URL('../../docs/weak-spots.md', import.meta.url), 'utf8');
  const script = parse(/on: pull_request[^`]*/.exec(manual)![0]).jobs['weak-spots'].steps.at(-1).run;

  test.each([
    ['adds a good design', null, good, 0],
    ['adds a design without expectations', null, bare, 1],
    ['keeps a design good', good, good, 0],
    ['removes the expectations', good, bare, 1],
  ])('judges a commit that %s', async (_title, before, after, status) => {
    const cwd = temporaryFolder();
    const env = { PATH: process.env['PATH'], GITHUB_STEP_SUMMARY: 'summary' };
    const shell = (lines: string) => expect(spawnSync('sh', ['-ec', lines], { cwd, env }).status).toBe(0);
    for (const design of [before, after]) {
      if (design !== null) writeFileSync(path.join(cwd, 'design.yaml'), design);
      shell('git init; git add .; git -c user.name=a -c user.email=a@example.org commit --allow-empty -m design');
    }
    // The shell chooses the command, which then runs in this process.
    shell(`netsplit() { echo "$@"; }\n${script}`);
    const words = readFileSync(path.join(cwd, 'summary'), 'utf8').trim().split(' ');
    expect((await say(words.map((word) => (word.endsWith('.yaml') ? path.join(cwd, word) : word)))).status).toBe(
      status,
    );
  });
});
