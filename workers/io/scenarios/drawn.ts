import type { Intervention, NetworkChange } from '../../core/model/intervention.ts';
import type { Json } from '../../core/util/json.ts';
import { assignRoles, type Drawing } from '../../core/model/placement.ts';
import type { Registry } from '../../core/model/protocol.ts';
import type { ProcessSpec, Scenario } from '../../core/model/scenario.ts';
import { namedBy, type Settings } from '../../core/model/setting.ts';
import type { LinkId, LinkSpec, NodeId, Topology } from '../../core/model/topology.ts';
import { InputError, shown } from '../text/input-error.ts';
import { findPlacement, place } from './placement.ts';
import { checkIntervention, checkWhole, namesOf, isValidIntervention } from './scenario.ts';
import { applySettings, withDirections } from './settings.ts';
import { withActionsAgain, withSource } from './short/source.ts';
import { isSameJson } from '../../core/util/canonical.ts';
import { dependsOnDesign, memberChangesIn, relisted, isSystem } from '../../core/model/members.ts';

/**
 * Applies an edit to a scenario. A `Drawing` is any such edit: of the network, the protocol, the settings or the text.
 * @throws InputError if the edit names something that does not exist, or leaves no valid network
 */
export function drawn(scenario: Scenario, drawing: Drawing, registry: Registry): Scenario {
  if (drawing.kind === 'source') {
    const edited = withEarlierRuns(withSource(scenario, drawing.source, registry), scenario, registry);
    const { seed, bugs, horizon } = drawing.kept ?? edited;
    return { ...edited, seed, bugs, horizon };
  }
  if (drawing.kind === 'settings') return applySettings(scenario, drawing, registry);
  // The callers of a part know its instances, and a call to none would have no meaning.
  if (drawing.kind === 'remove-node' && isSystem(scenario)) {
    throw new InputError('scenario.instance-of-part', { found: shown(drawing.node) });
  }
  // The short form does not describe the drawn edits, and the suggestion was written for another network.
  const { source: _outdated, suggestion: _untried, ...full } = scenario;
  const after = place(redrawn(full, drawing, registry), scenario, registry);
  checkWhole(after, registry);
  return after;
}

/** A run's interventions after an edit: aimed anew if the settings change, and dropped with a removed member. */
export function interventionsAfter(
  drawing: Drawing,
  scenario: Scenario,
  interventions: Scenario['interventions'],
  registry: Registry,
): Scenario['interventions'] {
  const kept = withoutLiveChanges(drawing, scenario, interventions);
  if (drawing.kind === 'settings' && kept.some((each) => dependsOnDesign(each, scenario))) {
    return withActionsAgain(kept, [scenario, drawn(scenario, drawing, registry)], registry);
  }
  if (memberChangesIn(drawing).every(({ copy }) => copy)) return kept;
  return drawn({ ...scenario, interventions: kept }, drawing, registry).interventions;
}

/** Drops the user's live changes of the settings that an edit replaces. Those of the scenario's script stay. */
export function withoutLiveChanges(drawing: Drawing, scenario: Scenario, interventions: Scenario['interventions']) {
  if (drawing.kind !== 'settings' || !drawing.replacesLive) return interventions;
  const targets = scenario.parameters.flatMap(({ name, sets }) => (name in drawing.set ? sets : []));
  const isReplaced = (action: Intervention): boolean =>
    action.kind === 'configure' &&
    targets.some(({ protocol, config }) => protocol === action.process && config in action.set);
  const scripted = new Set(scenario.interventions.map(({ id }) => id));
  return interventions.filter((each) => scripted.has(each.id) || !isReplaced(each.do));
}

/** Keeps `runs`, the protocol set-up of a hand-drawn network, if it still gives the processes of the edited text. */
function withEarlierRuns(scenario: Scenario, before: Scenario, registry: Registry): Scenario {
  if (!before.runs || isSystem(scenario)) return scenario;
  const withRuns = { ...scenario, runs: before.runs };
  return isSameJson(place(withRuns, before, registry).processes, scenario.processes) ? withRuns : scenario;
}

function redrawn(
  scenario: Scenario,
  drawing: Exclude<Drawing, { kind: 'source' | 'settings' }>,
  registry: Registry,
): Scenario {
  if (drawing.kind === 'run') return { ...withNetworkChanges(scenario, drawing.changes, registry), runs: drawing.runs };
  if (drawing.kind !== 'rename') {
    return withNetworkChanges(scenario, drawing.kind === 'redraw' ? drawing.changes : [drawing], registry);
  }
  const { nodes, links } = scenario.topology;
  if (!nodes.some(({ id }) => id === drawing.node)) {
    throw new InputError('scenario.reference', { path: 'do.node', found: shown(drawing.node) });
  }
  const named = nodes.map((node) => {
    const { name: _long, ...rest } = node;
    return node.id === drawing.node ? { ...rest, label: drawing.label } : node;
  });
  return { ...scenario, topology: { nodes: named, links } };
}

function withNetworkChanges(scenario: Scenario, changes: readonly NetworkChange[], registry: Registry): Scenario {
  checkIntervention({ kind: 'redraw', changes }, namesOf(scenario, scenario.interventions, registry), 'do');
  const topology = changes.reduce(changedBy, scenario.topology);
  const members = changes.flatMap(memberChangesIn);
  const listed = members.reduce((before, { member, copy }) => withMember(before, member, copy?.id, registry), scenario);
  const after =
    members.length > 0 ? { ...listed, topology } : withAddedNodes({ ...scenario, topology }, scenario, registry);
  return changes.some(({ kind }) => kind === 'remove-node' || kind === 'remove-link')
    ? withoutDeletedReferences(after, scenario, registry)
    : after;
}

/** Gives a copy the processes, settings and role of a member. Without `copy`, strikes the member from the settings. */
function withMember(scenario: Scenario, member: NodeId, copy: NodeId | undefined, registry: Registry): Scenario {
  const processes = scenario.processes.map(({ nodes, config, ...spec }): ProcessSpec => {
    const members = registry.find(({ protocol }) => protocol.name === spec.protocol)?.presenter.members?.(config);
    const runsOnCopy = copy !== undefined && nodes !== 'all' && nodes.includes(member);
    return {
      ...spec,
      nodes: runsOnCopy ? [...nodes, copy] : nodes,
      config: { ...config, ...relisted(config, members, member, copy) },
    };
  });
  const parameters = scenario.parameters.map((parameter) => {
    const shows = parameter.list ? parameter.sets[0] : parameter.counts;
    const list = shows && processes.find(({ protocol }) => protocol === shows.protocol)?.config[shows.config];
    return Array.isArray(list) ? { ...parameter, default: parameter.list ? list : list.length } : parameter;
  });
  const { runs, topology } = scenario;
  if (!runs) return { ...scenario, processes, parameters };
  const roles = runs.roles ?? assignRoles(findPlacement(runs.what, registry).placement.nodeRoles ?? [], topology, runs);
  const copied = roles.flatMap(({ node, role }) => (node === member && copy !== undefined ? { node: copy, role } : []));
  return { ...scenario, processes, runs: { ...runs, roles: [...roles, ...copied] } };
}

function changedBy({ nodes, links }: Topology, change: NetworkChange): Topology {
  switch (change.kind) {
    case 'add-node':
      return { nodes: [...nodes, change.node], links };
    case 'remove-node':
      return {
        nodes: nodes.filter(({ id }) => id !== change.node),
        links: links.filter(({ ends }) => !ends.includes(change.node)),
      };
    case 'add-link':
      return { nodes, links: [...links, change.link] };
    case 'remove-link':
      return { nodes, links: links.filter(({ id }) => id !== change.link) };
    case 'set-link': {
      const { link: id, from, set } = change;
      return { nodes, links: links.map((link) => (link.id === id ? withDirections(link, set, from) : link)) };
    }
  }
}

/**
 * A scenario that has gained nodes: a process that ran on every node runs on them too, and a setting that listed every
 * node, such as a cluster's voters, lists them too.
 */
function withAddedNodes(scenario: Scenario, before: Scenario, registry: Registry): Scenario {
  const old = new Set(before.topology.nodes.map(({ id }) => id));
  const added = scenario.topology.nodes.flatMap(({ id }) => (old.has(id) ? [] : [id]));
  if (added.length === 0 || scenario.runs) return scenario;
  const isEveryNode = (list: Json): list is readonly Json[] =>
    Array.isArray(list) && list.length === old.size && list.every((id) => old.has(id));
  const processes = scenario.processes.map((spec): ProcessSpec => {
    if (spec.nodes === 'all' || !isEveryNode(spec.nodes)) return spec;
    const settings = registry.find(({ protocol }) => protocol.name === spec.protocol)?.settings ?? {};
    const config = Object.entries(spec.config).map(
      ([name, value]) =>
        [name, settings[name]?.type === 'node' && isEveryNode(value) ? [...value, ...added] : value] as const,
    );
    return { ...spec, nodes: [...spec.nodes, ...added], config: Object.fromEntries(config) };
  });
  return { ...scenario, processes };
}

/** Removes the references to deleted nodes and links from a scenario's processes, settings and interventions. */
function withoutDeletedReferences(scenario: Scenario, before: Scenario, registry: Registry): Scenario {
  const left = new Set(scenario.topology.nodes.map(({ id }) => id));
  const gone = new Set(before.topology.nodes.flatMap(({ id }) => (left.has(id) ? [] : [id])));
  const settings = new Map(registry.map((entry) => [entry.protocol.name, entry.settings]));
  const { select, ...opening } = scenario.opening;
  const isGone = (value: Json): boolean => typeof value === 'string' && gone.has(value);
  const fewer: Scenario = {
    ...scenario,
    processes: scenario.processes.map((spec) => withoutNodes(spec, gone, settings.get(spec.protocol) ?? {})),
    parameters: scenario.parameters.filter((each) => each.type !== 'node' || ![each.default].flat().some(isGone)),
    opening: select !== undefined && gone.has(select) ? opening : scenario.opening,
  };
  const names = namesOf(fewer, scenario.interventions, registry);
  return {
    ...fewer,
    workload: fewer.workload.filter(({ node, process, request }) =>
      isValidIntervention({ kind: 'request', node, process, request }, names),
    ),
    interventions: fewer.interventions
      .map((each) => ({ ...each, do: onLinks(each.do, names.links) }))
      .filter(({ do: action }) => isValidIntervention(action, names)),
  };
}

/** Restricts an intervention on several links to the remaining ones. */
function onLinks(action: Intervention, links: ReadonlyMap<LinkId, LinkSpec>): Intervention {
  if (action.kind === 'partition') return { ...action, cuts: action.cuts.filter(({ link }) => links.has(link)) };
  return action.kind === 'heal' ? { ...action, links: action.links.filter((link) => links.has(link)) } : action;
}

function withoutNodes(spec: ProcessSpec, gone: ReadonlySet<NodeId>, settings: Settings): ProcessSpec {
  const config = Object.entries(spec.config).map(([name, value]) => {
    const setting = settings[name];
    const isLeft = (item: Json): boolean =>
      !setting || typeof item !== 'string' || !namedBy(setting, item).some((node) => gone.has(node));
    if (Array.isArray(value)) return [name, (value as readonly Json[]).filter(isLeft)] as const;
    return [name, isLeft(value) ? value : (setting?.default ?? null)] as const;
  });
  return {
    ...spec,
    nodes: spec.nodes === 'all' ? 'all' : spec.nodes.filter((node) => !gone.has(node)),
    config: Object.fromEntries(config),
  };
}
