/**
 * The pages under `docs/` that are written from the program: the command line, and the scenarios with their settings.
 */
import type { Command, Option } from 'commander';
import { bugsOf } from '../io/scenarios/scenario.ts';
import type { Json } from '../core/util/json.ts';
import type { Parameter, Scenario } from '../core/model/scenario.ts';
import { writeDuration } from '../core/model/time.ts';
import { families, registry } from '../protocols/registry.ts';
import { examples, program } from './command.ts';

const commandLineIntroduction = `# Command line

The same simulator as the page, without a page. This page is written from the program: \`netsplit COMMAND --help\` says the same.

| where | how a command begins |
| --- | --- |
| an installed package | \`npx netsplit\` |
| a checkout, in any of its folders | \`npm run -s netsplit --\` |

SCENARIO is the id of a [built-in scenario](scenarios.md) or a file. [File formats](file-formats.md) describes networks, histories and traces.

| exit status | means |
| --- | --- |
| 0 | fine |
| 1 | an invariant was violated, a check failed, or a run stopped itself |
| 2 | bad input: one line on standard error names the place and what was expected |
| 130 | interrupted before anything was violated (143 after \`kill\`) |

A reader that stops early, as \`| head -1\` does, changes no status: the command goes on to its end without printing.

## Files that a command writes

An output (\`--tape\`, \`--pcapng\`, \`--har\`, \`--shiviz\`, \`--out\`) is checked before the work begins. It is refused with status 2 if it cannot be
written, or if it is an input or another output, under any name or link.

A file is written under a temporary name in its folder and then renamed, so after a failure an earlier file is as it was. A symbolic link is
followed and stays a link. \`/dev/stdout\`, \`/dev/null\` and pipes are written directly. A file that can be written but not replaced
(its folder is read-only, or it is mounted by itself) is overwritten when the work is done.

## Progress and Ctrl+C

Where standard error is a terminal, long commands show there how far they have come. After Ctrl+C or \`kill\`, these commands say that their
result is partial, and their JSON has \`"interrupted": true\`. A second Ctrl+C ends a command at once.

| command | after Ctrl+C |
| --- | --- |
| \`hunt\` | prints the seeds tried so far, and writes the first failure among them to \`--out\`, without shrinking it. \`--merge\` takes such a result, and is then partial too |
| \`explore\` | prints the states and violations found so far, and writes the way to the first violation to \`--out\` |
| \`run\` | prints the run so far and writes no file; it names the \`--events\` with which the files are written up to there |
`;

const commandLineOutputs = `## What \`--json\` prints

One JSON document and nothing else. Virtual times are whole numbers of nanoseconds.

| command | fields |
| --- | --- |
| \`list\` | a list of \`id\`, \`family\`, \`title\`, \`protocols\`, \`bugs\` |
| \`run\` | \`scenario\`, \`seed\`, \`events\`, \`time\`, \`digest\` (SHA-256 of all events, the same in every browser and in Node), \`violations\` (\`invariant\`, \`event\`, \`time\`), \`losses\` (the same, where the system as it is set does not promise what the invariant says), \`metrics\`, \`drops\` (by reason), \`warnings\` (\`code\`, \`text\`: also said on standard error before the run; they change no exit status) |
| \`routes\` | \`nodes\`, \`routes\` (\`from\`, \`to\`, \`cost\`, \`next\`: all next hops of equal cost, \`path\`), \`events\`, \`time\`, \`messages\`, \`warnings\` |
| \`hunt\` | \`hunt\` (the version of this document), what was tried (\`scenario\`, \`of\`: its SHA-256 with all settings, \`bugs\`, \`faults\`, \`seeds\`, \`shards\` of \`shardCount\`), \`tried\`, \`fine\`, \`violations\` (\`seed\`, \`invariant\`, \`event\`, \`time\`), \`unknown\`, \`halted\`, \`seconds\`, \`seedsPerSecond\`, \`recording\` of the first failure |
| \`explore\` | \`scenario\`, \`bugs\`, \`states\` (different ones), \`transitions\`, \`depth\` (steps to the farthest), \`complete\` (whether these are all), \`always\` and \`eventually\` (the invariants that are judged in every state, and at rest), \`checks\` (how many statements each state is judged by), \`ends\` (states in which nothing can happen any more), \`violations\` (\`invariant\`, \`depth\`, \`args\`, \`steps\`: the shortest way), \`first\` (after how many steps each kind of note can be written), \`seconds\` |
| \`replay\` | \`scenario\`, \`seed\`, \`events\`, \`same\`, \`digest\`, \`recorded\`, \`changed\` |
| \`check\` | \`verdict\`, \`operations\`, \`keys\` (\`key\`, \`operations\`, \`verdict\`, \`steps\`, \`prefix\`, \`value\`, \`blocked\`) |
| \`decode\` | \`protocol\`, \`messages\` (\`direction\`, \`bytes\`, \`fields\`, \`places\`: the \`path\` to a value in \`fields\`, its \`offset\` and \`length\` in bytes, the \`mask\` of its bits; with \`--again\` also \`again\` and \`same\`) |

## The tape

\`run --tape FILE\` writes a line of JSON for each event. The first line says how the run came about: \`netsplit\` (the version of the format),
\`scenario\`, \`seed\`, \`interventions\`. Every other line has:

| field | holds |
| --- | --- |
| \`event\`, \`time\` | its number, and the virtual time (ns) |
| \`cause\` | the number of the event that caused it, or null |
| \`node\`, \`process\` | where it happened |
| \`input\` | what the process received; \`kind\` is \`start\`, \`receive\`, \`timer\`, \`request\`, \`told\`, \`link\`, \`hop\`, \`drop\` or \`intervention\` |
| \`effects\` | what it did: messages sent, timers set, writes to the disk, notes |
| \`view\` | what the page shows of the process |
| \`state\` | its whole state afterwards, with \`--states\` |
`;

/** Text in a cell of a table. */
function cell(text: string): string {
  return text.replaceAll('|', '\\|').replaceAll('<', '&lt;');
}

function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

function tableOf(heading: readonly string[], rows: readonly (readonly string[])[]): string {
  return [heading, heading.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |\n`).join('');
}

function optionRow({ flags, description, defaultValue, negate }: Option): readonly string[] {
  const usual = defaultValue === undefined || negate ? '' : ` (default: ${String(defaultValue)})`;
  return [`\`${flags}\``, cell(`${description}${usual}`)];
}

function commandSection(command: Command): string {
  const usage = `netsplit ${command.name()} ${command.usage()}`;
  const lines = examples[command.name()] ?? [];
  return [
    `## ${command.name()}\n\n\`${usage}\`\n\n${sentence(command.description())}\n`,
    ...(command.options.length > 0 ? [tableOf(['option', 'does'], command.options.map(optionRow))] : []),
    ...(lines.length > 0 ? [`\`\`\`sh\n${lines.map((line) => `netsplit ${line}\n`).join('')}\`\`\`\n`] : []),
  ].join('\n');
}

export function commandLinePage(): string {
  const root = program({ write: () => undefined, fail: () => undefined });
  return [commandLineIntroduction, ...root.commands.map(commandSection), commandLineOutputs].join('\n');
}

const scenariosIntroduction = `# Scenarios

The built-in scenarios and what can be set in each. This page is written from the program.

- The page opens a scenario at \`#/ID\`, and offers its settings under "Settings".
- \`netsplit run ID --set NAME=VALUE\` runs it with other settings. A comma makes a list: \`--set weights=5,1,1\`.
- \`netsplit run ID --bug NAME\` turns a rule of the algorithm off, and a check finds what goes wrong.
- \`netsplit show ID\` prints a scenario as JSON: change it and run the file.
`;

/** What a setting means where the page has no name for it, or a short one that the rest of the page explains. */
const meanings: { readonly [setting: string]: string } = {
  transport: 'what carries the bytes: a connection, or datagrams that nobody asks for again',
  spfInitial: 'how long a router waits before it computes its paths after the first change',
  probeFrom: 'where the probe packets start',
  probeTo: 'where the probe packets go',
  probeInterval: 'time between two probe packets',
  databaseExchange:
    'how new neighbours exchange their databases: step by step as in RFC 2328, or with one list each way',
  helloInterval: 'time between two Hellos of a router',
  deadInterval: 'silence after which a neighbour is given up',
  lateRouter: 'a router that takes longer to compute its paths',
  lateBy: 'how much longer it takes',
  electionTimeoutMin: 'shortest election timeout; each one is drawn between the two',
  electionTimeoutMax: 'longest election timeout',
  heartbeatInterval: 'time between two heartbeats of a leader',
  preVote: 'a server asks whether it could win before it raises its term',
  checkQuorum: 'a leader that hears from no majority steps down',
  noOp: 'a new leader commits a blank entry of its own term',
  conflictBackup:
    'a follower that refuses entries names the conflicting term, so that the leader finds the place sooner',
  membership: 'how servers join and leave: one at a time, or any number by joint consensus',
  snapshotThreshold: 'applied entries after which the log is compacted (0: never)',
  snapshotChunk: 'bytes of a snapshot in one message',
  reads: 'how a read is served: through the log, by ReadIndex, or within a lease',
  clockDriftBound: 'how far apart clocks may run, in parts per million; a lease is that much shorter',
  requestInterval: 'time between two requests of a client',
  requestTimeout: 'how long a client waits for an answer before it asks the next server',
  sessions: 'whether a repeated request is recognised and applied only once',
  loop: 'closed: the next request follows an answer; open: requests come whatever is under way',
  servers: 'how many servers there are',
  clients: 'how many clients there are',
  backoff:
    'longest pause of a proposer after its first refusal; it doubles with each further one (0: it tries again at once)',
  timeout: 'how long a proposer waits for a majority before it tries a higher ballot (0: for ever)',
  distinguished: 'the only node that proposes',
  protocol: 'which protocol keeps the logs of the servers the same',
  version: 'of HTTP: 1.1 with several connections, or 2 with one',
  connections: 'how many connections a browser opens with HTTP/1.1',
  fileBytes: 'lengths of the files that the page names',
  managers: 'how many resource managers there are',
  phases: 'phases of the commit: 2, or 3 with a pre-commit',
  work: 'how long the part of a resource manager takes',
  patience: 'how long a manager works at most before it aborts (0: no limit)',
  silence: 'how long a manager that has voted hears nothing before it acts (0: it waits for ever)',
  policy: 'how the balancer chooses a server',
  weights: 'weights of the servers',
  speeds: 'speeds of the servers (at 1, work takes the time that it says)',
  arrivals: 'how requests are spread over time',
};

function valueText({ type }: Parameter, value: Json): string {
  const one = (item: Json): string =>
    type === 'duration' && typeof item === 'number'
      ? writeDuration(item)
      : typeof item === 'string'
        ? item
        : JSON.stringify(item);
  return Array.isArray(value) ? value.map(one).join(',') : one(value);
}

/** What may stand behind the equals sign. */
function rangeText(parameter: Parameter): string {
  const { type, list, choices, minimum, maximum, prime } = parameter;
  if (type === 'trace') return 'times, or `@FILE`';
  const bound = (value: number): string => valueText(parameter, value);
  const bounds =
    minimum !== undefined && maximum !== undefined
      ? ` from ${bound(minimum)} to ${bound(maximum)}`
      : minimum !== undefined
        ? ` from ${bound(minimum)}`
        : maximum !== undefined
          ? ` up to ${bound(maximum)}`
          : '';
  const kinds = {
    integer: prime ? 'a prime' : 'a whole number',
    number: 'a number',
    boolean: '`true` or `false`',
    text: 'a text',
    duration: 'a time',
    node: 'a node',
  } as const;
  const kind = choices ? choices.map((choice) => `\`${choice}\``).join(', ') : kinds[type] + bounds;
  return list ? `a list, each ${kind}` : kind;
}

function scenarioSection(scenario: Scenario): string {
  const { id, text, parameters } = scenario;
  const settings = parameters.map((parameter) => `\`${parameter.name}=${valueText(parameter, parameter.default)}\``);
  return [
    `### ${id}\n\n**${text.en.title}${/[.?!]$/.test(text.en.title) ? '' : '.'}** ${text.en.watch}\n\nTry: ${text.en.try}\n`,
    ...(settings.length > 0 ? [`Settings: ${settings.join(', ')}\n`] : []),
  ].join('\n');
}

/** The settings of several scenarios, each once. */
function settingsTable(scenarios: readonly Scenario[], meaningOf: (parameter: Parameter) => string): string {
  const parameters = scenarios.flatMap((scenario) => scenario.parameters);
  const each = parameters.filter(({ name }, at) => parameters.findIndex((other) => other.name === name) === at);
  const rows = each.map((parameter) => [
    `\`${parameter.name}\``,
    cell(meaningOf(parameter)),
    cell(rangeText(parameter)),
  ]);
  return tableOf(['setting', 'is', 'may be'], rows);
}

/** The bug switches of several scenarios, each with those to which it applies. */
function bugsTable(scenarios: readonly Scenario[]): string {
  const bugs = [...new Set(scenarios.flatMap((scenario) => bugsOf(scenario, registry)))];
  const where = (bug: string): string => {
    const those = scenarios.filter((scenario) => bugsOf(scenario, registry).includes(bug));
    return those.length === scenarios.length ? 'all' : those.map(({ id }) => `\`${id}\``).join(', ');
  };
  return tableOf(
    ['bug switch', 'scenarios'],
    bugs.map((bug) => [`\`${bug}\``, where(bug)]),
  );
}

/** @param texts what the page says in English, by its keys */
export function scenariosPage(texts: { readonly [key: string]: string }): string {
  const meaningOf = ({ name, sets: [goes] }: Parameter): string => {
    const meaning = meanings[name] ?? texts[`setting.${goes?.protocol}.${goes?.config}`] ?? texts[`setting.${name}`];
    if (meaning === undefined) {
      throw new Error(
        `The setting ${name} is explained nowhere: give the page a text setting.${name}, or say it in reference.ts`,
      );
    }
    return meaning;
  };
  const sections = families
    .filter(({ scenarios }) => scenarios.length > 0)
    .flatMap(({ name: { en: title }, scenarios }) => {
      return [
        `## ${title}\n`,
        ...scenarios.map(scenarioSection),
        `### ${title}: settings\n\n${settingsTable(scenarios, meaningOf)}`,
        `### ${title}: bug switches\n\n${bugsTable(scenarios)}`,
      ];
    });
  return [scenariosIntroduction, ...sections].join('\n');
}
