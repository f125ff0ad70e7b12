import type { NodeAt } from '../../run/state/types.ts';
import type { NodeId } from '../../../workers/core/model/topology.ts';
import type { Version, ProcessView } from '../../../workers/core/model/presentation/process-view.ts';
import { getOrInsert } from '../../../workers/core/util/map.ts';

/** The maximum number of versions in a view. A full list may omit versions that the node has. */
export const KNOWN_MAX = 64;

/** How many nodes hold which version of one item. */
type Tally = {
  readonly holders: Map<number, number>;
  readonly tellingHolders: Map<number, number>;
  newest: number;
  isSpreading: boolean;
};

/** The versions that one process of a node knows. If `telling`, the list is complete. */
type Known = { readonly knows: readonly Version[]; readonly telling: boolean };

/**
 * Tracks which nodes are up to date. An item (an LSA, a rumour) is spreading while some running node demonstrably lacks its
 * newest version: the node lists an older one, or its list has room and omits the item. Updates are incremental,
 * because 754 routers × 64 versions are too many to read in each frame.
 */
export class VersionSpread {
  private readonly spreads = new Map<string, Spread>();
  private readonly seen = new Map<NodeId, NodeAt>();
  private nodes: readonly NodeAt[] = [];

  /** @returns whether any node's versions have changed */
  update(nodes: readonly NodeAt[]): boolean {
    if (nodes === this.nodes) return false;
    let changed = false;
    for (const node of nodes.filter((each, at) => each !== this.nodes[at])) {
      if (this.seen.get(node.spec.id) === node) continue;
      this.seen.set(node.spec.id, node);
      for (const { process } of node.processes) this.spread(process);
      for (const [process, spread] of this.spreads) {
        // A crashed node has no view, and so no versions.
        const view = node.up ? node.processes.find((each) => each.process === process)?.view : undefined;
        if (spread.update(node.spec.id, view)) changed = true;
      }
    }
    if (this.seen.size !== nodes.length && this.forgetRemoved(nodes)) changed = true;
    this.nodes = nodes;
    if (changed) for (const spread of this.spreads.values()) spread.judge();
    return changed;
  }

  private forgetRemoved(nodes: readonly NodeAt[]): boolean {
    const present = new Set(nodes.map((node) => node.spec.id));
    const removed = [...this.seen.keys()].filter((id) => !present.has(id));
    for (const id of removed) {
      this.seen.delete(id);
      for (const spread of this.spreads.values()) spread.update(id, undefined);
    }
    return removed.length > 0;
  }

  private spread(process: string): Spread {
    return getOrInsert(this.spreads, process, () => new Spread());
  }

  /** Whether the node has the newest version of an item that other nodes still lack. */
  isFresh(node: NodeId): boolean {
    for (const spread of this.spreads.values()) if (spread.isFresh(node)) return true;
    return false;
  }

  /** Whether any versioned item spreads. */
  get spreading(): boolean {
    for (const spread of this.spreads.values()) if (spread.size > 0) return true;
    return false;
  }

  /**
   * How many of the nodes that keep databases have the newest version of every item; null if nothing spreads, or no
   * node has an item yet.
   */
  agreement(): { readonly agree: number; readonly of: number } | null {
    let of = 0;
    let agree = 0;
    for (const spread of this.spreads.values()) {
      // While no node has an item, there is nothing to agree on.
      if (!spread.holdsAnything) continue;
      of += spread.size;
      agree += spread.agreeing();
    }
    return of === 0 ? null : { agree, of };
  }
}

/** The spread of versions within one process. */
class Spread {
  private readonly known = new Map<NodeId, Known>();
  private readonly tallies = new Map<string, Tally>();
  private telling = 0;
  private someSpreading = false;

  get size(): number {
    return this.known.size;
  }

  get holdsAnything(): boolean {
    for (const tally of this.tallies.values()) if (tally.holders.size > 0) return true;
    return false;
  }

  /** @returns whether the node's versions have changed */
  update(node: NodeId, view: ProcessView | undefined): boolean {
    const knows = view?.knows;
    const before = this.known.get(node);
    if (before?.knows === knows) return false;
    const after = knows && { knows, telling: knows.length < KNOWN_MAX && view.knowsMore !== true };
    if (after) this.known.set(node, after);
    else this.known.delete(node);
    if (before && after && before.telling === after.telling) {
      // A new chunk has new objects with the same content.
      if (isSame(before.knows, after.knows)) return false;
      // Playing forward adds versions, and rewinding removes them.
      const forward = inBoth(before.knows, after.knows);
      const common = forward.size > 0 ? forward : inBoth(after.knows, before.knows);
      this.count(before.knows, before.telling, -1, common);
      this.count(after.knows, after.telling, 1, common);
      return true;
    }
    if (before) this.count(before.knows, before.telling, -1);
    if (before?.telling) this.telling -= 1;
    if (after) this.count(after.knows, after.telling, 1);
    if (after?.telling) this.telling += 1;
    return true;
  }

  private count(knows: readonly Version[], telling: boolean, by: 1 | -1, except?: ReadonlySet<string>): void {
    for (const [item, version] of knows) {
      if (except?.has(item)) continue;
      let tally = this.tallies.get(item);
      if (!tally) {
        tally = { holders: new Map(), tellingHolders: new Map(), newest: version, isSpreading: false };
        this.tallies.set(item, tally);
      }
      add(tally.holders, version, by);
      if (telling) add(tally.tellingHolders, version, by);
      if (by === 1 && version > tally.newest) tally.newest = version;
      else if (!tally.holders.has(tally.newest)) tally.newest = Math.max(...tally.holders.keys());
    }
  }

  /** Determines which items are spreading now. */
  judge(): void {
    this.someSpreading = false;
    for (const tally of this.tallies.values()) {
      tally.isSpreading =
        tally.holders.size > 1 ||
        (tally.holders.size > 0 && (tally.tellingHolders.get(tally.newest) ?? 0) < this.telling);
      this.someSpreading ||= tally.isSpreading;
    }
  }

  isFresh(node: NodeId): boolean {
    const knows = this.someSpreading ? this.known.get(node)?.knows : undefined;
    // The most recently learnt item is the most likely to be spreading.
    return (
      knows?.findLast(([item, version]) => {
        const tally = this.tallies.get(item);
        return tally !== undefined && tally.isSpreading && version === tally.newest;
      }) !== undefined
    );
  }

  /** The number of nodes that have the newest version of every item. */
  agreeing(): number {
    let items = 0;
    for (const tally of this.tallies.values()) if (tally.holders.size > 0) items += 1;
    let agree = 0;
    for (const { knows, telling } of this.known.values()) {
      const upToDate = knows.every(([item, version]) => this.tallies.get(item)?.newest === version);
      if (upToDate && (!telling || knows.length === items)) agree += 1;
    }
    return agree;
  }
}

function isSame(before: readonly Version[], after: readonly Version[]): boolean {
  return (
    before.length === after.length &&
    before.every(([item, version], at) => after[at]?.[0] === item && after[at]?.[1] === version)
  );
}

/**
 * The items with the same version in both lists. A list changes only at its ends, so the common items are in the same
 * order.
 */
function inBoth(before: readonly Version[], after: readonly Version[]): ReadonlySet<string> {
  const common = new Set<string>();
  let next = 0;
  for (const [item, version] of before) {
    const other = after[next];
    if (!other || other[0] !== item || other[1] !== version) continue;
    common.add(item);
    next += 1;
  }
  return common;
}

function add(counts: Map<number, number>, version: number, by: number): void {
  const count = (counts.get(version) ?? 0) + by;
  if (count === 0) counts.delete(version);
  else counts.set(version, count);
}

const versionsOf = new WeakMap<ProcessView, ReadonlyMap<string, number>>();

/** A view's versions by item. Cached per view, since views are immutable. */
function known(view: ProcessView): ReadonlyMap<string, number> {
  return getOrInsert(versionsOf, view, () => new Map(view.knows ?? []));
}

/** Whether the receiver already has every version that a message carries, or a newer one. */
export function isRedundant(carried: readonly Version[], receiver: ProcessView | undefined): boolean {
  if (carried.length === 0 || !receiver) return false;
  const has = known(receiver);
  return carried.every(([item, version]) => (has.get(item) ?? -Infinity) >= version);
}
