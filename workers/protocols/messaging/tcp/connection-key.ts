import type { NodeId } from '../../../core/model/topology.ts';
import type { Timer } from './state.ts';

/** A string that is joined anew must be hashed anew, so the names of recent connections are kept. */
const KEPT_MAX = 4096;
const keys = new Map<number, { readonly peer: NodeId; readonly key: string }>();
const timers = new Map<string, Readonly<Record<Timer, string>>>();

function keep<Key, Value>(kept: Map<Key, Value>, key: Key, value: Value): Value {
  if (kept.size === KEPT_MAX) kept.clear();
  kept.set(key, value);
  return value;
}

/** The name of a connection at one of its ends. */
export function connectionKey(peer: NodeId, port: number, peerPort: number): string {
  const ports = (port << 16) | peerPort;
  const known = keys.get(ports);
  return (known?.peer === peer ? known : keep(keys, ports, { peer, key: `${port} ${peer}:${peerPort}` })).key;
}

/** The names of a connection's timers in its process. */
export function timersOf(key: string): Readonly<Record<Timer, string>> {
  return (
    timers.get(key) ??
    keep(timers, key, { patience: `patience:${key}`, acknowledge: `acknowledge:${key}`, wait: `wait:${key}` })
  );
}

/** The port on which every node listens. */
export const LISTENING_PORT = 80;
