/** Joins class names: the given strings, and the names of the flags that are true. */
export function classes(...parts: readonly (string | { readonly [name: string]: boolean })[]): string {
  return parts
    .flatMap((part) =>
      typeof part === 'string' ? [part] : Object.entries(part).flatMap(([name, holds]) => (holds ? [name] : [])),
    )
    .filter((name) => name !== '')
    .join(' ');
}
