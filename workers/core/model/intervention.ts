import type { ClockError } from './clock.ts';
import type { Json, JsonObject } from '../util/json.ts';
import type { PacketId } from './packet.ts';
import type { Nanoseconds } from './time.ts';
import type { LinkDirection, LinkId, LinkSpec, NodeId, NodeSpec } from './topology.ts';

/**
 * A cut of a link at `position` (0 at `ends[0]`, 1 at `ends[1]`). With `from`, only the direction leaving that node is
 * cut.
 */
export type Cut = { readonly link: LinkId; readonly position?: number; readonly from?: NodeId };

/**
 * What a crash leaves on a node's disk. `kept` (a process crash, the default): all writes. `synced` (a power failure):
 * only flushed writes. `lost`: nothing.
 */
export type DiskAfterCrash = 'kept' | 'synced' | 'lost';

/**
 * A change to the topology. `from` selects one direction of a link by its sending end; without `from` both directions
 * change.
 */
export type NetworkChange =
  /** With `like`, the node gets the processes and settings of that node, and joins their protocols. */
  | { readonly kind: 'add-node'; readonly node: NodeSpec; readonly like?: NodeId }
  /** With `leaves`, the node first leaves its protocols and stops gracefully. */
  | { readonly kind: 'remove-node'; readonly node: NodeId; readonly leaves?: true }
  | { readonly kind: 'add-link'; readonly link: LinkSpec }
  | { readonly kind: 'remove-link'; readonly link: LinkId }
  | { readonly kind: 'set-link'; readonly link: LinkId; readonly from?: NodeId; readonly set: Partial<LinkDirection> };

/**
 * A message that is yet to be sent: the `nth` from now that has the fields of `message`, and the given ends. A message
 * that is a plain text counts as `{ kind: TEXT }`.
 */
export type AwaitedMessage = {
  readonly message: JsonObject;
  readonly from?: NodeId;
  readonly to?: NodeId;
  readonly nth?: number;
};

/** An action that a user or a scenario performs on a run. */
export type Intervention =
  | NetworkChange
  /** Several topology changes in one step, such as copying a node with its links. */
  | { readonly kind: 'redraw'; readonly changes: readonly NetworkChange[] }
  | ({ readonly kind: 'cut' } & Cut)
  | { readonly kind: 'restore'; readonly link: LinkId }
  | { readonly kind: 'partition'; readonly cuts: readonly Cut[] }
  | { readonly kind: 'heal'; readonly links: readonly LinkId[] }
  | { readonly kind: 'crash'; readonly node: NodeId; readonly disk?: DiskAfterCrash }
  /** Stops a node gracefully, as SIGTERM does: its processes may finish their work first. */
  | { readonly kind: 'stop'; readonly node: NodeId }
  /** Starts a node that is down. A node that is still stopping starts as soon as it has stopped. */
  | { readonly kind: 'restart'; readonly node: NodeId }
  /** Freezes a node's processes, as SIGSTOP does: for the duration `for`, or without `for` until a `resume`. */
  | { readonly kind: 'pause'; readonly node: NodeId; readonly for?: Nanoseconds }
  | { readonly kind: 'resume'; readonly node: NodeId }
  /** Sets a node's clock: the offset from virtual time, the drift, or both. */
  | ({ readonly kind: 'set-clock'; readonly node: NodeId } & Partial<ClockError>)
  | { readonly kind: 'drop'; readonly packet: PacketId }
  | ({ readonly kind: 'drop-next' } & AwaitedMessage)
  | { readonly kind: 'delay'; readonly packet: PacketId; readonly by: Nanoseconds }
  /** Holds a packet at its current position until a `release`. */
  | { readonly kind: 'hold'; readonly packet: PacketId }
  | { readonly kind: 'release'; readonly packet: PacketId }
  | { readonly kind: 'duplicate'; readonly packet: PacketId }
  /**
   * Replaces the message in a packet, as a proxy would: lengths and checksums are updated. The new message must have
   * the fields and types of the old one.
   */
  | { readonly kind: 'change'; readonly packet: PacketId; readonly message: Json }
  /** Overwrites bytes (hexadecimal) of a packet at an offset, as a bad cable would: the checksums no longer match. */
  | { readonly kind: 'damage'; readonly packet: PacketId; readonly offset: number; readonly bytes: string }
  /** Holds every packet that is sent and matches a display filter, until a `clear-breakpoint` with the same filter. */
  | { readonly kind: 'set-breakpoint'; readonly filter: string }
  | { readonly kind: 'clear-breakpoint'; readonly filter: string }
  | { readonly kind: 'request'; readonly node: NodeId; readonly process: string; readonly request: Json }
  /**
   * Changes settings of the process on `node`, or on every node that runs the process if `node` is omitted.
   *
   * `of` is only used to word the caption. If the setting is a list with an entry per node (such as server weights) and
   * only one entry was changed, `of` gives that node and the entry's index.
   */
  | {
      readonly kind: 'configure';
      readonly node?: NodeId;
      readonly process: string;
      readonly set: JsonObject;
      readonly of?: { readonly node: NodeId; readonly place?: number };
    };

export type Configure = Extract<Intervention, { kind: 'configure' }>;

/**
 * When an intervention is applied: at `time`, after `done` ordinary events of that same instant, and after
 * interventions with a lower `order`. An event number would not do, because it shifts when an earlier intervention is
 * removed.
 */
export type Address = { readonly time: Nanoseconds; readonly done: number; readonly order: number };

/** The nodes of a system that meet all of these conditions. */
export type NodeGroup = {
  readonly node?: NodeId;
  readonly part?: string;
  readonly region?: string;
  readonly withoutClients?: true;
};

/** What a user has chosen to act on: nodes, or the links from one `side` to the `otherSide` (default: all others). */
export type Target = NodeGroup | { readonly side: readonly NodeGroup[]; readonly otherSide?: readonly NodeGroup[] };

/** The kernel reads only `do`. In another design, `target` decides what is hit; without one, the names in `do` do. */
export type Action = { readonly id?: string; readonly do: Intervention; readonly target?: Target };

/** An intervention with its id and its position in the run. */
export type AddressedIntervention = Action & {
  /** The intervention's id, unique within a recording. Events that the intervention triggers have this id in `by`. */
  readonly id: string;
  readonly at: Address;
};

/** Compares the positions of two interventions: negative if `a` is applied first. */
export function compareAddresses(a: Address, b: Address): number {
  return a.time - b.time || a.done - b.done || a.order - b.order;
}

export const inOrder = (all: readonly AddressedIntervention[]) => all.toSorted((a, b) => compareAddresses(a.at, b.at));

/** What an action entails, at once or `at` a later time: a new instance crashes with its region, for example. */
export type FollowUp = { readonly at?: Address; readonly do: Intervention };

export function withFollowUps(action: AddressedIntervention & { readonly followUps?: readonly FollowUp[] }) {
  const { id, at, target, followUps = [] } = action;
  const others = followUps.map((each, index) => ({ id: `${id}+follow-up-${index + 1}`, at, ...each }));
  return [{ id, at, do: action.do, ...(target && { target }) }, ...others];
}

/** The id of the action that a follow-up belongs to, or else the intervention's own. */
export const actionIdOf = ({ id }: AddressedIntervention): string => id.replace(/\+follow-up-\d+$/, '');
export const isFollowUp = (each: AddressedIntervention): boolean => actionIdOf(each) !== each.id;

export const withoutTarget = ({ target: _target, ...others }: AddressedIntervention): AddressedIntervention => others;

/** The node or the links that an intervention names. */
export function listHit(action: Intervention): readonly string[] {
  if (action.kind === 'partition') return action.cuts.map(({ link }) => link);
  if (action.kind === 'heal') return action.links;
  const id = 'link' in action ? action.link : 'node' in action && action.node;
  return typeof id === 'string' ? [id] : [];
}
