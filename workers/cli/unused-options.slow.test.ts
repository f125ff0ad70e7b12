// Walks the commands' own tables of options: in each mode, an option changes what a command does, or is named.
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { assert, expect, test } from 'vitest';
import { catalog } from '../protocols/registry.ts';
import { program } from './command.ts';
import { say, temporaryFolder } from './testing/terminal.ts';

type Texts = { readonly [name: string]: string };

const files: Texts = {
  'design.yaml': `parts:
  users: { is: clients, rate: 10/s, calls: api, timeout: 500ms }
  api: { is: service, work: 20ms, workers: 1 }
until: 2s`,
  'question.yaml': `parts:
  users: { is: clients, rate: 10/s, calls: api }
  api: { is: service }
try: More load
suggestion: { set: { api.work: 300ms } }`,
  'failing.yaml': `parts: { users: { is: clients, rate: 1/s, calls: api }, api: service }
failures: [{ crash: api, every: 10min, for: 10s }]
accept: [api]`,
  'raft.yaml': 'nodes: 1\nrun: raft\nuntil: 1s',
  'graph.dot': 'digraph { a -> b [km=4, ms=2]; b -> c [km=6, ms=2]; c -> a [km=8, ms=4] }',
  'history.jsonl': '{"process":0,"type":"invoke","f":"read"}\n{"process":0,"type":"ok","f":"read","value":null}\n',
  'with.json': '[{ "at": "0s", "do": { "kind": "crash", "node": "api" } }]',
  'nodes.txt': 'a\nb\n',
  'node.js': readFileSync(new URL('../../examples/broadcast.js', import.meta.url), 'utf8'),
};

/** The value of each option, by its flag or by `COMMAND FLAG`. An option that refuses its value has an effect too. */
const samples: Texts = {
  '--search': 'raft',
  '--decode-as': '80=http',
  '--from': '1s',
  'routes --from': 'b',
  '--to': '1s',
  '--filter': 'tcp',
  '--manifests': 'design.yaml',
  '--follow': 'slowest',
  '--seed': '7',
  '--seeds': '3..4',
  '--until': '1ms',
  '--events': '3',
  '--with': 'with.json',
  '--set': 'users.rate=13',
  '--bug': 'unknown',
  '--expect': 'done<0',
  '--format': 'markdown',
  '--timeseries': 'output',
  '--tape': 'output',
  '--pcapng': 'output',
  '--har': 'output',
  '--shiviz': 'output',
  '--out': 'output',
  '--csv': 'output',
  '--svg': 'output',
  '--protocol': 'distance-vector',
  '--cost': 'km',
  '--cost-divide': '2',
  '--cut': 'a,b',
  '--vary': 'users.rate=5,6',
  '--metric': 'delayP50Ms',
  '--warm-up': '50%',
  '--shard': '2/2',
  '--merge': 'shard.json',
  '--faults': 'pause',
  '--for': '3s',
  '--language': 'zh',
  '--effort': '1',
  '--losses': '1',
  '--duplicates': '1',
  '--crashes': '1',
  '--depth': '1',
  '--states': '2',
  '--initial': '1',
  '--steps': '0',
  '--workload': 'echo',
  '--bin': 'missing.js',
  '--node-count': '2',
  '--nodes': 'a,b',
  '--node': 'a',
  '--nodes-file': 'nodes.txt',
  '--time-limit': '2',
  '--rate': '9',
  '--concurrency': '1',
  '--latency': '5',
  '--latency-dist': 'uniform',
  '--nemesis': 'unknown',
  '--nemesis-interval': '1',
  '--topology': 'total',
  '--availability': '2',
  '--consistency-models': 'serializable',
  '--key-count': '1',
  '--max-txn-length': '1',
  '--max-writes-per-key': '1',
  '--test-count': '2',
  '--challenge': '3a',
  '--services': 'lin-kv',
};

/** Each mode of each command, with the options that ask for what it does anyway, or whose effect other tests show. */
const modes: { readonly [line: string]: readonly string[] } = {
  list: [],
  'show design.yaml': ['--json'],
  'show design.yaml --short': [],
  'run design.yaml': ['--no-digest'],
  'run routing-count-to-infinity --steps --until 2s --json': [],
  'routes graph.dot': [],
  'routes graph.dot --steps': [],
  'sweep design.yaml --seeds 1 --until 2s': [],
  'sweep design.yaml --limit=api.work --seeds 1 --until 2s --expect delayMeanMs<50': ['--strict'],
  'sweep --merge shard.json': [],
  'compare design.yaml design.yaml': [],
  'compare design.yaml design.yaml --weak-spots --faults crash --json': [],
  'weak-spots design.yaml --faults crash --json': [],
  'weak-spots routing-two-ways --faults crash --shard 1/9': [],
  'weak-spots --merge shard.json': [],
  'availability failing.yaml': [],
  'report raft.yaml --faults crash --for 1s --out output': ['--strict'],
  'hunt design.yaml --seeds 1..3 --faults crash --effort 0 --expect failed==0 --json': ['--strict'],
  'hunt --merge shard.json': [],
  'explore paxos-count --depth 4': [],
  'replay recording.json': ['--strict'],
  'try question.yaml': [],
  'grade who-leads recording.json': ['--strict'],
  'check history.jsonl': ['--strict'],
  'maelstrom test --workload broadcast --bin node.js --time-limit 1 --node-count 3': [
    '--real',
    '--strict',
    '--log-stderr',
  ],
  'decode mqtt-5 320a0005706c616e74000100': [],
};

const { commands } = program({ write: () => undefined, fail: () => undefined }, catalog);

test('every command that has options and ends by itself has a mode here', () => {
  const names = commands.filter(({ options }) => options.length > 0).map((command) => command.name());
  expect(new Set([...Object.keys(modes).map((line) => line.split(' ')[0]), 'serve'])).toEqual(new Set(names));
});

/** Writes the inputs of a mode. @returns what runs a command among them, without the figures of its speed */
async function prepare(words: readonly string[]) {
  const folder = temporaryFolder();
  const place = (word: string): string => (/^(\w+\.[a-z]+|output)$/.test(word) ? path.join(folder, word) : word);
  const run = async (line: string) => say(line.split(' ').map(place));
  for (const [name, content] of Object.entries(files)) writeFileSync(place(name), content);
  if (words.includes('shard.json')) {
    writeFileSync(place('shard.json'), (await run(`${words[0]} design.yaml --seeds 2 --shard 1/2 --json`)).out);
  }
  if (words.includes('recording.json')) await run('hunt design.yaml --seeds 1 --expect done<0 --out recording.json');
  return async (args: readonly string[]) => {
    rmSync(place('output'), { force: true });
    const { status, out, error } = await say(args.map(place));
    const file = existsSync(place('output')) && readFileSync(place('output'), 'utf8');
    return { status, out: out.replace(/(seeds a second|"seconds"|"seedsPerSecond").*/g, ''), error, file };
  };
}

test.each(Object.entries(modes))('each option of `%s` has an effect, or is named', async (line, exempt) => {
  const words = line.split(' ');
  const run = await prepare(words);
  const usual = await run(words);
  expect(usual).not.toEqual(expect.objectContaining({ status: 2 }));
  expect(await run(words)).toEqual(usual);
  const silent: string[] = [];
  for (const { long = '', required } of commands.find((command) => command.name() === words[0])!.options) {
    const value = required
      ? [samples[`${words[0]} ${long}`] ?? samples[long] ?? assert.fail(`${long} needs a sample`)]
      : [];
    const at = words.indexOf(long);
    const changed = at < 0 ? [...words, long, ...value] : words.toSpliced(at + 1, value.length, ...value);
    if (exempt.includes(long) || changed.join(' ') === line) continue;
    if (JSON.stringify(await run(changed)) === JSON.stringify(usual)) silent.push(long);
  }
  expect(silent).toEqual([]);
});

test('a value that a later one replaces is named', async () => {
  const { error } = await say(['run', 'raft-election', '--events', '9', '--events', '1']);
  expect(error).toBe('netsplit: --events 9 has no effect before another --events.\n');
});
