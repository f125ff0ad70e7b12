/**
 * The IPv4 address of a node.
 * @param number the node's position in the topology, from 1: the first node is 10.0.0.1
 */
export function ipOf(number: number): string {
  return `10.${number >> 16}.${(number >> 8) & 0xff}.${number & 0xff}`;
}
