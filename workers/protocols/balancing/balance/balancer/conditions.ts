/** Why a balancer cannot serve, for the protocol `balance` and for systems. */
import type { Condition, ConditionKind } from '../../../../core/model/condition.ts';
import type { WorldView } from '../../../../core/model/invariant.ts';
import type { NodeId } from '../../../../core/model/topology.ts';
import { isRunning } from '../../../shared/folds/quorum.ts';
import type { BalancerState } from '../state.ts';

const noneUp: ConditionKind = {
  name: 'no-server',
  text: { en: '0 of {all} {all:server|servers} {all:is|are} up', zh: '{all} 台服务器都不在运行' },
  label: { en: '0 of {all} servers up', zh: '0/{all} 台服务器在线' },
  settings: [],
};

const noneInRotation: ConditionKind = {
  name: 'no-server',
  text: { en: 'no server is in rotation', zh: '所有服务器都已被摘除' },
  label: { en: 'no server in rotation', zh: '没有可用的服务器' },
  settings: ['panicThreshold', 'maxFails', 'unhealthyAfter'],
};

const deadServer: ConditionKind = {
  name: 'dead-server',
  text: { en: 'still sends to <n>{servers}</n>, which cannot answer', zh: '仍在把请求发给无法应答的 <n>{servers}</n>' },
  label: { en: 'still sends to <n>{servers}</n>', zh: '仍发给 <n>{servers}</n>' },
  settings: ['healthInterval', 'unhealthyAfter', 'retries', 'timeout'],
};

/** The notes with which a balancer changes its rotation. */
export const rotationNotes = [
  'balance.down',
  'balance.up',
  'balance.eject',
  'balance.return',
  'balance.readmit',
  'balance.suspend',
  'balance.resume',
] as const;

/** @param reached the nodes that the balancer reaches */
export function findAtBalancer(
  worldView: WorldView,
  node: NodeId,
  { servers, open, out, spill }: BalancerState,
  reached: ReadonlySet<NodeId>,
): Condition[] {
  const nodes = [node];
  const unneeded = new Set(out.flatMap(({ node: id, why }) => (why === 'standby' || why === 'starting' ? id : [])));
  const wanted = servers.filter(({ server, isBackup }) => isBackup || !unneeded.has(server));
  if (wanted.length > 0 && !wanted.some(({ server }) => isRunning(worldView, server))) {
    return [{ kind: noneUp, nodes, args: { all: wanted.length } }];
  }
  const used = [...open, ...(spill?.open ?? [])].map((index) => servers[index]!.server);
  if (used.length === 0) return [{ kind: noneInRotation, nodes, args: {} }];
  const dead = used.filter((server) => !isRunning(worldView, server) || !reached.has(server));
  return dead.length > 0 ? [{ kind: deadServer, nodes, args: { servers: dead } }] : [];
}
