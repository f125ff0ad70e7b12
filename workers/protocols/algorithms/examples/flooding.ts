/** Flooding (Lynch, Distributed Algorithms, section 15.3): a node passes a message on when it first gets it. */
import { defineProtocol } from '../own/interface.ts';

type State = { readonly from: string | null; readonly forwarded: number };

export default defineProtocol<State, 'Flood'>({
  name: 'flooding',
  start(self) {
    const isSource = self.id === self.peers[0];
    if (isSource) for (const { neighbour, link } of self.links) self.send(neighbour, 'Flood', link);
    return { from: isSource ? self.id : null, forwarded: isSource ? 1 : 0 };
  },
  receive(self, state, from, message) {
    // With the bug a node forwards a second time; more often would bury the network.
    if (state.forwarded > (self.bug('forgets') ? 1 : 0)) {
      self.note('duplicate', { from });
      return state;
    }
    for (const { neighbour, link } of self.links) if (neighbour !== from) self.send(neighbour, message, link);
    return { from: state.from ?? from, forwarded: state.forwarded + 1 };
  },
  role: ({ from }) => (from === null ? null : 'informed'),
  roles: { informed: 'teal' },
  arrows: ({ from }) => ({ 'first heard from': from }),
  invariants: { 'each node forwards once': (states) => Object.values(states).every(({ forwarded }) => forwarded <= 1) },
  eventually: { 'all have the message': (states) => Object.values(states).every(({ from }) => from !== null) },
  metrics: { informed: (states) => Object.values(states).filter(({ from }) => from !== null).length },
  bugs: { forgets: { en: 'A node remembers that it has seen the message', zh: '节点要记住自己见过这条消息' } },
  texts: {
    informed: { en: 'Informed', zh: '已收到' },
    'first heard from': { en: 'first heard from', zh: '最先来自' },
    duplicate: {
      en: '{node} has the message already, and drops the copy from {from}.',
      zh: '{node} 已经有这条消息，丢弃 {from} 发来的副本。',
    },
    'each node forwards once': { en: 'Each node forwards once', zh: '每个节点只转发一次' },
    'each node forwards once.violated': { en: 'A node forwarded twice', zh: '有节点转发了两次' },
    'all have the message': { en: 'All have the message', zh: '所有节点都收到消息' },
    'all have the message.violated': { en: 'A node lacks the message', zh: '有节点没收到消息' },
  },
  scenario: {
    title: { en: 'Flooding: tell every neighbour, once', zh: '洪泛：告诉每个邻居，只说一次' },
    watch: {
      en: 'Each node forwards the message to all other neighbours when it first gets it, and drops later copies. The first copies form a spanning tree.',
      zh: '每个节点第一次收到消息时转发给其余所有邻居，之后的副本直接丢弃。最先到达的那些副本连成一棵生成树。',
    },
    try: {
      en: 'If a link breaks while the message spreads, does every node still get it?',
      zh: '如果消息扩散时断了一条链路，每个节点还收得到吗？',
    },
    suggestion: {
      at: '30ms',
      do: [{ cut: 'n2-n5' }],
      answer: {
        en: 'Yes. {lost} copies are lost, but all {informed} nodes get the message over other links.',
        zh: '收得到。虽然丢了 {lost} 份副本，{informed} 个节点仍然都从别的链路收到了消息。',
      },
      figures: [
        { name: 'informed', label: { en: 'Nodes informed', zh: '收到的节点' } },
        { name: 'lost', label: { en: 'Copies lost', zh: '丢失的副本' } },
      ],
      expect: ['informed = before', 'lost > 1', { kind: 'check', invariant: 'all have the message', violated: false }],
    },
    nodes: 9,
    links: { shape: 'grid', latency: '20ms', jitter: '30ms' },
    opening: { time: '1ms' },
  },
});
