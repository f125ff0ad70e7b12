/** Lines of one subject. One that is `isWhole` is never shortened. */
export type Section = { readonly lines: readonly string[]; readonly isWhole?: true };

/** Shortens the longest sections until all fit into `maximum` lines. Each keeps a line, and says what it leaves out. */
export function fitLines(sections: readonly Section[], maximum: number): string[] {
  const kept = sections.map(({ lines }) => lines.length);
  const lengthOf = (at: number): number => (sections[at]!.isWhole ? 0 : kept[at]!);
  for (let total = kept.reduce((sum, count) => sum + count, 0); total > maximum; total--) {
    const longest = kept.reduce((best, _count, at) => (lengthOf(at) >= lengthOf(best) ? at : best), 0);
    if (lengthOf(longest) <= 2) break;
    kept[longest]!--;
  }
  return sections.flatMap(({ lines }, at) =>
    kept[at] === lines.length
      ? lines
      : [...lines.slice(0, kept[at]! - 1), `… and ${lines.length - kept[at]! + 1} more with --verbose`],
  );
}
