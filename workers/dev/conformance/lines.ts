/** Compares what programs saw, written as lines that begin with the number of a step. */

/**
 * The first difference, if any.
 * @param streamOf lines of one stream must keep their order; those of different streams need not
 */
export function firstDifference(
  real: readonly string[],
  simulated: readonly string[],
  streamOf: (line: string) => string,
): readonly string[] {
  const [expected, actual] = [real, simulated].map((lines) =>
    lines.toSorted((a, b) => parseInt(a) - parseInt(b) || streamOf(a).localeCompare(streamOf(b))),
  ) as [string[], string[]];
  const at = [...expected, undefined].findIndex((line, index) => line !== actual[index]);
  return at < 0 ? [] : [`"${actual[at] ?? 'nothing more'}", really "${expected[at] ?? 'nothing more'}"`];
}
