/** The echo algorithm (Chang, "Echo Algorithms", 1982): a wave goes out, and comes back along a spanning tree. */
import { defineProtocol } from '../own/interface.ts';

type State = { readonly parent: string | null; readonly heard: number; readonly size: number; readonly done: boolean };
type Message = { readonly kind: 'Explore' | 'Echo'; readonly size: number };

export default defineProtocol<State, Message>({
  name: 'echo',
  start(self) {
    const isRoot = self.id === self.peers[0];
    if (isRoot) for (const { neighbour, link } of self.links) self.send(neighbour, { kind: 'Explore', size: 0 }, link);
    return { parent: isRoot ? self.id : null, heard: 0, size: 1, done: false };
  },
  receive(self, state, from, message) {
    const parent = state.parent ?? from;
    if (state.parent === null) {
      for (const { neighbour, link } of self.links) {
        if (neighbour !== from) self.send(neighbour, { kind: 'Explore', size: 0 }, link);
      }
    }
    const [heard, size] = [state.heard + 1, state.size + (state.done ? 0 : message.size)];
    // Exactly one message comes over each link: an explorer or an echo.
    const done = heard >= (self.bug('impatient') ? 1 : self.links.length);
    if (done && !state.done) {
      if (parent === self.id) self.note('counted', { size });
      else self.send(parent, { kind: 'Echo', size });
    }
    return { parent, heard, size, done };
  },
  table: ({ heard, size }) => ({ heard, subtree: size }),
  arrows: ({ parent }) => ({ parent }),
  role: ({ parent, done }) => (done ? 'done' : parent === null ? null : 'active'),
  invariants: {
    'the root finishes last': (states) =>
      Object.entries(states).every(
        ([id, { parent, done }]) => parent !== id || !done || Object.values(states).every((other) => other.done),
      ),
  },
  metrics: {
    rootCount: (states) => Object.entries(states).find(([id, { parent }]) => parent === id)?.[1].size ?? null,
  },
  bugs: {
    impatient: { en: 'A node echoes only when it has heard from all neighbours', zh: '节点要等所有邻居都有回音才返回' },
  },
  texts: {
    rootCount: { en: 'Nodes counted', zh: '数到的节点' },
    heard: { en: 'heard', zh: '已收到' },
    subtree: { en: 'subtree', zh: '子树' },
    parent: { en: 'parent', zh: '父节点' },
    counted: {
      en: '{node} ends the wave, and has counted {size} nodes.',
      zh: '{node} 结束这一轮，一共数到 {size} 个节点。',
    },
    'the root finishes last': { en: 'The root finishes last', zh: '根节点最后结束' },
    'the root finishes last.violated': {
      en: 'The root finished before another node',
      zh: '根节点比别的节点先结束了',
    },
  },
  scenario: {
    title: { en: 'Echo algorithm: a wave counts the nodes', zh: '回声算法：用一次波动数清节点' },
    watch: {
      en: 'Explorers spread from n1, and each node takes the first sender as its parent. When a node has heard from all neighbours, it echoes the size of its subtree.',
      zh: '探测消息从 n1 向外扩散，每个节点把第一个发送者当作父节点。收齐所有邻居的消息后，它把自己子树的大小回报给父节点。',
    },
    try: {
      en: 'What does n1 count if nodes echo before they have heard from all neighbours?',
      zh: '如果节点不等所有邻居回应就返回，n1 会数出几个节点？',
    },
    suggestion: {
      label: { en: 'Echo at once', zh: '立即回声' },
      bugs: ['impatient'],
      answer: {
        en: 'Only {counted} of {before.counted} nodes: the echoes come back before the wave has reached the others.',
        zh: '{before.counted} 个节点只数到 {counted} 个：波还没传到其余节点，回声就已经返回了。',
      },
      figures: [{ name: 'counted', metric: 'rootCount', label: { en: 'Nodes counted', zh: '数到的节点' } }],
      expect: ['counted < before', { kind: 'check', invariant: 'the root finishes last', violated: true }],
    },
    nodes: 9,
    links: { shape: 'grid', latency: '20ms', jitter: '30ms' },
    opening: { time: '1ms' },
  },
});
