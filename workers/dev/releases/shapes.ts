/** The fields that commands print and tapes hold, each with its types: `JSON of run headline: done` is a `number`. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { say, temporaryFile } from '../../cli/testing/terminal.ts';
import { isObject, type Json, type JsonObject } from '../../core/util/json.ts';

type Field = readonly [name: string, type: string];

const GRAPH = { nodes: [{ id: 'a' }, { id: 'b' }], links: [{ source: 'a', target: 'b' }] };
const HISTORY = ['invoke', 'ok'].map((type) => JSON.stringify({ type, client: 1, op: 'put', key: 'x', value: 5 }));
const PARTS =
  'parts: { users: { is: clients, rate: 20/s, calls: api }, api: { is: service, workers: 1 } }\nuntil: 2s\n';

/** Together they run every protocol. */
const TAPED = `routing-abilene routing-textbook routing-count-to-infinity routing-policies-agree raft-snapshot balance
  paxos-round paxos-multi paxos-view-change message-receipt message-phases message-deadline message-stream
  broker-work-queue broker-partitions broker-sensors broker-slow-subscriber commit-two-phase coordination-lock
  coordination-rumours coordination-service-gone application-lost-write application-two-primaries
  application-file-sharing application-sensor-fleet system-checkout algorithm-flooding algorithm-echo
  algorithm-ring-election algorithm-bully algorithm-lamport-clocks algorithm-vector-clocks algorithm-ricart-agrawala
  algorithm-chandy-lamport algorithm-bellman-ford algorithm-go-back-n algorithm-selective-repeat algorithm-quorums
  algorithm-chain-replication algorithm-chord algorithm-crdt-counter algorithm-crdt-set algorithm-pbft
  maelstrom-broadcast`.split(/\s+/);

const inRepository = (file: string): string => path.join(import.meta.dirname, '../../..', file);

/** @returns the lines of commands that take `--json`, by the name of their group */
function exampleCommands(): { readonly [group: string]: readonly string[] } {
  const system = temporaryFile('system.yaml', `${PARTS.replace('20/s', '200/s')}events: [{ at: 1.8s, crash: api }]`);
  const design = temporaryFile('design.yaml', `${PARTS}expect: [reliability >= 99%]`);
  const question = temporaryFile('question.yaml', `${PARTS}suggestion: { set: { api.work: 30ms } }`);
  const graph = temporaryFile('graph.json', JSON.stringify(GRAPH));
  const failure = temporaryFile('failure.json', '');
  const node = inRepository('examples/broadcast.js');
  return {
    list: ['list'],
    run: ['run', 'balance', '--until', '1s'],
    'run of a system': ['run', system],
    'run with expectations': ['run', design],
    'run of a trace': ['run', inRepository('examples/trace.json'), '--events', '500'],
    'run --steps': ['run', 'routing-count-to-infinity', '--steps'],
    routes: ['routes', graph],
    'routes --steps': ['routes', graph, '--steps', '--from', 'a'],
    hunt: ['hunt', 'balance-black-hole', '--bug', 'errors-ignored', '--seeds', '1..1', '--out', failure],
    replay: ['replay', failure],
    explore: ['explore', 'commit-count', '--set', 'managers=2'],
    sweep: ['sweep', system, '--vary', 'api.workers=1,2', '--seeds', '1..1'],
    'sweep --limit': ['sweep', design, '--limit', 'users.rate', '--seeds', '1..1'],
    compare: ['compare', design, system, '--seeds', '1..2'],
    'compare --weak-spots': ['compare', design, design, '--weak-spots', '--faults', 'crash'],
    'weak-spots': ['weak-spots', design, '--faults', 'crash'],
    'weak-spots --fixes': ['weak-spots', design, '--faults', 'crash', '--fixes'],
    try: ['try', 'algorithm-ring-election'],
    'try without a written answer': ['try', question],
    grade: ['grade', 'shortest-paths', inRepository('workers/io/fixtures/release-0.3/lesson-result.json')],
    check: ['check', temporaryFile('history.jsonl', HISTORY.join('\n'))],
    maelstrom: ['maelstrom', 'test', '-w', 'broadcast', '--bin', node, '--node-count', '2', '--time-limit', '2'],
    decode: ['decode', 'mqtt-5', '320a0005706c616e74000100'],
  };
}

/** What stands inside these fields is wording, the value of a setting or another layer's data, and no format. */
const CONTENT =
  /[ .](suggestion|says|document|default|missed|parcel|data)$|--limit: warnings$|^tape.*: (scenario|input\(\w+\)\.message)$/;

/** Scripts find a figure by its name, and the fields of a message or a note depend on its kind or key. */
function variantOf(value: JsonObject, name: string): string {
  const isVaried = /( input| effects\[\]|\.message)$/.test(name);
  const variant = name.endsWith(' figures[]')
    ? value['name']
    : isVaried && value[value['kind'] === 'note' ? 'key' : 'kind'];
  return typeof variant === 'string' ? `(${variant})` : '';
}

const fieldsIn = (prefix: string, value: JsonObject): Field[] =>
  Object.entries(value).flatMap(([key, inner]) => listFields(prefix + key.replaceAll(' ', '_'), inner));

function listFields(name: string, value: Json): Field[] {
  const own: Field = [name, value === null ? 'null' : Array.isArray(value) ? 'list' : typeof value];
  // Whether a node has a caption is wording too.
  if (CONTENT.test(name)) return name.endsWith('.says') ? [] : [own];
  if (Array.isArray(value)) return [own, ...value.flatMap((item: Json) => listFields(`${name}[]`, item))];
  return isObject(value) ? [own, ...fieldsIn(`${name}${variantOf(value, name)}.`, value)] : [own];
}

async function listJsonFields(group: string, args: readonly string[]): Promise<Field[]> {
  const { out } = await say(args);
  return [JSON.parse(out || '[]')].flat().flatMap((document) => fieldsIn(`JSON of ${group}: `, document));
}

/** Only views and messages differ between protocols. */
async function listTapeFields(scenario: string): Promise<Field[]> {
  const tape = temporaryFile('tape.jsonl', '');
  await say(['run', scenario, '--events', '1500', '--tape', tape]);
  const lines = readFileSync(tape, 'utf8').split('\n').filter(Boolean);
  // Lines that differ only in numbers have the same fields.
  const distinct = new Map(lines.map((line) => [line.replaceAll(/(?<=":)\d+|(?<="packet":")[^"]*/g, '0'), line]));
  return [...distinct.values()].flatMap((line) => {
    const event = JSON.parse(line);
    return fieldsIn('tape: ', event).map(([name, type]): Field => {
      const owner = /: view|\.message/.test(name) ? String(event.process) : 'all';
      return [name.replace('tape', `tape of ${owner}`), type];
    });
  });
}

/** In a list, the fields of one object share a line. */
const underParent = (name: string): string => name.replace(/: (.*)\.([^.]*)$/, ' $1: $2');

/** @returns the types of each field, such as `number|string`; `null` only for a field that never has a value */
export async function listShapes(): Promise<ReadonlyMap<string, string>> {
  const types = new Map<string, Set<string>>();
  const add = (fields: readonly Field[]): void => {
    for (const [name, type] of fields) types.set(name, (types.get(name) ?? new Set<string>()).add(type));
  };
  for (const [group, args] of Object.entries(exampleCommands())) add(await listJsonFields(group, [...args, '--json']));
  add(await listJsonFields('show', ['show', 'balance']));
  for (const scenario of TAPED) add(await listTapeFields(scenario));
  for (const own of types.values()) if (own.size > 1) own.delete('null');
  return new Map([...types].map(([name, own]) => [underParent(name), [...own].sort().join('|')]));
}
