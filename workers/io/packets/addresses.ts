/** The addresses of the nodes of a run: the first one in its list is 10.0.0.1. */
import { ipOf } from '../../core/model/address.ts';
import type { NodeId } from '../../core/model/topology.ts';

export class Addresses {
  readonly #numbers = new Map<NodeId, number>();

  constructor(nodes: readonly NodeId[]) {
    for (const node of nodes) this.add(node);
  }

  /** Adds a node that joins later; a returning node keeps its number. */
  add(node: NodeId): void {
    if (!this.#numbers.has(node)) this.#numbers.set(node, this.#numbers.size + 1);
  }

  get all(): readonly NodeId[] {
    return [...this.#numbers.keys()];
  }

  numberOf(node: NodeId): number {
    return this.#numbers.get(node) ?? 0;
  }

  ipOf(node: NodeId): string {
    return ipOf(this.numberOf(node));
  }

  /** One address for all of a node's interfaces. Its second digit marks it as locally administered. */
  macOf(node: NodeId): string {
    return `02:00${this.numberOf(node).toString(16).padStart(8, '0').replace(/(..)/g, ':$1')}`;
  }
}

/** The Ethernet address of a group (RFC 1112, section 6.4). */
export function groupMac(ip: string): string {
  const [, second = 0, third = 0, fourth = 0] = ip.split('.').map(Number);
  return ['01', '00', '5e', ...[second & 0x7f, third, fourth].map((part) => part.toString(16).padStart(2, '0'))].join(
    ':',
  );
}
