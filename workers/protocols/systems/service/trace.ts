/** The names that tie the notes of one request together. */
import type { NodeId } from '../../../core/model/topology.ts';

/** The `id`-th request, call or job of a node. A callee can make the name of its caller's span too. */
export function spanOf(node: NodeId, id: number): string {
  return `${node}/${id}`;
}

/** A consumer knows only the message, not the request that caused it. */
export function messageTrace(origin: NodeId, number: number): string {
  return `${origin}#${number}`;
}
