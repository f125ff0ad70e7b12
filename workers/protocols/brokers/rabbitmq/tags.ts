const OFFSET = 1_000_000_000_000;

/** Tags and sequence numbers as keys of a table, in their order. */
export const tagKey = (tag: number): string => String(OFFSET + tag);
export const tagOf = (key: string): number => Number(key) - OFFSET;
