/** The servers in an order in which the members of each set stand together: their own order, if that will do. */
export function arrangeServers(
  servers: readonly string[],
  first: readonly string[],
  second: readonly string[],
): readonly string[] {
  const standsTogether = (members: readonly string[]): boolean => {
    const places = members.map((node) => servers.indexOf(node));
    return Math.max(...places) - Math.min(...places) < members.length;
  };
  if (standsTogether(first) && standsTogether(second)) return servers;
  const rankOf = (node: string): number =>
    first.includes(node) ? Number(second.includes(node)) : second.includes(node) ? 2 : 3;
  return servers.toSorted((a, b) => rankOf(a) - rankOf(b));
}
