import type { Track } from '../../../../workers/core/model/presentation/chart.ts';

/** The clusters of one protocol have the same tracks, so only their names tell them apart. */
export const withCluster = ({ cluster }: Track, label: string): string => (cluster ? `${cluster}: ${label}` : label);
