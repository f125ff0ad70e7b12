import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { patternsScenario } from './build.ts';
import { rings } from './networks.ts';

/** Switches that copy on whatever they get, in a network with loops. */
export const storm = patternsScenario({
  id: 'message-storm',
  text: {
    en: {
      title: 'Broadcast storm: copies circle in a loop',
      watch:
        'Node a broadcasts 50 messages a second, and each node forwards every copy to all its other neighbours. Around a loop the copies come back and are copied again, until the links are full, and new messages wait or are lost. This happens to Ethernet switches in a ring without a spanning tree. In B the nodes keep a spanning tree, and all messages arrive.',
      try: 'Cut c–g and e–f in A: without a loop the storm dies out.',
    },
    zh: {
      title: '广播风暴：副本在环路里打转',
      watch:
        'a 每秒广播 50 条消息，每个节点都把收到的每份副本转发给其他所有邻居。副本沿环路绕回来，又被复制，直到链路塞满，新消息只能排队或被丢弃。以太网交换机接成环而没有生成树协议时，就会这样。B 里节点维护一棵生成树，所有消息都能送达。',
      try: '在 A 里切断 c–g 和 e–f：没有了环，风暴就会平息。',
    },
  },
  suggestion: {
    label: { en: 'Cut both loops', zh: '切断两个环' },
    in: 'A',
    at: 250 * MILLISECOND,
    do: [{ kind: 'partition', cuts: ['c-g', 'e-f'].map((link) => ({ link })) }],
    expect: ['messageCopies < 0.5 * before', 'state == healthy'],
  },
  ...rings({ bandwidth: 2_000_000, queue: 20_000 }),
  config: {
    pattern: 'broadcast',
    manner: 'asynchronous',
    senders: ['a'],
    messages: 50,
    rate: 50,
    spread: 'blind',
    hops: 255,
    bytes: 1250,
    handling: [MILLISECOND],
  },
  parameters: ['spread', 'hops', 'messages', 'rate', 'bytes', 'handling'],
  horizon: SECOND,
  opening: { time: 250 * MILLISECOND, speed: 0.01, beside: { spread: 'tree' } },
});
