/** The span and trace ids that tie the notes of one request together. */
import type { NodeId } from '../../../core/model/topology.ts';

/** The span id of a node's `id`-th request, call or job. A callee can derive its caller's span id this way too. */
export function spanOf(node: NodeId, id: number): string {
  return `${node}/${id}`;
}

/** A consumer knows only the message, not the request that caused it. */
export function messageTrace(origin: NodeId, number: number): string {
  return `${origin}#${number}`;
}
