/** Search by words: all must occur, and earlier matches at the start of a word rank first. */

/** @param wordsOf texts of an item, the one by which it is known first */
export function matching<Item>(
  sought: string,
  items: readonly Item[],
  wordsOf: (item: Item) => readonly string[],
): readonly Item[] {
  const words = folded(sought)
    .split(/\s+/)
    .filter((word) => word !== '');
  const found = items.flatMap((item) => {
    const texts = wordsOf(item).map(folded);
    const places = words.map((word) => placeOf(word, texts));
    return places.includes(Infinity) ? [] : [{ item, place: places.reduce((sum, place) => sum + place, 0) }];
  });
  return found.toSorted((a, b) => a.place - b.place).map(({ item }) => item);
}

/** Strips diacritics, so that `zurich` finds `Zürich`. */
function folded(text: string): string {
  return text.normalize('NFD').replaceAll(/\p{M}/gu, '').toLowerCase();
}

function placeOf(word: string, texts: readonly string[]): number {
  const places = texts.map((text, at) => {
    const found = text.indexOf(word);
    if (found < 0) return Infinity;
    const begins = found === 0 || text.startsWith(word) || /[^\p{L}\p{N}]/u.test(text[found - 1] ?? ' ');
    return at * 10 + (found === 0 ? 0 : begins ? 1 : 3);
  });
  return Math.min(...places);
}
