/** The names on which a script can rely, each as `GROUP: NAME`, such as `flags of run: --seed`. */
import { say } from '../../cli/testing/terminal.ts';
import * as library from '../../library/index.ts';
import * as protocols from '../../library/protocols.ts';
import * as wire from '../../library/wire.ts';
import { builtinScenarios, registry } from '../../protocols/registry.ts';
import { partKinds } from '../../protocols/systems/parts/kinds.ts';
import { SHORT_KEYS } from '../../io/scenarios/short/expand.ts';

const inGroup = (group: string, names: readonly string[]): string[] => names.map((name) => `${group}: ${name}`);

async function listCommandsAndFlags(): Promise<string[]> {
  const { out } = await say(['--help']);
  const commands = out.slice(out.indexOf('Commands:')).match(/(?<=^ {2})(?!help |netsplit )[a-z-]+/gm) ?? [];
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

export async function listNames(): Promise<ReadonlySet<string>> {
  return new Set([...(await listCommandsAndFlags()), ...(await listOfScenarios()), ...listDeclared()]);
}
