/** Class names: those given, and those of the flags that hold. */
export function classes(...parts: readonly (string | { readonly [name: string]: boolean })[]): string {
  return parts
    .flatMap((part) =>
      typeof part === 'string' ? [part] : Object.entries(part).flatMap(([name, holds]) => (holds ? [name] : [])),
    )
    .filter((name) => name !== '')
    .join(' ');
}
