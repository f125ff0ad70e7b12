import type { NodeKind } from '../../core/model/presentation/appearance.ts';

/** A member of the cluster, and whoever asks it: what they say and hear is not what holds the cluster together. */
export const server: NodeKind = { name: 'consensus.node.server', outline: 'disc' };
export const client: NodeKind = { name: 'consensus.node.client', outline: 'circle', end: true };
