// Networks of the Internet Topology Zoo, with the costs and golden tables of other programs.
import { createHash } from 'node:crypto';
import { golden, zooFile } from '../../dev/testing/zoo.ts';
import type { Edge, Oracle } from './oracle.ts';

export function goldenOf(name: string): (typeof golden)[string] {
  const found = golden[name];
  if (!found) throw new Error(`no golden table for ${name}`);
  return found;
}

/** The weight of a link in those tables: 1 + u32be(sha256(a + "|" + b)[0..4]) % 64, ids sorted as strings. */
function weightOf(source: string, target: string): number {
  const [a, b] = source < target ? [source, target] : [target, source];
  return 1 + (createHash('sha256').update(`${a}|${b}`).digest().readUInt32BE(0) % 64);
}

/** The network's file with that weight as the edge attribute `oracle`. */
export function weightedGraphml(name: string): string {
  return zooFile(name)
    .toString()
    .replace('<graph ', '<key attr.name="oracle" attr.type="int" for="edge" id="oracle" /><graph ')
    .replace(
      /<edge source="([^"]*)" target="([^"]*)">/g,
      (edge, source: string, target: string) => `${edge}<data key="oracle">${weightOf(source, target)}</data>`,
    );
}

/** The network of a file's own text, without the links between the two nodes that are cut. */
export function networkOf(
  graphml: string,
  cut?: readonly [string, string],
): { readonly ids: readonly string[]; readonly edges: readonly Edge[] } {
  const ids = [...graphml.matchAll(/<node id="([^"]*)"/g)].map((match) => match[1] ?? '');
  const indices = new Map(ids.map((id, index) => [id, index]));
  const edges = [...graphml.matchAll(/<edge source="([^"]*)" target="([^"]*)"/g)].flatMap(
    ([, source = '', target = '']): Edge[] => {
      const isCut = cut?.includes(source) === true && cut.includes(target);
      return isCut
        ? []
        : [{ ends: [indices.get(source) ?? -1, indices.get(target) ?? -1], cost: weightOf(source, target) }];
    },
  );
  return { ids, edges };
}

/** A table of costs: sources and targets by (length of id, id), each source itself included. */
export function tableDigest({ ids, distances }: Oracle): string {
  const order = ids
    .map((id, index) => ({ id, index }))
    .sort((a, b) => a.id.length - b.id.length || (a.id < b.id ? -1 : 1));
  const rows = order.map((source) => {
    const costs = distances[source.index]!;
    return `${source.id}:${order.flatMap(({ id, index }) => (costs[index]! < Infinity ? [`${id}=${costs[index]}`] : [])).join(',')}`;
  });
  return createHash('sha256').update(rows.join('\n')).digest('hex');
}
