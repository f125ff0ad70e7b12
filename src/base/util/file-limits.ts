/** The size limits of `workers/io/scenarios`, so that the page can state them, and refuse larger files unread. */
export const limits = {
  bytes: 20_000_000,
  savedBytes: 400_000_000,
  captureBytes: 500_000_000,
  captureFileBytes: 750_000_000,
  packets: 1_000_000,
  spans: 500_000,
  nodes: 5_000,
  links: 20_000,
} as const;
