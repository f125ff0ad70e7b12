/** The clusters of one protocol have the same charts, so only their names tell them apart. */
export const withCluster = (cluster: unknown, label: string): string =>
  typeof cluster === 'string' ? `${cluster}: ${label}` : label;
