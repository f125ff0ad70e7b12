/** Right-to-left letters, and bidirectional control characters. */
const turning =
  /[\u0590-\u08ff\u200f\u202a-\u202e\u2066-\u2069\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/**
 * Wraps a name in bidi isolates (Unicode UAX 9), so that its direction does not affect the surrounding text. Most names
 * are returned unchanged.
 */
export function isolated(name: string): string {
  // Text that is already isolated is not wrapped again.
  if (!turning.test(name) || !turning.test(name.replace(/\u2068[^\u2066-\u2069]*\u2069/g, ''))) return name;
  return `\u2068${name.replace(/[\u2066-\u2069]/g, '')}\u2069`;
}
