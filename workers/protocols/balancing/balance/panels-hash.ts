/**
 * The panel of a hash ring or lookup table: where keys lie now, and where they lay before the set of servers last
 * changed.
 */
import type { Json } from '../../../core/util/json.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import type { Panel, PlacedKey } from '../../../core/model/presentation/panel.ts';
import type { TextRef } from '../../../core/model/presentation/process-view.ts';
import type { Members } from '../policies/members.ts';
import type { Candidate, PolicyId, PolicySettings } from '../policies/policy.ts';
import { policyOf } from '../policies/policies.ts';
import { ringPosition, RING_SIZE } from '../policies/ring-hash.ts';
import { remainderOf, xxhash64 } from '../policies/xxhash64.ts';
import { isHashing } from './balancer/key-assignment.ts';
import type { BalancerState, KeyAssignment } from './state.ts';

/** The part of a hashing policy's state that the panel draws. */
type Memory = {
  readonly virtualNodes?: number;
  readonly places?: readonly number[];
  readonly owners?: readonly number[];
  readonly table?: readonly number[];
};

/** The cast is needed because a balancer stores every policy's state as plain JSON. */
function drawnMemory(memory: Json): Memory {
  return (memory ?? {}) as Memory;
}

/** A policy's ring or table for a set of servers, and the server of each key. */
type Layout = { readonly memory: Memory; readonly owners: readonly number[] };

/**
 * Drawing limits. A hash ring with more than `POINTS_MAX` points is drawn without its points; a lookup table is scaled
 * down to at most `CELLS_MAX` cells.
 */
const POINTS_MAX = 1024;
const CELLS_MAX = 512;

const made = new WeakMap<KeyAssignment, { readonly memory: Json; readonly panel: Panel }>();

/**
 * The inspector's panel of the hash ring or lookup table; none if the policy does not hash. Cached, so that an
 * unchanged panel stays the same object.
 */
export function hashPanels({
  policy,
  memory,
  placing,
}: Pick<BalancerState, 'policy' | 'memory' | 'placing'>): readonly Panel[] {
  if (!isHashing(policy) || placing.now.indices.length === 0 || hasMadeNothing(memory)) return [];
  const before = made.get(placing);
  if (before?.memory === memory) return [before.panel];
  const panel = hashPanel(policy, memory, placing);
  made.set(placing, { memory, panel });
  return [panel];
}

/** Whether the hash ring or table is still empty: a newly selected policy builds it at the next request. */
function hasMadeNothing(memory: Json): boolean {
  const { table, places } = drawnMemory(memory);
  return table?.length === 0 || places?.length === 0;
}

function hashPanel(policy: PolicyId, memory: Json, placing: KeyAssignment): Panel {
  const { servers, keys: names, now, before } = placing;
  const { table = [], virtualNodes = 0 } = drawnMemory(memory);
  const settings = { choices: 1, tableSize: table.length, virtualNodes, loadBound: 0, decay: 0 };
  const layout = (by: PolicyId, members: Members, from?: Json): Layout =>
    layoutOf(by, members, placing, settings, from);
  // Each call of `layout` starts from an existing ring or table, so that only servers that joined or left need hashing.
  const current = layout(policy, now, memory);
  const last = before && layout(policy, before, current.memory);
  const { table: entries = [] } = current.memory;
  const size = policy === 'ring-hash' ? RING_SIZE : entries.length;
  const keys = names.map((key, at): PlacedKey => {
    const owner = servers[current.owners[at]!]!;
    return { key, at: placeOfKey(policy, key, size), node: owner, ...(last && { was: servers[last.owners[at]!]! }) };
  });
  const modulo = before && movedBetween(layout('source-hash', before).owners, layout('source-hash', now).owners);
  const aside = asideOf(policy, keys, modulo);
  if (policy === 'ring-hash') {
    return {
      kind: 'hash-ring',
      id: 'hash',
      title: { key: 'balance.panel.ring' },
      aside,
      points: pointsOf(current.memory, servers),
      keys,
    };
  }
  return {
    kind: 'hash-table',
    id: 'hash',
    title: { key: 'balance.panel.table' },
    aside,
    size,
    owners: cellsOf(entries, servers),
    ownersBefore: last && cellsOf(last.memory.table ?? [], servers),
    keys,
  };
}

/**
 * Finds each key's server by calling the policy itself, with all servers idle.
 * @param from the policy's initial state
 */
function layoutOf(
  by: PolicyId,
  { indices, weights }: Members,
  { servers, keys }: KeyAssignment,
  settings: PolicySettings,
  from: Json = policyOf(by).initial(servers.length),
): Layout {
  const policy = policyOf(by);
  const candidates = indices.map((index, at): Candidate => ({
    index,
    server: servers[index]!,
    weight: weights[at]!,
    active: 0,
    picked: 0,
    queue: 0,
    latency: 0,
    latencyAt: 0,
  }));
  let memory = from;
  const owners = keys.map((key) => {
    const choice = policy.pick(
      memory,
      candidates,
      { client: '', request: 0, attempt: 1, key, now: 0 },
      () => 0,
      settings,
    );
    memory = choice.state;
    return choice.server;
  });
  return { memory: drawnMemory(memory), owners };
}

function placeOfKey(policy: PolicyId, key: string, size: number): number {
  return (policy === 'ring-hash' ? ringPosition(key) : remainderOf(xxhash64(key), size)) / size;
}

/** The hash ring's points for drawing; empty if there are too many to tell apart. */
function pointsOf(
  { places = [], owners = [] }: Memory,
  servers: readonly NodeId[],
): readonly { readonly at: number; readonly node: NodeId }[] {
  if (places.length > POINTS_MAX) return [];
  return places.map((place, at) => ({ at: place / RING_SIZE, node: servers[owners[at]!]! }));
}

/**
 * Scales a lookup table down to at most `CELLS_MAX` cells for drawing. Each cell covers several entries, and shows the
 * server that owns the most of them.
 */
function cellsOf(table: readonly number[], servers: readonly NodeId[]): readonly NodeId[] {
  const entries = Math.ceil(table.length / CELLS_MAX);
  if (entries <= 1) return table.map((owner) => servers[owner]!);
  return Array.from({ length: Math.ceil(table.length / entries) }, (_item, cell) => {
    const part = table.slice(cell * entries, (cell + 1) * entries);
    const counts = new Map<number, number>();
    for (const owner of part) counts.set(owner, (counts.get(owner) ?? 0) + 1);
    return servers[part.reduce((most, owner) => (counts.get(owner)! > counts.get(most)! ? owner : most))]!;
  });
}

function movedBetween(before: readonly number[], now: readonly number[]): number {
  return now.filter((owner, at) => owner !== before[at]).length;
}

/** The hash panel's caption: how many keys have moved, and how many would have moved under hash modulo n. */
function asideOf(policy: PolicyId, keys: readonly PlacedKey[], modulo: number | null): TextRef {
  if (modulo === null) return { key: 'balance.keys', args: { keys: keys.length } };
  const moved = keys.filter(({ node, was }) => was !== node).length;
  return policy === 'source-hash'
    ? { key: 'balance.keys.moved', args: { keys: keys.length, moved } }
    : { key: 'balance.keys.moved.modulo', args: { keys: keys.length, moved, modulo } };
}
