/**
 * Names of nodes, links, topics, queues and keys come from users, and can be any text. These functions keep special
 * names and separators from being misread.
 */

/** An object's own property. Plain indexing would find `constructor` and `__proto__` in every object. */
export function lookUp<Value>(record: { readonly [name: string]: Value }, name: string): Value | undefined {
  return Object.hasOwn(record, name) ? record[name] : undefined;
}

/** Escapes one name as `joinNames` does, for hot paths that build their keys by hand. */
export function escapedName(name: string, separator = ' '): string {
  if (!name.includes(separator) && !name.includes('\\')) return name;
  return name.replaceAll('\\', '\\\\').replaceAll(separator, `\\${separator}`);
}

/**
 * Joins names unambiguously, for a table key or a setting such as `A B New\ York`. A separator or backslash within a
 * name is escaped with a backslash.
 * @param separator one character
 */
export function joinNames(names: readonly string[], separator = ' '): string {
  let text = escapedName(names[0] ?? '', separator);
  for (let at = 1; at < names.length; at++) text += separator + escapedName(names[at]!, separator);
  return text;
}

/** The reverse of `joinNames`. A backslash before any other character is part of the name. */
export function splitNames(text: string, separator = ' '): string[] {
  if (!text.includes('\\')) return text.split(separator);
  const names = [''];
  for (let at = 0; at < text.length; at++) {
    const isEscape = text[at] === '\\' && (text[at + 1] === separator || text[at + 1] === '\\');
    if (text[at] === separator) names.push('');
    else names[names.length - 1] += text[isEscape ? ++at : at]!;
  }
  return names;
}

const padded = (name: string): string => name.replace(/\d+/g, (digits) => digits.padStart(20, '0'));

/** Orders names by their characters, but numbers within them by value: R2 comes before R10. */
export function compareNames(a: string, b: string): number {
  const [first, second] = padded(a) === padded(b) ? [a, b] : [padded(a), padded(b)];
  return first < second ? -1 : first > second ? 1 : 0;
}

/** The instances that a part has in one region: `api/eu`. */
export const nameInRegion = (part: string, region: string | null): string =>
  region === null ? part : `${part}/${region}`;
