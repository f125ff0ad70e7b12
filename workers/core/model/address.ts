/** The IPv4 address of a node, by its place in the list of nodes, counted from 1: the first one is 10.0.0.1. */
export function ipOf(number: number): string {
  return `10.${number >> 16}.${(number >> 8) & 0xff}.${number & 0xff}`;
}
