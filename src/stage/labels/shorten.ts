/**
 * The longest form of a text that fits, or nothing: without its path, its brackets or its last clauses, or as initials
 * with their numbers. A text that is cut within a word would look like a fault of the page.
 */
export function shortenToFit(text: string, fits: (form: string) => boolean): string {
  if (fits(text)) return text;
  const bare = text.replace(/^\S*\/|\s*[(（].*[)）]/g, '');
  const clauses = [...bare.matchAll(/, |，| \w+=/g)].map(({ index }) => bare.slice(0, index)).reverse();
  return [bare, ...clauses, bare.replace(/(?<=[a-zA-Z])[a-z]+/g, '')].find(fits) ?? '';
}
