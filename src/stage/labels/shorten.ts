/** A text without what stands in brackets after it. */
export const bareText = (text: string): string => text.replace(/(?<=\S)\s*[(（].*[)）]/g, '');

/**
 * The longest form of a text that fits, or nothing: bare, without its last clauses, or as initials
 * with their numbers. A text that is cut within a word would look like a fault of the page.
 */
export function shortenToFit(text: string, fits: (form: string) => boolean): string {
  if (fits(text)) return text;
  const bare = bareText(text);
  const clauses = [...bare.matchAll(/, |，| \w+=/g)].map(({ index }) => bare.slice(0, index)).reverse();
  return [bare, ...clauses, bare.replace(/(?<=[a-zA-Z])[a-z]+/g, '')].find(fits) ?? '';
}
