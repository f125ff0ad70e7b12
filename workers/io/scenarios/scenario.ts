import * as v from 'valibot';
import { filterNameOfCodec } from '../../core/model/bytes.ts';
import type { AddressedIntervention, Cut, Intervention } from '../../core/model/intervention.ts';
import { isObject, type Json } from '../../core/util/json.ts';
import { LINKS, linkSettings, completeParameter } from '../../core/model/parameter.ts';
import type { ProtocolEntry, Registry } from '../../core/model/protocol.ts';
import { SCENARIO_VERSION, type Parameter, type Scenario } from '../../core/model/scenario.ts';
import type { LinkSpec } from '../../core/model/topology.ts';
import { checkChange, checkConfiguration, checkRequest, checkSimulated } from './configuration.ts';
import { checkBreakpoint } from './filter.ts';
import { InputError, shown, unlessInvalid } from '../text/input-error.ts';
import { nearest } from '../text/nearest.ts';
import { checkParameterValue } from './parameter.ts';
import { scenarioSchema } from './scenario-schema.ts';
import { validated } from '../text/validate.ts';
import { checkExpectation } from './expectations.ts';
import { changesIn, memberChangesIn, originalOf } from '../../core/model/members.ts';

export function unknownThing(path: string, found: string, known: Iterable<string>): InputError {
  const meant = nearest(found, known);
  if (meant === null) return new InputError('scenario.reference', { path, found: shown(found) });
  return new InputError('scenario.reference-nearest', { path, found: shown(found), nearest: shown(meant) });
}

function assertKnown(value: string, known: ReadonlySet<string> | ReadonlyMap<string, unknown>, path: string): void {
  if (!known.has(value)) throw unknownThing(path, value, known.keys());
}

function assertUnique(values: readonly string[], pathOf: (at: number) => string): ReadonlySet<string> {
  const seen = new Set<string>();
  values.forEach((value, at) => {
    if (seen.has(value)) throw new InputError('scenario.duplicate', { path: pathOf(at), found: shown(value) });
    seen.add(value);
  });
  return seen;
}

export function assertUniqueIds(items: readonly { readonly id: string }[], path: string): ReadonlySet<string> {
  const ids = items.map(({ id }) => id);
  return assertUnique(ids, (at) => `${path}[${at}].id`);
}

/** The names that a scenario may use, and the ends of each link. */
export type KnownNames = {
  readonly nodes: ReadonlySet<string>;
  readonly links: ReadonlyMap<string, LinkSpec>;
  /** The protocols that run on a node; `null` means a node that is added later. */
  readonly processes: (node: string | null) => readonly string[];
  /** A protocol's declarations. */
  readonly declared: (
    protocol: string,
  ) => Pick<ProtocolEntry, 'bytes' | 'settings' | 'requests' | 'takesAnyRequest' | 'unsimulated'>;
};

/** The known names plus those of added nodes and links. */
function withAdded(names: KnownNames, actions: readonly Intervention[]): KnownNames {
  const nodes = new Set(names.nodes);
  const links = new Map(names.links);
  for (const action of actions) {
    if (action.kind === 'add-node') nodes.add(action.node.id);
    if (action.kind === 'add-link') links.set(action.link.id, action.link);
  }
  return { ...names, nodes, links };
}

/** The names in a scenario's topology, and those that its interventions add. */
export function namesOf(
  scenario: Scenario,
  interventions: readonly AddressedIntervention[],
  registry: Registry,
): KnownNames {
  const everywhere = scenario.processes.filter((spec) => spec.nodes === 'all').map((spec) => spec.protocol);
  const all = [...new Set(scenario.processes.map((spec) => spec.protocol))];
  const copying = interventions.filter((each) => memberChangesIn(each.do).length > 0);
  const own = new Map<string, string[]>();
  for (const spec of scenario.processes) {
    if (spec.nodes === 'all') continue;
    for (const node of spec.nodes) own.set(node, [...(own.get(node) ?? []), spec.protocol]);
  }
  const initial: KnownNames = {
    nodes: new Set(scenario.topology.nodes.map((node) => node.id)),
    links: new Map(scenario.topology.links.map((link) => [link.id, link])),
    processes: (node) =>
      node === null ? all : [...everywhere, ...(own.get(node) ?? own.get(originalOf(node, copying)) ?? [])],
    declared: (protocol) => registry.find((entry) => entry.protocol.name === protocol) ?? { settings: {} },
  };
  const changes = interventions.flatMap((each) => changesIn(each.do));
  return withAdded(initial, changes);
}

function checkLinkSpec(link: LinkSpec, nodes: ReadonlySet<string>, path: string): void {
  link.ends.forEach((end, at) => assertKnown(end, nodes, `${path}.ends[${at}]`));
}

function checkLink({ link: id, from }: Cut, names: KnownNames, path: string): void {
  const link = names.links.get(id);
  if (!link) throw unknownThing(`${path}.link`, id, names.links.keys());
  if (from !== undefined && !link.ends.includes(from)) {
    throw new InputError('scenario.not-end', { path: `${path}.from`, found: shown(from), link: shown(link.id) });
  }
}

function checkProcess(node: string, process: string, names: KnownNames, path: string): void {
  assertKnown(node, names.nodes, `${path}.node`);
  const running = names.processes(node);
  if (running.includes(process)) return;
  const meant = nearest(process, running);
  if (meant !== null) throw unknownThing(`${path}.process`, process, running);
  throw new InputError('scenario.not-running', { path: `${path}.process`, process: shown(process), node: shown(node) });
}

/** The names that packet analysers use for a protocol's wire formats. */
const formatsOf = ({ bytes }: Pick<ProtocolEntry, 'bytes'>): readonly string[] =>
  bytes && 'format' in bytes ? [filterNameOfCodec(bytes.format)] : [];

/** @throws InputError if the intervention names a node or link that never exists */
export function checkIntervention(action: Intervention, names: KnownNames, path: string): void {
  switch (action.kind) {
    case 'cut':
    case 'restore':
    case 'remove-link':
    case 'set-link':
      return checkLink(action, names, path);
    case 'partition':
      return action.cuts.forEach((cut, at) => checkLink(cut, names, `${path}.cuts[${at}]`));
    case 'heal':
      return action.links.forEach((link, at) => assertKnown(link, names.links, `${path}.links[${at}]`));
    case 'crash':
    case 'stop':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'set-clock':
    case 'remove-node':
      return assertKnown(action.node, names.nodes, `${path}.node`);
    case 'add-link':
      return checkLinkSpec(action.link, names.nodes, `${path}.link`);
    case 'redraw': {
      const known = withAdded(names, action.changes);
      return action.changes.forEach((change, at) => checkIntervention(change, known, `${path}.changes[${at}]`));
    }
    case 'request':
      checkProcess(action.node, action.process, names, path);
      return checkRequest(action.request, names.declared(action.process), names.nodes, `${path}.request`);
    case 'configure': {
      if (action.node === undefined) assertKnown(action.process, new Set(names.processes(null)), `${path}.process`);
      else checkProcess(action.node, action.process, names, path);
      if (action.of) assertKnown(action.of.node, names.nodes, `${path}.of.node`);
      const declared = names.declared(action.process);
      const nameOf = (key: string) => `${path}.set.${key}`;
      checkSimulated(Object.keys(action.set), [declared], nameOf);
      return checkChange(action.set, declared.settings, names.nodes, nameOf);
    }
    case 'drop-next':
      if (action.from !== undefined) assertKnown(action.from, names.nodes, `${path}.from`);
      return action.to === undefined ? undefined : assertKnown(action.to, names.nodes, `${path}.to`);
    case 'set-breakpoint':
      return checkBreakpoint(
        action.filter,
        names.processes(null).flatMap((protocol) => [protocol, ...formatsOf(names.declared(protocol))]),
      );
    case 'add-node':
      return action.like === undefined ? undefined : assertKnown(action.like, names.nodes, `${path}.like`);
    case 'drop':
    case 'delay':
    case 'hold':
    case 'release':
    case 'duplicate':
    case 'change':
    case 'damage':
    case 'clear-breakpoint':
      // A packet is known only when it is sent.
      return undefined;
  }
}

export function isValidIntervention(action: Intervention, names: KnownNames): boolean {
  return unlessInvalid(() => checkIntervention(action, names, '')) !== null;
}

/** @throws InputError for the first intervention that names a node or link that never exists */
export function checkInterventions(
  interventions: readonly Pick<AddressedIntervention, 'do'>[],
  names: KnownNames,
  path: string,
): void {
  interventions.forEach((intervention, at) => checkIntervention(intervention.do, names, `${path}[${at}].do`));
}

function entryOf(protocol: string, registry: Registry, path: string): ProtocolEntry {
  const entry = registry.find((candidate) => candidate.protocol.name === protocol);
  if (entry) return entry;
  throw new InputError('scenario.protocol', {
    path,
    found: shown(protocol),
    known: registry.map((candidate) => candidate.protocol.name),
  });
}

function checkProcesses(scenario: Scenario, registry: Registry, nodes: ReadonlySet<string>, prefix: string): void {
  scenario.processes.forEach((spec, at) => {
    const path = `${prefix}processes[${at}]`;
    const entry = entryOf(spec.protocol, registry, `${path}.protocol`);
    checkSimulated(Object.keys(spec.config), [entry], (key) => `${path}.config.${key}`);
    checkConfiguration(spec.config, entry.settings, nodes, (key) => `${path}.config.${key}`);
    if (spec.transport && !entry.protocol.takesResets) {
      throw new InputError('scenario.transport', { path: `${path}.transport`, protocol: spec.protocol });
    }
    if (spec.nodes === 'all') return;
    spec.nodes.forEach((node, index) => assertKnown(node, nodes, `${path}.nodes[${index}]`));
    assertUnique(spec.nodes, (index) => `${path}.nodes[${index}]`);
  });
}

function checkParameter(
  parameter: Parameter,
  scenario: Scenario,
  registry: Registry,
  nodes: ReadonlySet<string>,
  path: string,
): void {
  const exchanged = scenario.parameters.flatMap(({ exchanges, choices = [] }) => (exchanges ? choices : []));
  const protocols = new Set([LINKS, ...scenario.processes.map((spec) => spec.protocol), ...exchanged]);
  parameter.sets.forEach(({ protocol, config }, at) => {
    assertKnown(protocol, protocols, `${path}.sets[${at}].protocol`);
    const settings =
      protocol === LINKS ? linkSettings : entryOf(protocol, registry, `${path}.sets[${at}].protocol`).settings;
    assertKnown(config, new Set(Object.keys(settings)), `${path}.sets[${at}].config`);
  });
  if (parameter.places) assertKnown(parameter.places.protocol, protocols, `${path}.places.protocol`);
  checkParameterValue(parameter, parameter.default, nodes, `${path}.default`);
}

function checkBugs(scenario: Scenario, registry: Registry, prefix: string): void {
  const switches = bugsOf(scenario, registry);
  scenario.bugs.forEach((bug, at) => assertKnown(bug, new Set(switches), `${prefix}bugs[${at}]`));
}

/** Names of the bug switches that the scenario's protocols have. */
export function bugsOf(scenario: Scenario, registry: Registry): string[] {
  const protocols = scenario.processes.map((spec) => spec.protocol);
  const entries = registry.filter((entry) => protocols.includes(entry.protocol.name));
  return [...new Set(entries.flatMap((entry) => entry.bugs.map((bug) => bug.name)))];
}

/**
 * Checks beyond the schema: names must exist, and ids must be unique.
 * @throws InputError for the first violation
 */
export function checkWhole(scenario: Scenario, registry: Registry, prefix = ''): void {
  const { topology } = scenario;
  // Only a drawing may have no nodes.
  if (topology.nodes.length === 0 && !scenario.runs && !scenario.source?.document['parts']) {
    throw new InputError('value.too-few', { path: `${prefix}topology.nodes` });
  }
  const nodes = assertUniqueIds(topology.nodes, `${prefix}topology.nodes`);
  assertUniqueIds(topology.links, `${prefix}topology.links`);
  topology.links.forEach((link, at) => checkLinkSpec(link, nodes, `${prefix}topology.links[${at}]`));
  checkProcesses(scenario, registry, nodes, prefix);
  const names = namesOf(scenario, scenario.interventions, registry);
  assertUnique(
    scenario.parameters.map((parameter) => parameter.name),
    (at) => `${prefix}parameters[${at}].name`,
  );
  scenario.parameters.forEach((parameter, at) =>
    checkParameter(parameter, scenario, registry, nodes, `${prefix}parameters[${at}]`),
  );
  scenario.workload.forEach(({ node, process, request }, at) => {
    const path = `${prefix}workload[${at}]`;
    checkProcess(node, process, names, path);
    checkRequest(request, names.declared(process), names.nodes, `${path}.request`);
  });
  assertUniqueIds(scenario.interventions, `${prefix}interventions`);
  checkInterventions(scenario.interventions, names, `${prefix}interventions`);
  checkBugs(scenario, registry, prefix);
  checkOpening(scenario, nodes, `${prefix}opening`);
}

/** Checks that the initial selection exists, and that the second run's values are those of parameters. */
function checkOpening(scenario: Scenario, nodes: ReadonlySet<string>, path: string): void {
  const { select, beside = {} } = scenario.opening;
  if (select !== undefined) assertKnown(select, nodes, `${path}.select`);
  const parameters = new Map(scenario.parameters.map((parameter) => [parameter.name, parameter]));
  for (const [name, value] of Object.entries(beside)) {
    assertKnown(name, parameters, `${path}.beside`);
    checkParameterValue(parameters.get(name)!, value, nodes, `${path}.beside.${name}`);
  }
}

/** Protocols that belong to no family run under any. */
function checkFamily(family: string, registry: Registry, prefix: string): void {
  const known = [...new Set(registry.flatMap((entry) => entry.family ?? []))];
  if (known.length > 0) validated(v.picklist(known), family, `${prefix}family`);
}

/**
 * Brings a scenario of an older version up to the present one. Version 1 is the first: whatever comes after it adds
 * its step here, with a test.
 */
function migrated(document: Json): Json {
  const version = isObject(document) ? document['version'] : undefined;
  if (version !== undefined && version !== SCENARIO_VERSION) {
    throw new InputError('scenario.version', { found: shown(version), expected: SCENARIO_VERSION });
  }
  return document;
}

/**
 * Reads a scenario from an untrusted source.
 * @param registry the protocols that it may name
 * @throws InputError that says which value is wrong, and what was expected
 */
export function readScenario(document: Json, registry: Registry): Scenario {
  return scenarioFrom(validated(scenarioSchema, migrated(document), 'scenario'), registry, '');
}

/** A system that was saved when TCP carried all calls keeps TCP: its source has to say so, to expand to the same run. */
function withStatedTransport(scenario: Scenario): Scenario {
  const { source, processes } = scenario;
  const isOverTcp = processes.some(({ config: { carries } }) => Array.isArray(carries) && carries.includes('service'));
  if (!isOverTcp || !source || !('parts' in source.document) || 'transport' in source.document) return scenario;
  return { ...scenario, source: { ...source, document: { ...source.document, transport: 'tcp' } } };
}

/**
 * Completes a scenario that has passed the schema, and checks its parts against each other. A parameter takes what it
 * leaves out from the setting that it sets.
 * @param prefix the scenario's path in the document
 */
export function scenarioFrom(
  document: v.InferOutput<typeof scenarioSchema>,
  registry: Registry,
  prefix: string,
): Scenario {
  const { $schema: _, ...scenario } = document;
  checkFamily(scenario.family, registry, prefix);
  const settings = new Map(registry.map((entry) => [entry.protocol.name, entry.settings]));
  const parameters = scenario.parameters.map((draft, at) => {
    const parameter = completeParameter(draft, scenario.processes, settings);
    if (!parameter) {
      throw new InputError('value.missing', {
        path: `${prefix}parameters[${at}].${draft.type === undefined ? 'type' : 'default'}`,
      });
    }
    return parameter;
  });
  const whole = withStatedTransport({ ...scenario, parameters });
  checkWhole(whole, registry, prefix);
  whole.expect?.forEach((text, at) => checkExpectation(text, whole, registry, `${prefix}expect[${at}]`));
  return whole;
}
