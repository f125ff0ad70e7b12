const LENGTH_MAX = 80;

/** A user's value as quoted in an error message: JSON on one line, cut to `LENGTH_MAX` characters. */
export function shown(value: unknown): string {
  const text =
    JSON.stringify(value, (_key, item: unknown) =>
      typeof item === 'bigint' || (typeof item === 'number' && !Number.isFinite(item)) ? String(item) : item,
    ) ?? 'undefined';
  return text.length <= LENGTH_MAX ? text : `${text.slice(0, LENGTH_MAX - 4)}…${text.startsWith('"') ? '"' : ''}`;
}
