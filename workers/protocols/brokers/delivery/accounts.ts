/**
 * Where every message is: published = refused + under way + stored + handled + superseded + lost. A message for
 * several groups counts once for each.
 *
 * Notes report the published and handled messages. The rest is looked up in states, disks and connections: a copy that
 * is in none of them is lost, whether or not the protocol has said so. The check `broker.accounted` fails where it has
 * not, and nothing has happened that explains the loss.
 *
 * A broker's `holdings.ts` gives the `Holdings`, and its `definition.ts` takes metrics, check and chart from
 * `accounting(holdings)`. Where a log keeps one record for all groups, `broker.publish` names them in `groups`.
 * Where the broker makes the copies, it says in `readers` how many groups a message that never gets there was for.
 */
import { isNote } from '../../../core/model/note.ts';
import type { TapeEvent } from '../../../core/model/event.ts';
import type { Trigger, WorldView } from '../../../core/model/invariant.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Json } from '../../../core/util/json.ts';
import { tableForEach } from '../../../core/util/table.ts';
import type { CopyName } from './in-flight.ts';
import type { Ledger } from './ledger.ts';
import { messageKey, type Awaited, type Refusal } from './unhandled.ts';

/**
 * A message in a state, on a disk or in a packet. With the group '' it serves every group, as in a producer's buffer.
 * `isStored`: it waits in a broker; otherwise it is in transit, from its producer or to its consumer. `isSkipped`: it
 * is in a running broker's log, but its group has read past it, so it counts as lost.
 */
export type Holding = CopyName & { readonly isStored?: boolean; readonly isSkipped?: boolean };

/**
 * Finds the messages that can still reach a consumer. Those that have been handled may be among them.
 * The functions are methods, so that `accounting` takes the holdings of any protocol.
 */
export interface Holdings<State = Json, Disk = Json, Message = Json> {
  readonly protocol: string;
  /** The messages that a running process holds. */
  inState(state: State, node: NodeId, worldView: WorldView): readonly Holding[];
  /** The messages that a crashed process will recover on restart. */
  onDisk(disk: Disk, node: NodeId, worldView: WorldView): readonly Holding[];
  /** The messages inside a protocol message that TCP is carrying. */
  inMessage(message: Message): readonly Holding[];
  /** The messages that a crashed node holds outside this protocol's disk, such as in its Raft log. */
  elsewhere?(node: NodeId, worldView: WorldView): readonly Holding[];
  /**
   * Notes of events that may remove messages without naming them, as a crash does: a log's retention, for one. 'drop'
   * stands for a message that is discarded with its connection.
   */
  readonly removals?: readonly Trigger[];
  /**
   * The notes of a message that a program has ready, but that waits to be published because a send blocks (`grows`),
   * and of a program that drops all such messages (`dropped`).
   */
  readonly backlog?: { readonly grows: 'zeromq.backlog'; readonly dropped: 'zeromq.close' };
  /** The groups to which a broker will route a message that is published in this event. */
  meantFor?(name: CopyName, event: TapeEvent, worldView: WorldView): readonly string[];
  /** Whether a program answers a nack by doing its work again, which publishes a new message for the refused one. */
  retries?(origin: NodeId, worldView: WorldView): boolean;
  /** Whether the protocol writes `broker.supersede`. */
  readonly compacts?: true;
}

/** Whether an event may remove messages without naming them. */
export function mayRemove(holdings: Holdings, { input, effects }: TapeEvent, worldView: WorldView): boolean {
  const { removals = [] } = holdings;
  if (input.kind === 'drop' && input.reason === 'connection' && removals.includes('drop')) {
    // Each failed attempt to connect drops a request, which must not cost a search of the whole backlog.
    const dropped = worldView.lastDropped;
    return !dropped || (dropped.process === holdings.protocol && holdings.inMessage(dropped.message).length > 0);
  }
  return effects.some((effect) =>
    isNote(effect) ? removals.includes(effect.key) : effect.kind === 'node' || effect.kind === 'removed-node',
  );
}

/** Numbers of copies. `offline` is the part of `stored` that only crashed nodes have. */
export type Accounts = { readonly [end in Refusal]: number } & {
  readonly underWay: number;
  readonly stored: number;
  readonly offline: number;
  readonly superseded: number;
  readonly lost: number;
  /** The messages of which a copy is lost. */
  readonly lostMessages: number;
  /** The lost copies that no note has reported. */
  readonly vanished: readonly CopyName[];
  /** The lost copies that are still in a log, but that their group has read past. */
  readonly skipped: readonly CopyName[];
};

/** A copy that is in several places counts in the first of these. */
const places = ['stored', 'underWay', 'lost', 'offline'] as const;
type Found = { readonly group: string; readonly place: (typeof places)[number]; readonly isSent: boolean };

/** @returns the locations of each message, and the number of holdings examined */
function search(holdings: Holdings, worldView: WorldView): { found: Map<string, Found[]>; size: number } {
  const found = new Map<string, Found[]>();
  let size = 0;
  const add = (held: readonly Holding[], isOffline: boolean, isSent = false): void => {
    size += held.length;
    for (const holding of held) {
      const key = messageKey(holding);
      const place = isOffline ? 'offline' : holding.isSkipped ? 'lost' : holding.isStored ? 'stored' : 'underWay';
      if (!found.has(key)) found.set(key, []);
      found.get(key)!.push({ group: holding.group, place, isSent });
    }
  };
  for (const node of worldView.nodes) {
    const state = worldView.state(node, holdings.protocol);
    const disk = worldView.disk(node, holdings.protocol);
    if (state !== undefined) {
      add(holdings.inState(state, node, worldView), false);
      continue;
    }
    const isOffline = !worldView.isUp(node);
    if (disk !== undefined) add(holdings.onDisk(disk, node, worldView), isOffline);
    add(holdings.elsewhere?.(node, worldView) ?? [], isOffline);
  }
  for (const message of worldView.messages(holdings.protocol)) add(holdings.inMessage(message), false, true);
  return { found, size };
}

function placeOf({ group, end }: Awaited, found: readonly Found[]): Found['place'] | undefined {
  // Until the ACK, a producer's TCP buffer still holds a message that the broker has already read and dropped.
  const isRead = (held: Found): boolean => end === 'lost' && held.isSent && held.group === '';
  const serving = found.filter((held) => !isRead(held) && (held.group === group || held.group === '' || group === ''));
  return places.find((place) => serving.some((held) => held.place === place));
}

export type Outcome = Found['place'] | NonNullable<Awaited['end']>;

const noRefusals = { refused: 0, returned: 0, abandoned: 0, aborted: 0 };

/** @returns the accounts, and a measure of the work that they took */
export function accountsOf(
  ledger: Ledger,
  holdings: Holdings,
  worldView: WorldView,
  visit?: (copy: CopyName, outcome: Outcome) => void,
): Accounts & { size: number } {
  const counts = { ...noRefusals, underWay: 0, stored: 0, offline: 0, superseded: 0, lost: 0, lostMessages: 0 };
  const vanished: CopyName[] = [];
  const skipped: CopyName[] = [];
  if (ledger.unhandled.size === 0) return { ...counts, vanished, skipped, size: 0 };
  const { found, size } = search(holdings, worldView);
  tableForEach(ledger.unhandled, ({ origin, number, readers, copies }, key) => {
    const lostBefore = counts.lost;
    for (const copy of copies) {
      const held = placeOf(copy, found.get(key) ?? []);
      // An uncompacted replica may hold a superseded message: before its group's offset, or on a crashed node.
      const place = copy.end === 'superseded' && (held === 'lost' || held === 'offline') ? undefined : held;
      const outcome = place ?? copy.end ?? 'lost';
      visit?.({ origin, number, group: copy.group }, outcome);
      counts[outcome] += copy.group === '' ? readers : 1;
      if (place === undefined && copy.end === null) vanished.push({ origin, number, group: copy.group });
      if (place === 'lost') skipped.push({ origin, number, group: copy.group });
    }
    if (counts.lost > lostBefore) counts.lostMessages++;
  });
  return { ...counts, stored: counts.stored + counts.offline, vanished, skipped, size: size + ledger.unhandled.size };
}
