import type { NodeId } from '../../../core/model/topology.ts';

/**
 * The lines of a choice's `arithmetic`: the sum of each server with its result, the line that decides (without its
 * arrow to the server), and what the policy does afterwards.
 */
export function splitArithmetic(lines: readonly string[], servers: readonly NodeId[]) {
  const decides = lines.findLastIndex((line) => servers.some((server) => line.endsWith(` → ${server}`)));
  const steps = lines
    .slice(0, decides + 1)
    .map((line, at) => (at === decides ? line.slice(0, line.lastIndexOf(' → ')) : line));
  const serverOf = (line: string) => servers.find((server) => line.startsWith(`${server}: `));
  const sumIn = (line: string): string => line.slice((serverOf(line)?.length ?? -2) + 2);
  const sums = new Map(
    steps.flatMap((line) => (serverOf(line) === undefined ? [] : [[serverOf(line)!, sumIn(line)] as const])),
  );
  const results = new Map([...sums].map(([server, sum]) => [server, Number(sum.split(' ').at(-1)!.replace('−', '-'))]));
  const after = lines[decides + 1];
  return {
    sums,
    results,
    choice: steps.findLast((line) => serverOf(line) === undefined) ?? null,
    after: after === undefined ? null : sumIn(after),
  };
}
