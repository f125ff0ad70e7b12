/** Finds the target of an action or a selection in the other of two side-by-side runs. */
import type { AddressedIntervention, Intervention, NetworkChange } from '../../../workers/core/model/intervention.ts';
import type { PacketId } from '../../../workers/core/model/packet.ts';
import { changesIn, changesInstances, memberChangesIn, withAdded } from '../../../workers/core/model/members.ts';
import {
  partOfInstance,
  retarget,
  retargetLink,
  retargetNode,
  serversIn,
} from '../../../workers/core/model/retarget.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { LinkId, NodeId, Topology } from '../../../workers/core/model/topology.ts';
import { findBranch } from '../state/branches.ts';
import type { Frame, Selection, Session } from '../state/types.ts';

export const scenarioOf = ({ store }: Session): Scenario => store.getState().info.scenario;

/** A run at one time: its network with all that was ever added, and a design with only what has not been removed. */
type Moment = {
  readonly known: Topology;
  readonly design: Scenario;
  readonly past: readonly AddressedIntervention[];
  readonly frame: Frame | null;
};

export function momentOf(run: Session, time = run.player.playhead.time, branch = run.store.getState().branch): Moment {
  const { interventions } = findBranch(run.store.getState().branches, branch)!;
  const past = interventions.filter(({ at }) => at.time <= time);
  const changes = past.flatMap((each) => changesIn(each.do));
  const known = withAdded(scenarioOf(run).topology, changes);
  const gone = new Set(changes.flatMap((each) => (each.kind === 'remove-node' ? each.node : [])));
  const nodes = known.nodes.filter(({ id }) => !gone.has(id));
  const links = known.links.filter(({ ends }) => !ends.some((end) => gone.has(end)));
  return { known, design: { ...scenarioOf(run), topology: { nodes, links } }, past, frame: run.player.frame() };
}

const has = ({ known }: Moment, kind: 'nodes' | 'links', id: unknown) => known[kind].some((each) => each.id === id);

function isOnlyIn(run: Moment, other: Moment, kind: 'nodes' | 'links', id: unknown): boolean {
  return has(run, kind, id) && !has(other, kind, id);
}

const isSystem = ({ design }: Moment): boolean => design.source?.document['parts'] !== undefined;

function instancesOf(part: string, design: Scenario, { nodes } = design.topology): NodeId[] {
  return nodes.map(({ id }) => id).filter((id) => partOfInstance(id, design) === part);
}

/** Gives new instances a number that neither run has used, so that one name means one instance. */
export function numberNewInstances(action: Intervention, run: Session, other: Session): Intervention {
  const scenario = scenarioOf(run);
  if (action.kind !== 'redraw' || !changesInstances(action, scenario)) return action;
  const networks = [run, other].map((each) => momentOf(each, Infinity).known);
  const changes = action.changes.map((change) => {
    if (change.kind !== 'add-node') return change;
    const part = partOfInstance(change.node.id, scenario);
    const instances = networks.flatMap((network) => instancesOf(part, scenario, network));
    // A single instance has no number in its name.
    const numbers = instances.map((id) => Number(id.slice(part.length + 1)) || 1);
    const id = `${part}-${Math.max(1, ...numbers) + 1}`;
    return { ...change, node: { ...change.node, id } };
  });
  return { ...action, changes };
}

/** The nodes that last crashed together with this one, and have restarted since. */
function listRecoveredWith(node: NodeId, { past }: Moment): NodeId[] {
  const crashedAt = new Map<NodeId, number>();
  const recovered = new Set<NodeId>();
  for (const { at, do: action } of past) {
    if (action.kind === 'restart' && crashedAt.has(action.node)) recovered.add(action.node);
    if (action.kind !== 'crash') continue;
    crashedAt.set(action.node, at.time);
    recovered.delete(action.node);
  }
  return [...recovered].filter((id) => crashedAt.get(id) === crashedAt.get(node));
}

/** What hits all of a part or a region also hits the instances that only the other run has there. */
export function actionsOnExtraInstances(together: readonly Intervention[], run: Moment, other: Moment): Intervention[] {
  const last = together.at(-1);
  if (!isSystem(run) || (last?.kind !== 'crash' && last?.kind !== 'restart')) return [];
  const hit = together.flatMap((each) => (each.kind === last.kind ? each.node : []));
  if (last.kind === 'restart') hit.push(...listRecoveredWith(last.node, run));
  const areAllHit = (nodes: readonly NodeId[]) => nodes.length > 1 && nodes.every((id) => hit.includes(id));
  const part = partOfInstance(last.node, run.design);
  const region = run.known.nodes.find(({ id }) => id === last.node)?.region ?? '';
  const inPart = areAllHit(instancesOf(part, run.design)) ? instancesOf(part, other.design) : [];
  const inRegion = areAllHit(serversIn(region, run.design)) ? serversIn(region, other.design) : [];
  const extra = new Set([...inPart, ...inRegion]);
  for (const node of hit) extra.delete(retargetNode(node, [run.design, other.design]));
  const hasFailed = (node: NodeId) =>
    other.past.some(({ do: action }) => (action.kind === 'crash' || action.kind === 'stop') && action.node === node);
  return [...extra].filter((node) => last.kind === 'crash' || hasFailed(node)).map((node) => ({ ...last, node }));
}

function linksRepairedBy(action: Intervention): readonly LinkId[] {
  if (action.kind === 'restore') return [action.link];
  return action.kind === 'heal' ? action.links : [];
}

/** The links that a partition still cuts, each with the time of that partition. */
function partitionedLinks({ past, design }: Moment): { link: LinkId; time: number }[] {
  const cutAt = new Map<LinkId, number>();
  for (const { at, do: action } of past) {
    if (action.kind === 'partition') for (const { link } of action.cuts) cutAt.set(link, at.time);
    for (const link of linksRepairedBy(action)) cutAt.delete(link);
  }
  return design.topology.links.flatMap(({ id: link }) => {
    const time = cutAt.get(link);
    return time === undefined ? [] : { link, time };
  });
}

/** The repair of a partition's last links also repairs those that only the other run has. */
function listExtraRepairs(action: Intervention, run: Moment, other: Moment): LinkId[] {
  const repaired = linksRepairedBy(action);
  const cuts = partitionedLinks(run);
  const ended = new Set(cuts.map(({ time }) => time));
  for (const { link, time } of cuts) if (!repaired.includes(link)) ended.delete(time);
  const stillCut = partitionedLinks(other).filter(({ time }) => ended.has(time));
  return stillCut.map(({ link }) => link).filter((link) => !has(run, 'links', link));
}

const withRemovedNodes = (run: Moment): Moment => ({ ...run, design: { ...run.design, topology: run.known } });

/** The targets of an action that both runs have, as each of the runs names them. */
function listSharedTargets(action: Intervention, run: Moment, other: Moment): string[] {
  const added = memberChangesIn(action).flatMap(({ copy }) => copy?.id ?? []);
  if (added.length > 0) return added;
  const links = action.kind === 'partition' ? action.cuts.map(({ link }) => link) : linksRepairedBy(action);
  if (links.length > 0) {
    return links.flatMap((link) => {
      const counterpart = retargetLink(link, [run.design, other.design]);
      return isOnlyIn(run, other, 'links', counterpart) ? [] : [link, counterpart];
    });
  }
  const counterpart = counterpartAction(action, run, other);
  return counterpart ? [JSON.stringify(action), JSON.stringify(counterpart)] : [];
}

/** The same text for an action and for its counterpart, though that may have other links. */
export function sharedActionKey(action: Intervention, run: Moment, other: Moment): string {
  if (!isSystem(run) || 'packet' in action) return JSON.stringify(action);
  const targets = listSharedTargets(action, withRemovedNodes(run), withRemovedNodes(other));
  const kind = action.kind === 'restore' ? 'heal' : action.kind;
  return JSON.stringify(targets.length > 0 ? [kind, targets.sort()] : action);
}

/** Null if the other run lacks the action's target, or has the instance that it adds. */
export function counterpartAction(action: Intervention, run: Moment, other: Moment): Intervention | null {
  if ('packet' in action) {
    const packet = counterpartPacket(action.packet, run.frame, other.frame);
    return packet === null ? null : { ...action, packet };
  }
  if (action.kind === 'redraw') {
    // Each run links its own instances.
    const asked = action.changes.filter(({ kind }) => kind !== 'add-link' || !changesInstances(action, run.design));
    const changes = asked.flatMap((change) => counterpartAction(change, run, other) ?? []);
    return changes.length > 0 ? { ...action, changes: changes as NetworkChange[] } : null;
  }
  if (action.kind === 'add-node') return isOnlyIn(other, run, 'nodes', action.node.id) ? null : action;
  let moved = retarget(action, [run.design, other.design]);
  const repaired = linksRepairedBy(moved);
  const extra = isSystem(run) ? listExtraRepairs(action, run, other).filter((link) => !repaired.includes(link)) : [];
  if (extra.length > 0) moved = { kind: 'heal', links: [...repaired, ...extra] };
  if ('node' in moved && isOnlyIn(run, other, 'nodes', moved.node)) return null;
  return onLinks(moved, (link) => !isOnlyIn(run, other, 'links', link));
}

/** The action on those of its links that both runs have; null if there are none. */
function onLinks(action: Intervention, isShared: (link: unknown) => boolean): Intervention | null {
  if (action.kind === 'partition') {
    const cuts = action.cuts.filter(({ link }) => isShared(link));
    return cuts.length > 0 ? { ...action, cuts } : null;
  }
  if (action.kind === 'heal') {
    const links = action.links.filter(isShared);
    return links.length > 0 ? { ...action, links } : null;
  }
  return 'link' in action && !isShared(action.link) ? null : action;
}

export function counterpartSelection(selection: Selection | null, run: Session, other: Session): Selection | null {
  if (selection?.kind === 'packet') {
    const id = counterpartPacket(selection.id, run.player.frame(), other.player.frame());
    return id === null ? null : { ...selection, id };
  }
  if (selection?.kind === 'node') {
    const id = retargetNode(selection.id, [scenarioOf(run), scenarioOf(other)]);
    return isOnlyIn(momentOf(run), momentOf(other), 'nodes', id) ? null : { ...selection, id };
  }
  return isOnlyIn(momentOf(run), momentOf(other), 'links', selection?.id) ? null : selection;
}

/**
 * Finds the packet in the other run's frame (`there`) that carries the same message as `packet`. If several do, prefers
 * the one with the same id.
 */
function counterpartPacket(packet: PacketId, here: Frame | null, there: Frame | null): PacketId | null {
  const flight = here?.flights.find((each) => each.packet === packet);
  if (!flight) return null;
  const message = JSON.stringify(flight.message);
  const counterparts =
    there?.flights.filter((each) => each.process === flight.process && JSON.stringify(each.message) === message) ?? [];
  return (counterparts.find((each) => each.packet === packet) ?? counterparts[0])?.packet ?? null;
}
