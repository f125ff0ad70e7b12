import type { JsonObject } from '../../../core/util/json.ts';
import type { Placement, Placed } from '../../../core/model/placement.ts';
import { SECOND } from '../../../core/model/time.ts';
import type { NodeId, Topology } from '../../../core/model/topology.ts';
import { routingIfNeeded } from '../../shared/scenarios/reachability.ts';

const settings = ['manner', 'rate', 'bytes', 'handling', 'delivery'];

function sending(
  network: Topology,
  senders: readonly NodeId[],
  config: JsonObject,
  more: readonly string[] = [],
): Placed {
  return {
    processes: [
      ...routingIfNeeded(network),
      {
        protocol: 'patterns',
        nodes: 'all',
        config: { manner: 'asynchronous', senders, rate: 20, ...config },
      },
    ],
    parameters: [...more, ...settings].map((setting) => ({ sets: [{ protocol: 'patterns', config: setting }] })),
    horizon: 5 * SECOND,
    speed: 0.01,
  };
}

/** One node sends to all others: to its subscribers, or by broadcast from neighbour to neighbour. */
export const patternsPlacements: readonly Placement[] = [
  {
    name: 'publish-subscribe',
    title: { en: 'Publish and subscribe', zh: '发布与订阅' },
    roles: { en: '{first} publishes, {others} listen', zh: '{first} 发布，{others} 个节点订阅' },
    watch: {
      en: '{first} sends a copy of each message to every subscriber.',
      zh: '{first} 把每条消息的副本发给每个订阅者。',
    },
    least: 2,
    nodeRoles: [
      { name: 'publisher', title: { en: 'Publisher', zh: '发布者' } },
      { name: 'subscriber', title: { en: 'Subscriber', zh: '订阅者' } },
    ],
    place: (network, _first, having) =>
      sending(network, having('publisher'), { pattern: 'publish-subscribe', receivers: having('subscriber') }),
  },
  {
    name: 'broadcast',
    title: { en: 'Broadcast', zh: '广播' },
    roles: { en: '{first} tells {others} others', zh: '{first} 通知其他 {others} 个节点' },
    watch: {
      en: '{first} sends to its neighbours, and each node forwards the messages that it has not seen before.',
      zh: '{first} 把消息发给邻居，每个节点只转发第一次收到的消息。',
    },
    least: 2,
    nodeRoles: [
      { name: 'sender', title: { en: 'Sender', zh: '发送方' } },
      { name: 'receiver', title: { en: 'Receiver', zh: '接收方' } },
    ],
    place: (network, _first, having) => sending(network, having('sender'), { pattern: 'broadcast' }, ['spread']),
  },
];
