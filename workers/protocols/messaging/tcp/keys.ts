import type { NodeId } from '../../../core/model/topology.ts';

/** The name of a connection at one of its ends. */
export function keyOf(peer: NodeId, port: number, peerPort: number): string {
  return `${port} ${peer}:${peerPort}`;
}

/** Where everybody listens. */
export const LISTENING = 80;
