/** The names on which a script can rely, each as `GROUP: NAME`, such as `flags of run: --seed`. */
import { say, temporaryFile } from '../../cli/testing/terminal.ts';
import { isObject, type Json } from '../../core/util/json.ts';
import * as library from '../../library/index.ts';
import * as protocols from '../../library/protocols.ts';
import * as wire from '../../library/wire.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { partKinds } from '../../protocols/systems/parts/kinds.ts';
import { SHORT_KEYS } from '../../io/scenarios/short/expand.ts';

const inGroup = (group: string, names: readonly string[]): string[] => names.map((name) => `${group}: ${name}`);

async function listCommandsAndFlags(): Promise<string[]> {
  const { out } = await say(['--help']);
  const commands = out.slice(out.indexOf('Commands:')).match(/(?<=^ {2})(?!help |netsplit )[a-z]+/gm) ?? [];
  const names = inGroup('commands', commands);
  for (const command of commands) {
    const help = await say(command === 'maelstrom' ? [command, 'test', '--help'] : [command, '--help']);
    const flags = help.out.match(/(?<=^ {2}(-\w, )?)--?\w[\w-]*/gm) ?? [];
    names.push(...inGroup(`flags of ${command}`, flags));
  }
  return names;
}

async function listOfScenarios(): Promise<string[]> {
  const rows: { id: string; bugs: string[] }[] = JSON.parse((await say(['list', '--json'])).out);
  return [
    ...rows.flatMap(({ id, bugs }) => [`scenarios: ${id}`, ...inGroup(`switches of ${id}`, bugs)]),
    ...builtinScenarios.flatMap(({ id, parameters }) => parameters.map(({ name }) => `settings of ${id}: ${name}`)),
  ];
}

function listDeclared(): string[] {
  return [
    ...registry.flatMap(({ protocol, settings, metrics }) => [
      `protocols: ${protocol.name}`,
      ...inGroup(`protocol settings of ${protocol.name}`, Object.keys(settings)),
      ...metrics.map(({ name }) => `metrics of ${protocol.name}: ${name}`),
    ]),
    ...Object.entries(partKinds).flatMap(([is, kind]) => inGroup(`part settings of ${is}`, Object.keys(kind.settings))),
    ...inGroup('keys of the short form', SHORT_KEYS),
    ...inGroup('exports of netsplit', Object.keys(library)),
    ...inGroup('exports of netsplit/protocols', Object.keys(protocols)),
    ...inGroup('exports of netsplit/wire', Object.keys(wire)),
  ];
}

/** The fields of a document and of the objects in it, as `headline.reliability`. */
function listFields(value: Json | undefined, depth = 2): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => listFields(item, depth));
  if (!isObject(value) || depth === 0) return [];
  return Object.entries(value).flatMap(([key, inner]) => [
    key,
    ...listFields(inner, depth - 1).map((field) => `${key}.${field}`),
  ]);
}

const GRAPH = { nodes: [{ id: 'a' }, { id: 'b' }], links: [{ source: 'a', target: 'b' }] };
const HISTORY = ['invoke', 'ok'].map((type) => JSON.stringify({ type, client: 1, op: 'put', key: 'x', value: 5 }));
const SYSTEM = `parts: { users: { is: clients, calls: api }, api: service }
events: [{ at: 1s, crash: api }]
until: 2s`;

/** @returns the lines of commands that print JSON, by the name of their group */
function exampleCommands(): { readonly [group: string]: readonly string[] } {
  const [system, failure] = [temporaryFile('system.yaml', SYSTEM), temporaryFile('failure.json', '')];
  return {
    list: ['list'],
    run: ['run', 'balance', '--until', '1s'],
    'run of a system': ['run', system],
    routes: ['routes', temporaryFile('graph.json', JSON.stringify(GRAPH))],
    hunt: ['hunt', 'balance-black-hole', '--bug', 'errors-ignored', '--seeds', '1..1', '--out', failure],
    replay: ['replay', failure],
    explore: ['explore', 'commit-count', '--set', 'managers=2'],
    sweep: ['sweep', system, '--vary', 'api.workers=1,2', '--seeds', '1..1'],
    try: ['try', 'algorithm-ring-election'],
    check: ['check', temporaryFile('history.jsonl', HISTORY.join('\n'))],
    decode: ['decode', 'mqtt-5', '320a0005706c616e74000100'],
  };
}

async function listJsonFields(): Promise<string[]> {
  const names: string[] = [];
  for (const [group, args] of Object.entries(exampleCommands())) {
    const { out } = await say([...args, '--json']);
    names.push(...inGroup(`JSON of ${group}`, listFields(JSON.parse(out || 'null'))));
  }
  return names;
}

export async function listNames(): Promise<ReadonlySet<string>> {
  return new Set([
    ...(await listCommandsAndFlags()),
    ...(await listOfScenarios()),
    ...listDeclared(),
    ...(await listJsonFields()),
  ]);
}
