/**
 * Names that people give (of nodes, links, topics, queues, keys) can be any text. These functions keep them from
 * meaning anything.
 */

/** What an object holds under a name. Plain indexing would find `constructor` and `__proto__` in every object. */
export function lookUp<Value>(record: { readonly [name: string]: Value }, name: string): Value | undefined {
  return Object.hasOwn(record, name) ? record[name] : undefined;
}

/** A name as it stands in `joinNames`: for keys that are made at every message. */
export function escapedName(name: string, separator = ' '): string {
  if (!name.includes(separator) && !name.includes('\\')) return name;
  return name.replaceAll('\\', '\\\\').replaceAll(separator, `\\${separator}`);
}

/**
 * Several names as one text, which no other names give: a key of a table, or a setting such as `A B New\ York`.
 * A backslash stands before a separator or a backslash within a name.
 * @param separator one character
 */
export function joinNames(names: readonly string[], separator = ' '): string {
  let text = escapedName(names[0] ?? '', separator);
  for (let at = 1; at < names.length; at++) text += separator + escapedName(names[at]!, separator);
  return text;
}

/** The names that `joinNames` has joined. A backslash before any other character is a part of its name. */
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
