/** Writes `docs/scenarios.md`, and a page for each family in `docs/scenarios/`, from the built-in scenarios. */
import type { Family } from '../../core/model/presentation/family.ts';
import type { Parameter, Scenario } from '../../core/model/scenario.ts';
import { writeDuration } from '../../core/model/time.ts';
import type { Json } from '../../core/util/json.ts';
import { listBugs } from '../../io/scenarios/settings.ts';
import { families, registry } from '../../protocols/registry.ts';
import { cell, tableOf } from './markdown.ts';

const scenariosIntroduction = `# Scenarios

The built-in scenarios and what can be set in each, one page a family. These pages are written from the program.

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
  loop: 'closed: the next request follows an answer; open: requests come however many are in flight',
  servers: 'how many servers there are',
  acceptors: 'how many acceptors there are',
  consumers: 'how many consumers there are',
  clients: 'how many clients there are',
  backoff:
    'longest pause of a proposer after its first refusal; it doubles with each further one (0: it tries again at once)',
  timeout: 'how long a node waits for an answer before it gives up or tries again (0, where allowed: for ever)',
  distinguished: 'the only node that proposes',
  protocol: 'which protocol the nodes run',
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
    `## ${id}\n\n**${text.en.title}${/[.?!]$/.test(text.en.title) ? '' : '.'}** ${text.en.watch}\n\nTry: ${text.en.try}\n`,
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
  const bugs = [...new Set(scenarios.flatMap((scenario) => listBugs(scenario, registry)))];
  const where = (bug: string): string => {
    const those = scenarios.filter((scenario) => listBugs(scenario, registry).includes(bug));
    return those.length === scenarios.length ? 'all' : those.map(({ id }) => `\`${id}\``).join(', ');
  };
  return tableOf(
    ['bug switch', 'scenarios'],
    bugs.map((bug) => [`\`${bug}\``, where(bug)]),
  );
}

/** The scenarios of these families are in the short form, and declare no settings of their own. */
const SHORT_FORM_SETTINGS: { readonly [family: string]: string } = {
  system: '`PART.SETTING` sets any setting of a part: see [Systems of parts](../systems.md).\n',
  algorithm:
    '`ALGORITHM.SETTING` sets a setting that the code declares, and `nodes` the number of nodes: see [Your own algorithm](../algorithms.md).\n',
};

/** @param texts what the page says in English, by its keys */
export function familyPage(
  { id, name: title, question, scenarios }: Family,
  texts: { readonly [key: string]: string },
): string {
  const meaningOf = ({ name, sets: [goes] }: Parameter): string => {
    const meaning = meanings[name] ?? texts[`setting.${goes?.protocol}.${goes?.config}`] ?? texts[`setting.${name}`];
    if (meaning === undefined) {
      throw new Error(
        `The setting ${name} is explained nowhere: give the page a text setting.${name}, or say it in workers/dev/docs/scenarios.ts`,
      );
    }
    return meaning;
  };
  return [
    `# Scenarios: ${title.en}\n\n${question.en} [Scenarios](../scenarios.md) says how to open and change them.\n`,
    ...scenarios.map(scenarioSection),
    `## Settings\n\n${SHORT_FORM_SETTINGS[id] ?? settingsTable(scenarios, meaningOf)}`,
    `## Bug switches\n\n${bugsTable(scenarios)}`,
  ].join('\n');
}

export function indexPage(): string {
  const rows = families.map(({ id, name, question, scenarios }) => [
    `[${name.en}](scenarios/${id}.md)`,
    cell(question.en),
    String(scenarios.length),
  ]);
  return `${scenariosIntroduction}\n${tableOf(['family', 'asks', 'scenarios'], rows)}`;
}
