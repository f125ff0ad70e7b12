/** Letters that are written from right to left, and marks that turn a line round. */
const turning =
  /[\u0590-\u08ff\u200f\u202a-\u202e\u2066-\u2069\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/**
 * A name as it may stand in a sentence: whatever direction it has, the words around it keep theirs (Unicode, UAX 9,
 * isolates). Nearly all names come back as they are.
 */
export function isolated(name: string): string {
  // What has been isolated before stays as it is.
  if (!turning.test(name) || !turning.test(name.replace(/\u2068[^\u2066-\u2069]*\u2069/g, ''))) return name;
  return `\u2068${name.replace(/[\u2066-\u2069]/g, '')}\u2069`;
}
