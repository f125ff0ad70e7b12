import type { NodeKind } from '../../core/model/presentation/appearance.ts';

/** The kinds of nodes: a cluster's member, and a client, whose links do not affect the cluster's connectivity. */
export const server: NodeKind = { name: 'consensus.node.server', outline: 'disc' };
export const client: NodeKind = { name: 'consensus.node.client', outline: 'circle', end: true, offersWork: true };
