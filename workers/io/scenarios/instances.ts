/**
 * Instances that join and leave a system during a run. The design, which is the scenario as written, stays as it is.
 * A new instance gets the region, the links and the events that it would have in a design with one more instance.
 */
import {
  listHit,
  type Address,
  type AddressedIntervention,
  type Intervention,
  type NetworkChange,
} from '../../core/model/intervention.ts';
import { compareAddresses, inOrder, isFollowUp, withFollowUps, type FollowUp } from '../../core/model/intervention.ts';
import { commonIdOf } from '../../core/model/same-action.ts';
import { changesInstances, dependsOnDesign, designAfter, findKind, memberChangesIn } from '../../core/model/members.ts';
import type { Registry } from '../../core/model/protocol.ts';
import { partsOf, retargetNode, retargetPart, type Designs } from '../../core/model/retarget.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { otherEnd, type LinkSpec, type NodeId, type NodeSpec } from '../../core/model/topology.ts';
import { compose } from '../../protocols/systems/parts/compose.ts';
import { unlessInvalid, InputError, shown } from '../text/input-error.ts';
import { expandShort } from './short/expand.ts';
import { isList, omitted, partObjectOf } from './short/reader.ts';
import { objectIn, type Json } from '../../core/util/json.ts';
import { partOfInstance } from './short/part-nodes.ts';
import { aimAt, listMembers, listStaying } from './target-members.ts';
import { findUnrepaired, renameNode, retargetAction } from './targets.ts';
import type { Setup } from '../../core/kernel/world.ts';

type Interventions = readonly AddressedIntervention[];
type Moment = Pick<Setup, 'scenario' | 'registry' | 'interventions'> & { readonly at: Address };
type Change = { readonly changes: readonly NetworkChange[]; readonly followUps: readonly FollowUp[] };

const listPast = ({ interventions, at }: Moment): Interventions =>
  inOrder(interventions.filter((each) => compareAddresses(each.at, at) <= 0));
const designAt = (moment: Moment): Scenario => designAfter(moment.scenario, listPast(moment));

export const instancesOf = (part: string, design: Scenario, nodes = design.topology.nodes): NodeId[] =>
  nodes.map(({ id }) => id).filter((id) => partOfInstance(id, design) === part);

/** The highest N among the ids `PART-N`. A single instance has no number in its name, and counts as 1. */
export const highestNumber = (instances: readonly NodeId[], part: string): number =>
  Math.max(1, ...instances.map((id) => Number(id.slice(part.length + 1)) || 1));

/** Whether all protocols of a system's part let its instances join and leave during a run. */
export function joinsLive(part: string, scenario: Scenario, registry: Registry): boolean {
  const [node = ''] = instancesOf(part, scenario);
  const layers = scenario.processes.flatMap(({ protocol, nodes, config }) => {
    const { nodes: declared = {}, members } = registry.find((each) => each.protocol.name === protocol)?.presenter ?? {};
    const { kinds, fixed } = members?.(config) ?? {};
    if (fixed?.includes(node)) return 'restart';
    if (!kinds || (nodes !== 'all' && !nodes.includes(node))) return [];
    const kind = findKind(node, config, Object.values(declared));
    return Object.keys(declared).some((glyph) => declared[glyph] === kind && kinds[glyph] === 'live')
      ? 'live'
      : 'restart';
  });
  return layers.length > 0 && !layers.includes('restart');
}

/** The design with counts that include the nodes which `known` adds. Each goes into a region that its part is in. */
function grownDesign({ scenario, registry }: Moment, known: Scenario): Scenario {
  // A balancer's weights are one too few now, and place no node.
  const unweighted = JSON.stringify(scenario.source!.document, (key, value: Json) =>
    key === 'weights' && isList(value) ? [] : value,
  );
  const { events, ...document } = omitted(JSON.parse(unweighted), ['suggestion', 'opening', 'expect']);
  const parts = { ...objectIn(document['parts']) };
  const regions = { ...objectIn(document['regions']) };
  for (const { id } of known.topology.nodes.slice(scenario.topology.nodes.length)) {
    const name = partOfInstance(id, known);
    const own = scenario.topology.nodes.filter((node) => partOfInstance(node.id, scenario) === name);
    if (own.length === 0) continue;
    const part = partObjectOf(parts[name]);
    const count = highestNumber(instancesOf(name, known), name);
    parts[name] = { ...part, count, ...(isList(part['region']) && { region: part['region'].slice(0, own.length) }) };
    const { id: sibling, region = '' } = own[(Number(id.slice(name.length + 1)) - 1) % own.length]!;
    const listed = [regions[region] ?? []].flat();
    if (sibling !== name && listed.includes(sibling)) regions[region] = [...listed, id];
  }
  // An event in the full form names single nodes, whose ids may be others here.
  const portableEvents = [events ?? []].flat().map((event) => ('do' in objectIn(event) ? { at: '0s', do: [] } : event));
  return expandShort({ ...document, parts, ...(document['regions'] && { regions }), events: portableEvents }, registry)
    .scenario;
}

/** The interventions that the run would have had in the larger design, in the names of that design. */
function resolveAll(grown: Scenario, { scenario, interventions }: Moment): Interventions {
  const removed = new Set(scenario.interventions.map(commonIdOf));
  for (const each of interventions) removed.delete(commonIdOf(each));
  const resolved = grown.interventions.filter((each) => !removed.has(commonIdOf(each)));
  const events = new Set(resolved.map(commonIdOf));
  for (const [index, one] of inOrder(interventions).entries()) {
    if (events.has(commonIdOf(one))) continue;
    const before = designAfter(scenario, inOrder(interventions).slice(0, index));
    const after = { ...designAfter(grown, resolved, one.at.time), topology: grown.topology };
    resolved.push(...(retargetAction(one, [before, after]) ?? []));
  }
  return inOrder(resolved);
}

/** The changes of the callers' `draining` lists that begin or end the draining of a node in a rolling restart. */
function listDrainings(node: NodeId, all: Interventions): Intervention[] {
  const changes = all.flatMap(({ do: action }) =>
    action.kind === 'configure' && action.set['draining'] ? action : [],
  );
  return changes.filter((change, index) => {
    const previous = changes.slice(0, index).findLast((each) => each.node === change.node);
    return [change, previous].some((each) => [each?.set['draining']].flat().includes(node));
  });
}

/** Faults that hit a new node and its links: later ones, and the cuts, link settings and region outage that last. */
function listFaults(node: NodeSpec, links: readonly LinkSpec[], grown: Scenario, moment: Moment): FollowUp[] {
  const all = resolveAll(grown, moment);
  const past = listPast({ ...moment, interventions: all });
  const down = findUnrepaired('restart', past);
  // A new instance can replace the crashed ones of its part, but only where its region still runs.
  const servers = listMembers({ region: node.region ?? '', withoutClients: true }, designAt(moment));
  const isRegionDown = servers.length > 0 && servers.every((id) => down.has(renameNode(id, [moment.scenario, grown])));
  const ofRegion = [...down].filter(([, { target }]) => isRegionDown && !(target && 'part' in target));
  const lasting = new Map([...findUnrepaired('heal', past), ...ofRegion]);
  const own = [node, ...links].map(({ id }) => id);
  const drainings = listDrainings(node.id, all);
  const inRun = (_key: string, value: Json): Json =>
    typeof value === 'string' ? renameNode(value, [grown, moment.scenario]) : value;
  return all.flatMap((one) => {
    const isLater = !past.includes(one);
    const holds = (id: string): boolean => isLater || one.do.kind === 'set-link' || lasting.get(id) === one;
    const hit = listHit(one.do).filter((id) => own.includes(id) && holds(id));
    const actions = isLater && drainings.includes(one.do) ? [one.do] : aimAt(hit, one.do);
    return actions.map((each) => ({ ...(isLater && { at: one.at }), do: JSON.parse(JSON.stringify(each), inRun) }));
  });
}

/** A copy starts with what events have set on its original, so it follows when they set that back. */
function followSettings(node: NodeId, original: NodeId, moment: Moment): FollowUp[] {
  const all = moment.interventions.flatMap(({ at, do: action }) =>
    action.kind === 'configure' && action.node === original ? { at, do: { ...action, node } } : [],
  );
  const past = all.filter(({ at }) => compareAddresses(at, moment.at) <= 0);
  const inherited = past.flatMap((each) => Object.keys(each.do.set));
  return all.filter((each) => !past.includes(each) && inherited.some((name) => name in each.do.set));
}

/** Adds the instance `id` as a copy of one of its `siblings`, with its links, settings and faults. */
function join(id: NodeId, siblings: readonly NodeId[], moment: Moment): Change {
  const { scenario, interventions, at } = moment;
  const past = listPast(moment);
  // The settings of a single instance, such as a slow one, are not its part's.
  const countSettings = (sibling: NodeId): number =>
    past.filter((each) => each.do.kind === 'configure' && each.do.node === sibling).length;
  const designed = siblings.filter((sibling) => scenario.topology.nodes.some((each) => each.id === sibling));
  const like = designed.sort((a, b) => countSettings(a) - countSettings(b))[0] ?? siblings[0]!;
  if (id in partsOf(scenario)) throw new InputError('scenario.duplicate', { path: 'id', found: shown(id) });
  const addition = { kind: 'add-node', node: { id, label: id }, like } as const;
  const known = designAfter(scenario, [...interventions, { id, at, do: addition }]);
  const grown = grownDesign(moment, known);
  const { drawn: _drawn, ...node } = grown.topology.nodes.find((each) => each.id === id)!;
  const findInRun = (name: NodeId): NodeId[] =>
    [renameNode(name, [grown, scenario])].filter((end) => known.topology.nodes.some((each) => each.id === end));
  const links = grown.topology.links.flatMap((link): LinkSpec[] => {
    const [from, to] = link.ends.includes(id) ? link.ends.flatMap(findInRun) : [];
    return from && to ? [{ ...link, ends: [from, to] }] : [];
  });
  const laterLinks = links.flatMap((link): FollowUp[] => {
    const far = otherEnd(link, id);
    const later = interventions.find(
      (each) => !past.includes(each) && memberChangesIn(each.do).some(({ copy }) => copy?.id === far),
    );
    return later ? [{ at: later.at, do: { kind: 'add-link', link } }] : [];
  });
  return {
    changes: [{ ...addition, node }, ...links.map((link) => ({ kind: 'add-link', link }) as const)],
    followUps: [...laterLinks, ...followSettings(id, like, moment), ...listFaults(node, links, grown, moment)],
  };
}

/** Sets the consumers' `workers` anew when their group changes size: each keeps one worker busy for each partition. */
function resizeWorkers(before: Moment, after: Moment): FollowUp[] {
  const { scenario, registry } = before;
  const { parts } = expandShort(scenario.source!.document, registry);
  const [old, now] = [before, after].map((moment) => {
    const design = designAt(moment);
    const resized = parts.map((part) =>
      part.consumes?.length && !part.spare
        ? { ...part, settings: { ...part.settings, count: instancesOf(part.name, design, listStaying(design)).length } }
        : part,
    );
    const system = compose(resized);
    return new Map(
      'problems' in system ? [] : system.processes.map(({ config }) => [config['part'], config['workers']]),
    );
  });
  const isSetByEvent = (node: NodeId): boolean =>
    listPast({ ...before, interventions: scenario.interventions }).some(
      ({ do: action }) => action.kind === 'configure' && action.node === node && 'workers' in action.set,
    );
  const design = designAt(after);
  return listStaying(design).flatMap(({ id: node }): FollowUp[] => {
    const part = partOfInstance(node, design);
    const workers = now!.get(part);
    return !isSetByEvent(node) && workers && workers !== old!.get(part)
      ? [{ do: { kind: 'configure', node, process: 'service', set: { workers } } }]
      : [];
  });
}

/**
 * Completes an action that adds or removes instances: names and links the new ones, and lists what follows from it.
 * @throws InputError if a part cannot change its instances during the run, or would have none left
 */
export function changeInstances(action: Intervention, start: Moment): { do: Intervention; followUps: FollowUp[] } {
  const { scenario, registry, at } = start;
  const result = { do: { kind: 'redraw' as const, changes: [] as NetworkChange[] }, followUps: [] as FollowUp[] };
  const soFar = (): Moment => ({
    ...start,
    interventions: [...start.interventions, ...withFollowUps({ id: '', at, ...result })],
  });
  for (const { member, copy } of memberChangesIn(action)) {
    const known = designAfter(scenario, soFar().interventions);
    const part = partOfInstance(member, known);
    const siblings = instancesOf(part, known, listStaying(designAt(soFar()))).filter((id) => copy ?? id !== member);
    if (!joinsLive(part, scenario, registry)) throw new InputError('scenario.fixed-instances', { name: part });
    if (siblings.length === 0) throw new InputError('scenario.last-instance', { name: part });
    const used = highestNumber(instancesOf(part, known), part);
    const { changes, followUps }: Change = copy
      ? join(`${part}-${Math.max(used + 1, highestNumber([copy.id], part))}`, siblings, soFar())
      : { changes: [{ kind: 'remove-node', node: member, leaves: true }], followUps: [] };
    result.do.changes.push(...changes);
    result.followUps.push(...followUps);
  }
  return { ...result, followUps: [...result.followUps, ...resizeWorkers(start, soFar())] };
}

/** A join or removal in the second design's names. Null if that lacks the leaving instance, or has the joining one. */
export function renameInstanceChange(
  { member, copy }: { member: NodeId; copy?: NodeSpec },
  designs: Designs,
): NetworkChange | null {
  const [from, to] = designs;
  const part = partOfInstance(member, from);
  const id = retargetNode(copy?.id ?? member, part, designs);
  const exists = to.topology.nodes.some((node) => node.id === id);
  if (!copy) return exists ? { kind: 'remove-node', node: id, leaves: true } : null;
  const like = retargetPart(part, designs);
  return like === undefined || exists ? null : { kind: 'add-node', node: { ...copy, id }, like };
}

/**
 * One of the interventions of a run, as those that stand for it in an edited design. Null if it has no place there.
 * @param runs the old design with all interventions of its run, and the new design, whose run has `interventions` so far
 */
export function repeatAction(
  one: AddressedIntervention,
  runs: Designs,
  { registry, interventions }: Pick<Moment, 'registry' | 'interventions'>,
): Interventions | null {
  const [before, scenario, renumbered] = runs;
  const { at } = one;
  const earlier = before.interventions.slice(0, before.interventions.indexOf(one));
  const designs: Designs = [
    designAfter(before, earlier, at.time),
    designAfter(scenario, interventions, at.time),
    renumbered,
  ];
  if (!changesInstances(one.do, before)) return retargetAction(one, designs);
  const changes = memberChangesIn(one.do).map((change) => renameInstanceChange(change, designs));
  if (!changes.every((change) => change !== null)) return null;
  const changed = unlessInvalid(() =>
    changeInstances({ kind: 'redraw', changes }, { scenario, registry, interventions, at }),
  );
  return changed && withFollowUps({ ...one, ...changed });
}

/**
 * Repeats the user's actions in a design whose settings have changed, so that they hit the same targets there.
 * @throws InputError if other settings leave no place for a change of instances that a user has made
 */
export function withActionsAgain(all: Interventions, [before, after]: Designs, registry: Registry): Interventions {
  const interventions = all.filter(({ id }) => after.interventions.some((own) => own.id === id));
  const added = all.filter((each) => !interventions.includes(each) && !isFollowUp(each));
  if (!added.some((each) => dependsOnDesign(each, before))) return all;
  for (const each of added) {
    const again = repeatAction(each, [{ ...before, interventions: all }, after], { registry, interventions });
    if (!again && changesInstances(each.do, before)) throw new InputError('settings.instances');
    // A name that is gone stays for the validation to report. In an emptied region, nothing fails.
    interventions.push(...(again ?? (each.target && 'region' in each.target ? [] : [each])));
  }
  return inOrder(interventions);
}
