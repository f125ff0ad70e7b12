import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { patternsScenario } from './build.ts';
import { rings } from './networks.ts';

/** Every node passes on what is new to it; or only over the links of a tree. */
export const broadcast = patternsScenario({
  id: 'message-broadcast',
  text: {
    en: {
      title: 'Broadcast: by flooding, or along a tree',
      watch:
        'Node a broadcasts messages to all others. In A each node forwards a message to all its other neighbours, so some get it twice. B begins in the same way, but prunes each link that brought a duplicate: from the second message on, each of the seven other nodes gets exactly one copy.',
      try: 'Cut the link a–b in both runs. Flooding already has a second path. The tree has to graft a pruned link back in: watch for the Graft.',
    },
    zh: {
      title: '广播：泛洪还是沿树转发',
      watch:
        '节点 a 向所有节点广播消息。A 里每个节点都转发给其他所有邻居，所以有的会收到两次。B 开头也一样，但会剪掉带来重复消息的链路：从第二条起，其余七个节点各只收到一份。',
      try: '在两边都切断链路 a–b。泛洪本来就有第二条路；生成树得把剪掉的链路重新接上，留意那条 Graft 消息。',
    },
  },
  suggestion: { do: [{ kind: 'cut', link: 'a-b' }], expect: ['messageCopies < before', 'reliability > 0.98'] },
  ...rings({ bandwidth: 10_000_000 }),
  config: {
    pattern: 'broadcast',
    manner: 'asynchronous',
    senders: ['a'],
    rate: 20,
    bytes: 1250,
    handling: [MILLISECOND],
  },
  parameters: ['spread', 'manner', 'rate', 'bytes', 'handling', 'delivery', 'timeout', 'retries', 'hops'],
  horizon: 2 * SECOND,
  opening: { time: 56 * MILLISECOND, speed: 0.005, beside: { spread: 'tree' } },
});
