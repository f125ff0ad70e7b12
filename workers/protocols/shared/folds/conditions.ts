/** Conditions that several protocols have. */
import type { Condition, ConditionFinder, ConditionKind } from '../../../core/model/condition.ts';
import type { WorldView } from '../../../core/model/invariant.ts';
import type { InEachLanguage } from '../../../core/model/presentation/language.ts';
import type { NodeId } from '../../../core/model/topology.ts';
import { findMissingQuorum, isRunning } from './quorum.ts';

/** The nodes that run a protocol, whether they are up or not. */
export const nodesOf = (worldView: WorldView, protocol: string): NodeId[] =>
  worldView.nodes.filter((node) => worldView.config(node, protocol) !== undefined);

/**
 * @param voters what the protocol calls them: the English plural, and the Chinese with its measure word
 * @returns a function that gives the condition if none of the `askers` can gather a majority of `nodes`
 */
export function missingMajority(voters: InEachLanguage, settings: readonly string[]) {
  const kinds: Record<'down' | 'apart', ConditionKind> = {
    down: {
      name: 'no-majority',
      text: {
        en: `{count} of {all} ${voters.en} {count:is|are} up, and {needed} {needed:is|are} needed`,
        zh: `{all} ${voters.zh}中有 {count} 个在运行，至少需要 {needed} 个`,
      },
      label: { en: '{count} of {all} up, {needed} needed', zh: '{count}/{all} 在线，需 {needed} 个' },
      settings,
    },
    apart: {
      name: 'no-majority',
      text: {
        en: `at most {reached} of {all} ${voters.en} can be reached together, and {needed} are needed`,
        zh: `{all} ${voters.zh}中最多只有 {reached} 个互相连通，至少需要 {needed} 个`,
      },
      label: { en: '{reached} of {all} linked, {needed} needed', zh: '{reached}/{all} 连通，需 {needed} 个' },
      settings,
    },
  };
  return (worldView: WorldView, nodes: readonly NodeId[], askers = nodes, quorum?: number): Condition[] => {
    const missing = findMissingQuorum(worldView, nodes, askers, quorum);
    if (!missing) return [];
    const { why, count, all, needed } = missing;
    return [
      { kind: kinds[why], nodes, args: why === 'down' ? { count, all, needed } : { reached: count, all, needed } },
    ];
  };
}

export const serversWithoutMajority = missingMajority({ en: 'servers', zh: '台服务器' }, ['count']);

const noBroker: ConditionKind = {
  name: 'down',
  text: { en: 'no broker is up', zh: '没有正在运行的 broker' },
  label: { en: 'no broker is up', zh: '没有可用的 broker' },
  settings: ['brokers'],
};

export function findNoBroker(worldView: WorldView, brokers: readonly NodeId[]): Condition[] {
  const isDown = brokers.length > 0 && !brokers.some((node) => isRunning(worldView, node));
  return isDown ? [{ kind: noBroker, nodes: brokers, args: {} }] : [];
}

/** Stands at the consumers. */
export const busyConsumers: ConditionKind = {
  name: 'all-busy',
  text: {
    en: 'messages wait, and every consumer that could take them is busy',
    zh: '消息在排队，能处理它们的消费者都在忙',
  },
  label: { en: 'messages wait', zh: '消息在排队' },
  settings: ['count', 'workers'],
  mustLast: true,
};

/** @param votersAmong default: all that run the protocol */
export function majorityOfServers(
  protocol: string,
  votersAmong = (nodes: readonly NodeId[], _worldView: WorldView) => nodes,
): ConditionFinder {
  return {
    on: ['routes'],
    find: (worldView) => serversWithoutMajority(worldView, votersAmong(nodesOf(worldView, protocol), worldView)),
  };
}
