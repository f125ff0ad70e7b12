/**
 * The actions that a node, a link or a packet offers in its current state. Menus, keys, the inspector, the tables and
 * "Fork here" all read this one list.
 */
import type { PacketInFlight } from '../../../workers/service/contract.ts';
import { DRIFT_MIN, isStopped } from '../../../workers/core/model/clock.ts';
import type { Cut, Intervention } from '../../../workers/core/model/intervention.ts';
import { isAwaitingRelease } from '../../../workers/core/model/packet.ts';
import type { LinkId, NodeSpec } from '../../../workers/core/model/topology.ts';
import type { IconName } from '../../base/ui/icons.tsx';
import { appearanceOf, isAlgorithm, kindOf } from '../../base/protocols/appearance.ts';
import type { Frame, LinkAt, NodeAt, Selection } from '../state/types.ts';
import type { IdsUnder } from '../../base/i18n/keys.ts';

export type OfferedAction = {
  /** The action's id. Its label has the translation key `act.<id>`. */
  readonly id: IdsUnder<'act.'>;
  readonly icon: IconName;
  /** The keyboard shortcut as it is displayed: `⇧D` is Shift and D. */
  readonly shortcut?: string;
  readonly intervention: Intervention;
  /** The links that the action would cut, so that the page can preview the cut. */
  readonly cuts?: readonly LinkId[];
};

/**
 * The actions that a node offers in its current state.
 * @param frame the network around the node; without it, no copy is offered
 */
export function actionsOnNode(
  { spec, up, paused, clock, processes }: NodeAt,
  frame: Frame | null = null,
): readonly OfferedAction[] {
  const { id: node } = spec;
  // A running node with state on disk (a log, or a Paxos promise) offers two more kinds of crash: a power failure,
  // which loses unsynced writes, and the loss of the whole disk.
  const hasDisk = up && processes.some(({ process, view }) => view.strip || appearanceOf(process)?.remembers);
  const pause: OfferedAction = paused
    ? { id: 'resume-node', icon: 'play', shortcut: '⇧K', intervention: { kind: 'resume', node } }
    : { id: 'pause-node', icon: 'pause', shortcut: '⇧K', intervention: { kind: 'pause', node } };
  const top = processes.findLast(kindOf);
  const hasCopies = !top || isAlgorithm(top.process) || appearanceOf(top.process)?.members?.({}).kinds[top.view.glyph];
  return [
    up
      ? { id: 'crash', icon: 'crash', shortcut: 'K', intervention: { kind: 'crash', node } }
      : { id: 'restart-node', icon: 'restart', shortcut: 'K', intervention: { kind: 'restart', node } },
    ...(up ? [{ id: 'stop', icon: 'crash', intervention: { kind: 'stop', node } } as const, pause] : []),
    ...(hasDisk
      ? ([
          { id: 'power-failure', icon: 'crash', intervention: { kind: 'crash', node, disk: 'synced' } },
          { id: 'crash-lost', icon: 'crash', intervention: { kind: 'crash', node, disk: 'lost' } },
        ] as const)
      : []),
    clock && isStopped(clock)
      ? { id: 'run-clock', icon: 'clock', shortcut: 'P', intervention: { kind: 'set-clock', node, drift: 0 } }
      : { id: 'stop-clock', icon: 'clock', shortcut: 'P', intervention: { kind: 'set-clock', node, drift: DRIFT_MIN } },
    ...(frame && hasCopies
      ? [{ id: 'copy-node', icon: 'duplicate', shortcut: '⇧C', intervention: copyOf([spec]) } as const]
      : []),
    { id: 'remove-node', icon: 'bin', shortcut: '⌫', intervention: removalOf([spec]) },
  ];
}

/** A copy of each node, in one step. The session gives the copies their names and links: see `members.ts`. */
export function copyOf(nodes: readonly NodeSpec[]): Intervention {
  return { kind: 'redraw', changes: nodes.map((node) => ({ kind: 'add-node', node, like: node.id })) };
}

/** Removes nodes in one step. The session lets each leave as its protocols declare. */
export function removalOf(nodes: readonly NodeSpec[]): Intervention {
  return { kind: 'redraw', changes: nodes.map(({ id }) => ({ kind: 'remove-node', node: id, leaves: true })) };
}

/**
 * The actions that a link offers in its current state.
 * @param at `position` is where along the link to cut; `from` is the node whose outgoing packets a one-way cut blocks
 */
export function actionsOnLink(
  { spec: { id: link, ends }, state }: LinkAt,
  { position, from = ends[0] }: Pick<Cut, 'position' | 'from'> = {},
): readonly OfferedAction[] {
  const cut = { kind: 'cut', link, ...(position !== undefined && { position }) } as const;
  const cuts = state.cut.filter((place) => place !== null).length;
  return [
    ...(cuts < 2 ? [{ id: 'cut', icon: 'scissors', shortcut: 'X', intervention: cut, cuts: [link] } as const] : []),
    ...(cuts > 0
      ? [{ id: 'restore', icon: 'heal', shortcut: 'H', intervention: { kind: 'restore', link } } as const]
      : []),
    ...(cuts === 0
      ? [{ id: 'cut-one-way', icon: 'right', intervention: { ...cut, from }, cuts: [link] } as const]
      : []),
    { id: 'remove-link', icon: 'bin', shortcut: '⌫', intervention: { kind: 'remove-link', link } },
  ];
}

export function actionsOnPacket({
  packet,
  flight,
}: Pick<PacketInFlight, 'packet' | 'flight'>): readonly OfferedAction[] {
  // The "delay" action adds the packet's own propagation time (at least 1 µs), so the delay is visible on any link.
  const by = Math.max(1000, flight.arrive - flight.transmitEnd);
  return [
    { id: 'drop', icon: 'close', shortcut: '⌫', intervention: { kind: 'drop', packet } },
    { id: 'delay', icon: 'clock', shortcut: 'D', intervention: { kind: 'delay', packet, by } },
    isAwaitingRelease(flight)
      ? { id: 'release', icon: 'play', shortcut: '⇧D', intervention: { kind: 'release', packet } }
      : { id: 'hold', icon: 'pause', shortcut: '⇧D', intervention: { kind: 'hold', packet } },
    { id: 'duplicate', icon: 'duplicate', shortcut: '⇧C', intervention: { kind: 'duplicate', packet } },
  ];
}

/** The actions that the selection offers; none for several nodes, or if the selected element no longer exists. */
export function actionsOn(target: Selection | null, frame: Frame | null): readonly OfferedAction[] {
  if (!target || target.group || !frame) return [];
  const { kind, id } = target;
  if (kind === 'packet') return frame.flights.filter(({ packet }) => packet === id).flatMap(actionsOnPacket);
  if (kind === 'link') return frame.links.filter(({ spec }) => spec.id === id).flatMap((link) => actionsOnLink(link));
  return frame.nodes.filter(({ spec }) => spec.id === id).flatMap((node) => actionsOnNode(node, frame));
}

/** The action whose shortcut is this key. */
export function actionByKey(
  actions: readonly OfferedAction[],
  { key, shiftKey }: Pick<KeyboardEvent, 'key' | 'shiftKey'>,
): OfferedAction | undefined {
  const written = key === 'Backspace' || key === 'Delete' ? '⌫' : `${shiftKey ? '⇧' : ''}${key.toUpperCase()}`;
  return actions.find(({ shortcut }) => shortcut === written);
}
