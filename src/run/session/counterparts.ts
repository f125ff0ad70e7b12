/** Finds the target of an action or a selection in the other of two side-by-side runs. */
import type { Intervention, NetworkChange } from '../../../workers/core/model/intervention.ts';
import type { PacketId } from '../../../workers/core/model/packet.ts';
import { changesIn, changesInstances, memberChangesIn, withAdded } from '../../../workers/core/model/members.ts';
import { partOfInstance, retarget, retargetNode, serversIn } from '../../../workers/core/model/retarget.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { Topology } from '../../../workers/core/model/topology.ts';
import { findBranch } from '../state/branches.ts';
import type { Frame, Selection, Session } from '../state/types.ts';

export const scenarioOf = ({ store }: Session): Scenario => store.getState().info.scenario;

/** A run at one time: its network with all that was ever added, and a design with only what has not been removed. */
type Moment = { readonly known: Topology; readonly design: Scenario; readonly frame: Frame | null };

export function momentOf(run: Session, time = run.player.playhead.time, branch = run.store.getState().branch): Moment {
  const { interventions } = findBranch(run.store.getState().branches, branch)!;
  const changes = interventions.flatMap((each) => (each.at.time <= time ? changesIn(each.do) : []));
  const known = withAdded(scenarioOf(run).topology, changes);
  const gone = new Set(changes.flatMap((each) => (each.kind === 'remove-node' ? each.node : [])));
  const nodes = known.nodes.filter(({ id }) => !gone.has(id));
  const links = known.links.filter(({ ends }) => !ends.some((end) => gone.has(end)));
  return { known, design: { ...scenarioOf(run), topology: { nodes, links } }, frame: run.player.frame() };
}

const has = ({ known }: Moment, kind: 'nodes' | 'links', id: unknown) => known[kind].some((each) => each.id === id);

function isOnlyIn(run: Moment, other: Moment, kind: 'nodes' | 'links', id: unknown): boolean {
  return has(run, kind, id) && !has(other, kind, id);
}

/** Gives new instances a number that neither run has used, so that one name means one instance. */
export function numberedForBoth(action: Intervention, runs: readonly Session[]): Intervention {
  const scenario = scenarioOf(runs[0]!);
  if (action.kind !== 'redraw' || !changesInstances(action, scenario)) return action;
  const ids = runs.flatMap((run) => momentOf(run, Infinity).known.nodes.map(({ id }) => id));
  const changes = action.changes.map((change) => {
    if (change.kind !== 'add-node') return change;
    const part = partOfInstance(change.node.id, scenario);
    const used = ids.map((id) => (partOfInstance(id, scenario) === part && Number(id.slice(part.length + 1))) || 1);
    return { ...change, node: { ...change.node, id: `${part}-${Math.max(...used) + 1}` } };
  });
  return { ...action, changes };
}

/** What hits all of a part or a region together also hits the instances that only the other run has there. */
export function actionsOnRest(together: readonly Intervention[], run: Moment, other: Moment): Intervention[] {
  const last = together.at(-1);
  if ((last?.kind !== 'crash' && last?.kind !== 'restart') || !run.design.source?.document['parts']) return [];
  const { region = '' } = run.known.nodes.find(({ id }) => id === last.node) ?? {};
  const part = partOfInstance(last.node, run.design);
  const [own, others] = [run, other].map(({ design }) => [
    design.topology.nodes.flatMap(({ id }) => (partOfInstance(id, design) === part ? id : [])),
    serversIn(region, design),
  ]);
  const hit = together.flatMap((each) => (each.kind === last.kind ? each.node : []));
  const whole = others!.filter((_nodes, at) => own![at]!.length > 1 && own![at]!.every((id) => hit.includes(id)));
  const shared = hit.map((node) => retargetNode(node, [run.design, other.design]));
  return [...new Set(whole.flat())].flatMap((node) => (shared.includes(node) ? [] : { ...last, node }));
}

/** The same text for an action and for its counterpart, though that may have other links. */
export function sharedName(action: Intervention, run: Moment, other: Moment): string {
  if (!run.design.source?.document['parts'] || 'packet' in action) return JSON.stringify(action);
  const [here, there] = [run, other].map((each) => ({ ...each, design: { ...each.design, topology: each.known } }));
  const inBoth = (own: Intervention): string[] => {
    const moved = counterpartAction(own, here!, there!);
    return moved ? [JSON.stringify(own), JSON.stringify(moved)] : [];
  };
  const links = action.kind === 'partition' ? action.cuts.map(({ link }) => link) : 'links' in action && action.links;
  const added = memberChangesIn(action).flatMap(({ copy }) => copy?.id ?? []);
  const pieces = links ? links.map((link) => ({ kind: 'restore', link }) as const) : [action];
  const names = added.length > 0 ? added : pieces.flatMap(inBoth);
  return JSON.stringify(names.length > 0 ? [action.kind, names.sort()] : action);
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
  const moved = retarget(action, [run.design, other.design]);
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
