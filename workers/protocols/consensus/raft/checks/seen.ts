/**
 * Helpers of Raft's checks: the events that matter to them, and their records by server and by log index. The checks
 * run in every run, so an unchanged state must cost next to nothing.
 */
import type { TapeEvent } from '../../../../core/model/event.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { Json } from '../../../../core/util/json.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { stateOf } from '../../../shared/folds/access.ts';
import { raft } from '../protocol.ts';
import type { State } from '../state.ts';

/** The events at which term, vote or log may have changed, or have become durable. */
export const DISK_CHANGES = ['start', 'persist', 'raft.synced'] as const;

/** A one-entry cache for `changedServer`, because all checks ask about the same event in turn. */
let lookedAt: TapeEvent | null = null;
let found: State | null = null;

/** The Raft state of the server at which this event took place; null if the event belongs to another protocol. */
export function changedServer(event: TapeEvent, worldView: WorldView): State | null {
  if (event === lookedAt) return found;
  lookedAt = event;
  found = event.process === 'raft' && event.node !== null ? (stateOf(raft, worldView, event.node) ?? null) : null;
  return found;
}

/** The Raft servers that are currently up, with their states. */
export function runningServers(worldView: WorldView): readonly { readonly node: NodeId; readonly state: State }[] {
  return worldView.nodes.flatMap((node) => {
    const state = stateOf(raft, worldView, node);
    return state ? [{ node, state }] : [];
  });
}

/**
 * Whether the event is a node's first boot rather than a restart. Checks must then forget what they know under this
 * node's name, because a removed node may have had the same name.
 */
export function isNew(event: TapeEvent): boolean {
  return event.input.kind === 'start' && event.input.reason === 'boot';
}

/** One value for each server, in the order in which the servers were first seen. */
export type ByServer<Value extends Json> = { readonly servers: readonly NodeId[]; readonly values: readonly Value[] };

export const nobody: ByServer<never> = { servers: [], values: [] };

export function ofServer<Value extends Json>({ servers, values }: ByServer<Value>, server: NodeId): Value | undefined {
  const at = servers.indexOf(server);
  return at < 0 ? undefined : values[at];
}

/**
 * Sets a server's value.
 * @returns `known` itself if the value is unchanged
 */
export function withServer<Value extends Json>(known: ByServer<Value>, server: NodeId, value: Value): ByServer<Value> {
  const at = known.servers.indexOf(server);
  if (at < 0) return { servers: known.servers.concat(server), values: known.values.concat([value]) };
  if (known.values[at] === value) return known;
  const values = known.values.slice();
  values[at] = value;
  return { servers: known.servers, values };
}
