/** Finds the target of an action or a selection in the other of two side-by-side runs. */
import type { Intervention, NetworkChange } from '../../../workers/core/model/intervention.ts';
import type { PacketId } from '../../../workers/core/model/packet.ts';
import { retarget, retargetNode } from '../../../workers/core/model/retarget.ts';
import type { Scenario } from '../../../workers/core/model/scenario.ts';
import type { Frame, Selection, Session } from '../state/types.ts';

export const scenarioOf = ({ store }: Session): Scenario => store.getState().info.scenario;

/** Whether a node or a link is in this run, by design or added by now, and not in the other. */
function isOnlyIn(run: Session, other: Session, kind: 'nodes' | 'links', id: unknown): boolean {
  const has = (session: Session): boolean =>
    scenarioOf(session).topology[kind].some((each) => each.id === id) ||
    !!session.player.frame()?.[kind].some(({ spec }) => spec.id === id);
  return has(run) && !has(other);
}

/** Null if the other run lacks the action's target. */
export function counterpartAction(action: Intervention, run: Session, other: Session): Intervention | null {
  if ('packet' in action) {
    const packet = counterpartPacket(action.packet, run.player.frame(), other.player.frame());
    return packet === null ? null : { ...action, packet };
  }
  if (action.kind === 'redraw') {
    const changes = action.changes.flatMap((change) => counterpartAction(change, run, other) ?? []);
    return changes.length > 0 ? { ...action, changes: changes as NetworkChange[] } : null;
  }
  const moved = retarget(action, [scenarioOf(run), scenarioOf(other)]);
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
    return isOnlyIn(run, other, 'nodes', id) ? null : { ...selection, id };
  }
  return isOnlyIn(run, other, 'links', selection?.id) ? null : selection;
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
