/**
 * What is read at most, as `workers/io/scenarios` has it: said beforehand, and larger files refused before they are
 * read.
 */
export const limits = {
  bytes: 20_000_000,
  savedBytes: 400_000_000,
  captureBytes: 500_000_000,
  captureFileBytes: 750_000_000,
  packets: 1_000_000,
  nodes: 5_000,
  links: 20_000,
} as const;
