import type { NodeId } from '../../../../core/model/topology.ts';
import { compareInstances, lsaHeader } from '../lsa.ts';
import type { Copy, Neighbour } from '../state.ts';

/**
 * Removes received LSAs from the list of those that we still have to request from a neighbour (RFC 2328, 13.3 (1)(b)).
 * @returns the updated neighbour, and the LSAs among `copies` that the neighbour may lack
 */
export function withoutAnswered(
  neighbour: Neighbour,
  copies: readonly Copy[],
): { readonly neighbour: Neighbour; readonly unknown: readonly Copy[] } {
  const { exchange } = neighbour;
  if (!exchange || exchange.requests.length === 0) return { neighbour, unknown: copies };
  const wanted = new Map(exchange.requests.map((header) => [header.origin, header]));
  const answered = new Set<NodeId>();
  const unknown: Copy[] = [];
  for (const copy of copies) {
    const header = wanted.get(copy.lsa.origin);
    const order = header ? compareInstances(lsaHeader(copy), header) : 1;
    if (header && order >= 0) answered.add(header.origin);
    if (order > 0) unknown.push(copy);
  }
  if (answered.size === 0) return { neighbour, unknown };
  const isOpen = ({ origin }: { readonly origin: NodeId }): boolean => !answered.has(origin);
  const asked = exchange.requests.slice(0, exchange.asked).filter(isOpen).length;
  return {
    neighbour: { ...neighbour, exchange: { ...exchange, requests: exchange.requests.filter(isOpen), asked } },
    unknown,
  };
}

export function isRequested({ exchange }: Neighbour, origin: NodeId): boolean {
  return exchange !== null && exchange.requests.some((header) => header.origin === origin);
}
