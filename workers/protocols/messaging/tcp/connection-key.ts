import type { NodeId } from '../../../core/model/topology.ts';

/** The name of a connection at one of its ends. */
export function connectionKey(peer: NodeId, port: number, peerPort: number): string {
  return `${port} ${peer}:${peerPort}`;
}

/** The port on which every node listens. */
export const LISTENING_PORT = 80;
