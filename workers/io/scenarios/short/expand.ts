/** Expands the short form of a scenario into the full form. docs/scenario-files.md describes both. */
import { endOfLoad } from '../../../core/model/trace.ts';
import { PartChanges } from './part-changes.ts';
import * as v from 'valibot';
import type { InEachLanguage } from '../../../core/model/presentation/language.ts';
import type { ProtocolWarning, Registry } from '../../../core/model/protocol.ts';
import { SCENARIO_VERSION, type Scenario } from '../../../core/model/scenario.ts';
import type { Settings } from '../../../core/model/setting.ts';
import { SECOND, writeDuration } from '../../../core/model/time.ts';
import { isObject, objectIn, type Json, type JsonObject } from '../../../core/util/json.ts';
import { transports } from '../../../protocols/systems/parts/compose.ts';
import { numberOf, type Part } from '../../../protocols/systems/parts/part.ts';
import { json, validated } from '../../text/validate.ts';
import { runsMaelstrom } from '../unvalidated.ts';
import { bugsOf, checkIntervention, namesOf, readScenario } from '../scenario.ts';
import { clientsObject, readClients, withClients } from './clients.ts';
import { readEvents, readWorkload } from './events.ts';
import { linksObject, pairObject, readLinks } from './links.ts';
import { completedTest, withDefaultsOfTest } from './maelstrom.ts';
import { networkWarnings } from './network-warnings.ts';
import { Names, readNodes, readRegions } from './nodes.ts';
import { isList, itemsOf, omitted, picked, Reader, ShortFormError, type Path } from './reader.ts';
import { entriesOfRun, readRun, runnablesOf, type Running } from './run.ts';
import { recordedKey, recordedWarnings } from './recorded.ts';
import { readSliders } from './sliders.ts';
import { readSuggestion } from './suggestion.ts';
import { transportOf } from './transport.ts';
import { readSettings } from './values.ts';
import { isGoal } from '../../../core/model/stated-failures.ts';
import { checkFailures } from './failures.ts';
import { checkAccepted } from './accept.ts';
import { checkPositions } from './positions.ts';
import { listPartNodes } from './part-nodes.ts';
import { warnOfIgnoredTargets, withCurrentMembers } from '../target-members.ts';
import { AFTER_LAST_EVENT, horizonAfter, USUAL_HORIZON } from '../horizon.ts';
import { laidOut } from './layout.ts';
import { partParameters, readPartRegions, readParts, type System } from './parts.ts';
import type { ShortForm } from '../../../core/contract/types.ts';
import { PARAMETERS_MAX, scenarioSchema, speedSchema, stageViewSchema } from '../scenario-schema.ts';
import type { Topology } from '../../../core/model/topology.ts';
import { checkExpectation } from '../expectations.ts';

/** The keys that hold one value. */
export const plainKeys = {
  until: { type: 'duration', default: USUAL_HORIZON },
  /** Like `until`, but the run ends earlier if it comes to rest. */
  horizon: { type: 'duration', default: null },
  /** Default: by the delays of the run. */
  overdueAfter: { type: 'duration', default: null, minimum: 1 },
  /** How calls between parts travel. */
  transport: { type: 'text', choices: transports, default: 'messages' },
  seed: { type: 'integer', default: 1, minimum: 0 },
  ttl: { type: 'integer', default: 64, minimum: 1, maximum: 255 },
  id: { type: 'text', default: '' },
  family: { type: 'text', default: '' },
  $schema: { type: 'text', default: '' },
  /** The system whose configuration file was imported, and the settings of that file that were left out. */
  imported: {
    type: 'object',
    fields: {
      from: { type: 'text' },
      leftOut: { type: 'text', list: true, optional: true },
      skipped: { type: 'text', list: true, optional: true },
      limits: {
        type: 'object',
        fields: { name: { type: 'text' }, maximum: { type: 'integer', minimum: 0 } },
        list: true,
        optional: true,
      },
      guessesRoles: { type: 'boolean', optional: true },
      drawn: { type: 'boolean', optional: true },
      selectors: { type: 'text', list: true, optional: true },
      proxies: { type: 'text', list: true, optional: true },
      assumedWork: { type: 'text', optional: true },
    },
    default: null,
  },
  recorded: recordedKey,
} as const satisfies Settings;

export const openingKeys = {
  time: { type: 'duration', default: 0 },
  speed: { type: 'json', default: 'even' },
  select: { type: 'node', default: '' },
  paused: { type: 'boolean', default: false },
} as const satisfies Settings;

export const TEXT_KEYS = ['title', 'watch', 'try'] as const;
export const UNTITLED = { en: 'My scenario', zh: '我的场景' };
const NETWORK_KEYS = ['parts', 'nodes', 'regions', 'links', 'run', 'code', 'clients'];
const OTHER_KEYS = [
  ...NETWORK_KEYS,
  ...TEXT_KEYS,
  'events',
  'failures',
  'workload',
  'bugs',
  'expect',
  'accept',
  'positions',
  'opening',
  'allows',
  'view',
  'sliders',
  'suggestion',
];
export const SHORT_KEYS = [...OTHER_KEYS, ...Object.keys(plainKeys)];

/** The number of nodes of a scenario that names none. */
const NODES_USUAL = 5;
const TIMEOUT_AWAITED_MAX = 60 * SECOND;

export type Expanded = {
  readonly scenario: Scenario;
  readonly parts: readonly Part[];
  readonly warnings: readonly ProtocolWarning[];
  readonly instances: ShortForm['instances'];
};

/** A text in one language serves both. */
function readText(reader: Reader, value: Json | undefined, path: Path, usual: InEachLanguage): InEachLanguage {
  if (value === undefined || value === null) return usual;
  const one = (text: Json | undefined, at: Path) => (text === undefined || text === '' ? text : reader.name(text, at));
  const given = isObject(value) ? reader.fields(value, path, ['en', 'zh']) : { en: value };
  const [en, zh] = ['en', 'zh'].map((language) => one(given[language], isObject(value) ? [...path, language] : path));
  return { en: en ?? zh ?? usual.en, zh: zh ?? en ?? usual.zh };
}

function textOf(reader: Reader, document: JsonObject): Scenario['text'] {
  const title = readText(reader, document['title'], ['title'], UNTITLED);
  const watch = readText(reader, document['watch'], ['watch'], { en: '', zh: '' });
  const first = readText(reader, document['try'], ['try'], { en: '', zh: '' });
  const inLanguage = (language: 'en' | 'zh') => ({
    title: title[language],
    watch: watch[language],
    try: first[language],
  });
  return { en: inLanguage('en'), zh: inLanguage('zh') };
}

/** `my-checkout`: no built-in scenario has such an id. */
function idOf(title: string): string {
  const words = title
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[a-z\d]+/g) ?? ['scenario'];
  return (words[0] === 'my' ? words : ['my', ...words]).join('-').slice(0, 100);
}

/** The names of nodes in links and in the protocols' settings. */
function mentionedNodes(document: JsonObject, registry: Registry): readonly string[] {
  const links = linksObject(document['links']);
  const ends = itemsOf(isObject(links) ? links['pairs'] : null, []).map(([pair]) => pairObject(pair)['ends'] ?? null);
  const runnables = runnablesOf(registry);
  const roles = entriesOfRun(document['run']).flatMap(([name, given]) =>
    Object.entries(isObject(given) ? given : {}).flatMap(([key, value]) =>
      key === 'on' || runnables.get(name)?.entry.settings[key]?.type === 'node' ? [value] : [],
    ),
  );
  const names = [...ends, ...roles].flatMap((value): readonly Json[] => (isList(value) ? value : [value]));
  const isName = (name: Json | undefined) => typeof name === 'string' || typeof name === 'number';
  return [...new Set(names.filter(isName).map(String))].filter((name) => name !== 'all' && name !== '');
}

/** Fills `names` from `parts`, `nodes` and `regions`, or else from what the document mentions. */
function readNames(reader: Reader, document: JsonObject, names: Names, registry: Registry): System | undefined {
  const { parts, nodes, regions } = document;
  const system = parts === undefined ? undefined : readParts(reader, document, names, transportOf(document, registry));
  readNodes(reader, nodes, names);
  readPartRegions(reader, document, names, system);
  const isListed = nodes !== undefined || parts !== undefined;
  readRegions(reader, regions, names, !isListed);
  if (isListed || names.nodes.length > 0) return system;
  const mentioned = mentionedNodes(document, registry);
  const isUsual = !isList(document['links']) && mentioned.every((name) => /^n[1-5]$/.test(name));
  readNodes(reader, isUsual ? NODES_USUAL : mentioned, names);
  return undefined;
}

/** The protocols that a system's parts run, and that the registry lacked. */
export const listAbsentProtocols = ({ args }: ShortFormError): string[] => [args['absent'] ?? []].flat().map(String);

/** The processes: the protocols of `run`, and above them those of the parts. */
function readProcesses(
  reader: Reader,
  document: JsonObject,
  names: Names,
  topology: Topology,
  system: System | undefined,
  registry: Registry,
): Running {
  const run = document['run'] ?? ('parts' in document ? [] : usualRun(registry));
  const running = readRun(reader, run, names, topology, registry);
  if (!system) return running;
  // A system is first read with few protocols (`loadShort`), and all that follows looks its protocols up.
  const absent = [...new Set(system.processes.map(({ protocol }) => protocol))].filter(
    (name) => !registry.some(({ protocol }) => protocol.name === name),
  );
  if (absent.length > 0) reader.refuse(['parts'], 'scenario.reference', { found: absent.join(', '), absent });
  const twice = running.processes.find(({ protocol }) => system.processes.some((own) => own.protocol === protocol));
  if (twice) reader.report(['run'], 'short.run-by-parts', { protocol: twice.protocol });
  const highest = system.processes.at(-1)?.protocol;
  return {
    processes: [...running.processes, ...system.processes],
    parameters: [...running.parameters, ...partParameters(system)].slice(0, PARAMETERS_MAX),
    workload: [...(running.workload ?? []), ...system.workload],
    family: registry.find(({ protocol }) => protocol.name === highest)?.family,
    speed: 1,
    warnings: running.warnings,
  };
}

const warningIf = <Key extends ProtocolWarning['key']>(holds: boolean, key: Key, args: ProtocolWarning['args'] = {}) =>
  holds ? [{ key, args }] : [];

export function importWarnings({ imported }: JsonObject) {
  if (!isObject(imported) || typeof imported['from'] !== 'string') return [];
  const { from } = imported;
  const listed = (key: string) => [imported[key]].flat().filter((name) => typeof name === 'string');
  const names = listed('leftOut');
  const limits = itemsOf(imported['limits'], []).flatMap(([limit]) => {
    const { name, maximum } = objectIn(limit);
    return typeof name === 'string' && typeof maximum === 'number' ? { name, maximum } : [];
  });
  return [
    { key: 'warning.imported', args: { from } } as const,
    ...warningIf(names.length > 0, 'warning.left-out', { from, names, count: names.length }),
    ...warningIf(listed('skipped').length > 0, 'warning.skipped-files', { names: listed('skipped') }),
    ...limits.map((limit) => ({ key: 'warning.import-limit', args: { from, ...limit } }) as const),
    ...warningIf(imported['guessesRoles'] === true, 'warning.guessed-roles'),
    ...warningIf(imported['drawn'] === true, 'warning.guessed-drawing'),
    ...listed('proxies').map((name) => ({ key: 'warning.guessed-routes', args: { name } }) as const),
    ...listed('selectors').map((name) => ({ key: 'warning.selector', args: { name } }) as const),
  ];
}

function warningsOf(
  document: JsonObject,
  names: Names,
  { interventions, horizon, processes }: Scenario,
  parts: readonly Part[],
): ProtocolWarning[] {
  const { links } = document;
  const hasOneRegion = new Set(names.nodes.map(({ id }) => names.regions.get(id))).size < 2;
  const until = writeDuration(horizon);
  const late = interventions.filter(({ at }) => at.time > horizon).length;
  return [
    ...warningIf('transport' in document && !('parts' in document), 'warning.transport-without-parts'),
    ...recordedWarnings(document),
    ...networkWarnings(document, [...names.ids]),
    ...warningIf(isObject(links) && 'between' in links && hasOneRegion, 'warning.one-region'),
    ...parts
      .filter(({ settings }) => hasOneRegion && settings['preferLocal'] === true)
      .map(
        ({ name: part }) =>
          ({ key: 'warning.parts-setting', args: { part, name: 'preferLocal', needs: 'region' } }) as const,
      ),
    ...warningIf(endOfLoad(processes) > horizon, 'warning.late-load', {
      end: writeDuration(endOfLoad(processes)),
      until,
    }),
    ...warningIf(late > 0, 'warning.late-events', { count: late, until }),
  ];
}

const usualRun = (registry: Registry): Json =>
  [...runnablesOf(registry)].find(([, { placement }]) => placement?.usual)?.[0] ?? [];

/** Checks here the values that the full form would reject without a position in the document. */
function checkFormats(reader: Reader, { id, speed }: JsonObject): void {
  if (id !== undefined) reader.attempt(['id'], (name) => validated(scenarioSchema.entries.id, id, name));
  if (speed !== undefined) reader.attempt(['opening', 'speed'], (name) => validated(speedSchema, speed, name));
}

/** `view: logs` is short for `view: { kind: logs }`. */
function readView(reader: Reader, written: Json | undefined, { nodes }: Scenario['topology']): Pick<Scenario, 'view'> {
  if (written === undefined) return {};
  const whole = typeof written === 'string' ? { kind: written } : written;
  const view = reader.attempt(['view'], (name) => validated(stageViewSchema, whole, name));
  const ids = nodes.map(({ id }) => id);
  view?.nodes?.forEach((node, at) => reader.choice(node, ['view', 'nodes', at], ids));
  return view ? { view } : {};
}

/** A request that hangs after an event counts as failed only at its timeout, so the run lasts until then. */
function horizonOfSystem(events: readonly number[], parts: readonly Part[]): number {
  const callers = parts.filter(({ is, calls }) => is === 'clients' && calls?.length);
  if (events.length === 0 || callers.length === 0) return 0;
  const timeout = Math.min(TIMEOUT_AWAITED_MAX, Math.max(...callers.map((part) => numberOf(part, 'timeout'))));
  return events.reduce((latest, time) => Math.max(latest, time), 0) + timeout + AFTER_LAST_EVENT;
}

function aboutParts(system: System | undefined, names: Names): Omit<Expanded, 'scenario'> {
  const { parts = [], warnings = [] } = system ?? {};
  return {
    parts,
    instances: parts.flatMap(listPartNodes).map((node) => ({ ...node, region: names.regions.get(node.id) ?? null })),
    warnings: warnings.map(({ key, args }) => ({ key, args })),
  };
}

/** Such a document has no default workload, which would run before its own requests. */
function hasOwnRequests({ workload, events }: JsonObject): boolean {
  const isRequest = (event: JsonObject): boolean =>
    'request' in event || itemsOf(event['do'], []).some(([action]) => objectIn(action)['kind'] === 'request');
  return workload !== undefined || itemsOf(events, []).some(([event]) => isRequest(objectIn(event)));
}

/** A document with `code` runs that algorithm, in the scenario that the algorithm declares unless the document says otherwise. */
export function withDefaultsOfCode(reader: Reader, document: JsonObject, registry: Registry): JsonObject {
  if (runsMaelstrom(document)) return withDefaultsOfTest(reader, document);
  if (!('code' in document)) return document;
  const own = registry.at(-1);
  if (typeof document['code'] !== 'string' || !own?.code) return reader.report(['code'], 'code.not-text') ?? document;
  const defaults = omitted(own.code.scenario, [
    'run',
    'code',
    'parts',
    ...(hasOwnRequests(document) ? ['workload'] : []),
  ]);
  const usual = { run: own.protocol.name, links: { latency: '10ms' }, ...defaults };
  const { links } = document;
  return {
    ...usual,
    ...document,
    ...(isObject(links) && isObject(usual.links) && { links: { ...usual.links, ...links } }),
    ...('clients' in document && {
      clients: { ...clientsObject(defaults['clients']), ...clientsObject(document['clients']) },
    }),
  };
}

function readExpectations(reader: Reader, given: Json | undefined, draft: Scenario, registry: Registry): string[] {
  return itemsOf(given, ['expect']).map(([item, path]) => {
    const text = typeof item === 'string' ? item : JSON.stringify(item);
    reader.attempt(path, (name) => checkExpectation(text, draft, registry, name));
    return text;
  });
}

/** The bug switches and expectations, whose names depend on the rest of the scenario. */
function readBugsAndExpectations(reader: Reader, document: JsonObject, draft: Scenario, registry: Registry) {
  const switches = bugsOf(draft, registry);
  const bugs = itemsOf(document['bugs'], ['bugs']).flatMap(([bug, path]) => reader.choice(bug, path, switches) ?? []);
  const expect = readExpectations(reader, document['expect'], draft, registry).filter((text) => !isGoal(text));
  return { bugs, ...(expect.length > 0 && { expect }) };
}

function readDocument(reader: Reader, document: JsonObject, registry: Registry): Expanded {
  const plain = readSettings(reader, plainKeys, document, [], null, OTHER_KEYS);
  const text = textOf(reader, document);
  const names = new Names(reader);
  const system = readNames(reader, document, names, registry);
  const clients = readClients(reader, document['clients'], names);
  const links = readLinks(reader, document['links'], names, 'parts' in document ? (system?.pairs ?? []) : null);
  const topology = { nodes: laidOut(names, system), links: [...links.all] };
  checkAccepted(reader, document['accept'], names, topology, system);
  const running = readProcesses(reader, document, names, topology, system, registry);
  const { parameters } = running;
  const processes = withClients(reader, running.processes, clients, names, registry);
  const opening = readSettings(reader, openingKeys, document['opening'], ['opening'], names);
  checkFormats(reader, { ...plain, ...opening });
  const contextOf = () => ({
    reader,
    names,
    links,
    processes,
    registry,
    parts: system && new PartChanges(system, registry),
  });
  checkFailures(reader, document['failures'], contextOf);
  const context = contextOf();
  const events = readEvents(document['events'], context);
  const workload = hasOwnRequests(document)
    ? [...(system?.workload ?? []), ...readWorkload(document['workload'], context)]
    : (running.workload ?? []);
  const { parts, instances, warnings } = aboutParts(system, names);
  const times = events.map(([{ at }]) => at.time);
  const usualHorizon = Math.max(
    horizonAfter([...times, endOfLoad(processes), ...workload.map(({ time }) => time)], running.horizon),
    horizonOfSystem(times, parts),
  );
  const draft: Scenario = {
    version: SCENARIO_VERSION,
    id: idOf(text.en.title),
    family: running.family ?? registry[0]?.family ?? '',
    text,
    seed: plainKeys.seed.default,
    topology,
    processes,
    parameters,
    workload,
    interventions: events.map(([intervention]) => intervention),
    bugs: [],
    ttl: plainKeys.ttl.default,
    horizon: [plain['until'], plain['horizon']].find((time) => typeof time === 'number') ?? usualHorizon,
    opening: { time: 0, speed: running.speed ?? 'even', ...opening },
    ...picked(plain, ['id', 'family', 'seed', 'ttl', 'overdueAfter']),
    ...picked(document, ['allows']),
    ...readView(reader, document['view'], topology),
  };
  const bugsAndExpectations = names.isIncomplete ? {} : readBugsAndExpectations(reader, document, draft, registry);
  const known = namesOf(draft, draft.interventions, registry);
  // An event with a target is checked once that is resolved.
  const named = events.filter(([{ target }]) => !target);
  for (const [{ do: action }, path] of named) reader.attempt(path, (name) => checkIntervention(action, known, name));
  const isTest = runsMaelstrom(document);
  const all = [
    ...importWarnings(document),
    ...checkPositions(reader, document),
    ...(isTest ? [] : running.warnings),
    ...warnings,
    ...(context.parts?.warnings ?? []),
    ...warningsOf(document, names, draft, parts),
  ];
  const scenario = isTest ? completedTest(draft) : draft;
  const { warnings: unfit, ...suggested } = readSuggestion(document['suggestion'], draft, context);
  const { warnings: unset, ...sliders } = readSliders(reader, document, draft, registry);
  const whole = { ...scenario, ...bugsAndExpectations, ...suggested, ...sliders };
  return { scenario: whole, parts, instances, warnings: [...all, ...unfit, ...unset] };
}

/** Deeper than any key of the short form; an alias of YAML can make a document endless. */
const PATH_LENGTH_MAX = 10;

/** The path of the first value that is not JSON, such as `.inf`. */
function pathToNonJson(value: Json, path: Path = []): Path {
  const entries = isList(value) ? [...value.entries()] : isObject(value) ? Object.entries(value) : [];
  const wrong = path.length < PATH_LENGTH_MAX && entries.find(([key, item]) => !v.is(json, { [key]: item }));
  return wrong ? pathToNonJson(wrong[1], [...path, wrong[0]]) : path;
}

/**
 * Expands a scenario in the short form. The scenario keeps the document as its `source`.
 * @param registry all protocols, because lower layers may be of any family
 * @param text the document as it was written, where it has comments or a layout to keep
 * @throws ShortFormError with all errors
 */
export function expandShort(written: Json, registry: Registry, text?: string, isLegacy = false): Expanded {
  const reader = new Reader();
  reader.isLegacy = isLegacy;
  const document = v.is(json, written)
    ? reader.object(written, [])
    : reader.report(pathToNonJson(written), 'value.json');
  const draft = document && readDocument(reader, withDefaultsOfCode(reader, document, registry), registry);
  if (!draft || reader.findings.length > 0) throw new ShortFormError(reader.findings);
  const source = { document, ...(text !== undefined && { text }) };
  const scenario = reader.attempt([], () => readScenario(withCurrentMembers({ ...draft.scenario, source }), registry));
  if (!scenario) throw new ShortFormError(reader.findings);
  return { ...draft, scenario, warnings: [...draft.warnings, ...warnOfIgnoredTargets(draft.scenario, scenario)] };
}
