/** Vector clocks (Fidge 1988; Mattern 1989): a node counts the events that it knows of, for every node. */
import { defineProtocol, MILLISECOND, type Self } from '../own/interface.ts';

/** `nodes` names the entries of a clock. `last` is the clock of the last message received. */
type State = {
  readonly nodes: readonly string[];
  readonly clock: readonly number[];
  readonly last: readonly number[];
  readonly events: number;
};
type Message = { readonly kind: 'Message'; readonly clock: readonly number[] };
/** An event that a scenario asks for. */
type Request = { readonly kind: 'local' | 'send'; readonly to?: readonly string[] };

const ticked = ({ id, peers }: Self, clock: readonly number[]) =>
  clock.map((count, at) => count + (peers[at] === id ? 1 : 0));
const covers = (a: readonly number[], b: readonly number[]): boolean => b.every((count, at) => a[at]! >= count);

function planEvent(self: Self, events: number): void {
  if (events < self.config['events']) self.setTimer('event', (20 + self.random(100)) * MILLISECOND);
}

const otherThan = ({ id, peers }: Self, draw: number): string => peers[(peers.indexOf(id) + 1 + draw) % peers.length]!;

export default defineProtocol<State, Message, Request>({
  name: 'vector-clocks',
  settings: { events: 6 },
  start(self) {
    planEvent(self, 0);
    return { nodes: self.peers, clock: self.peers.map(() => 0), last: [], events: 0 };
  },
  expire(self, state) {
    const [clock, events] = [ticked(self, state.clock), state.events + 1];
    if (self.random(3) > 0) {
      self.send(otherThan(self, self.random(Math.max(1, self.peers.length - 1))), { kind: 'Message', clock });
    }
    planEvent(self, events);
    return { ...state, clock, events };
  },
  request(self, state, { to = [] }) {
    const clock = ticked(self, state.clock);
    for (const node of to) self.send(node, { kind: 'Message', clock });
    return { ...state, clock };
  },
  receive(self, state, from, { clock: theirs }) {
    const own = state.clock;
    const isHeeded = (at: number): boolean => !self.bug('only-the-sender') || self.peers[at] === from;
    const clock = ticked(
      self,
      own.map((count, at) => (isHeeded(at) ? Math.max(count, theirs[at] ?? 0) : count)),
    );
    self.note(covers(theirs, own) ? 'after' : covers(own, theirs) ? 'before' : 'concurrent', { from, own, theirs });
    return { ...state, clock, last: theirs };
  },
  table: ({ nodes, clock }) => Object.fromEntries(nodes.map((node, at) => [node, clock[at]])),
  invariants: {
    'a receiver knows all that the sender knew': (states) =>
      Object.values(states).every(({ clock, last }) => covers(clock, last)),
  },
  bugs: { 'only-the-sender': { en: 'A receiver takes the maximum of every entry', zh: '接收方要对每一项都取最大值' } },
  texts: {
    after: {
      en: 'By the vectors, {from} sent {theirs} after {node}’s previous event, {own}: no entry is smaller.',
      zh: '按向量来看，{from} 发出的 {theirs} 晚于 {node} 的上一个事件 {own}：没有哪一项更小。',
    },
    before: {
      en: 'By the vectors, {from} sent {theirs} before {node}’s previous event, {own}: no entry is larger.',
      zh: '按向量来看，{from} 发出的 {theirs} 早于 {node} 的上一个事件 {own}：没有哪一项更大。',
    },
    concurrent: {
      en: 'By the vectors, {from} sent {theirs} concurrently with {node}’s previous event, {own}: each has a larger entry.',
      zh: '按向量来看，{from} 发出的 {theirs} 与 {node} 的上一个事件 {own} 并发：各有一项比对方大。',
    },
    'a receiver knows all that the sender knew': {
      en: 'A receiver knows all that the sender knew',
      zh: '发送方知道的，接收方也都知道',
    },
    'a receiver knows all that the sender knew.violated': {
      en: 'A receiver lost what the sender knew',
      zh: '发送方知道的，接收方却不知道',
    },
    events: { en: 'Events', zh: '每个节点的事件数' },
  },
  scenario: {
    title: { en: 'Vector clocks: before, after, or concurrent?', zh: '向量时钟：在先、在后，还是并发？' },
    watch: {
      en: 'Each node keeps a vector: how many events it knows of from each node. A message carries the sender’s vector. For each node, the receiver keeps the larger count: its own, or the message’s.',
      zh: '每个节点保存一个向量，记着它知道各节点发生了多少事件。消息带着发送方的向量，接收方把它与自己的逐项比较，留下较大的数。',
    },
    try: {
      en: 'A vector clock counts the events of every node. Is it enough to copy only the sender’s count?',
      zh: '向量时钟为每个节点的事件计数。只抄发送方的那一项，够吗？',
    },
    suggestion: {
      label: { en: 'Take only the sender’s entry', zh: '只取发送方那一项' },
      bugs: ['only-the-sender'],
      answer: {
        en: 'No. The receiver misses what the sender had heard from others, so a send and its receipt can look concurrent.',
        zh: '不够。发送方从别处得知的事件传不过来，同一条消息的发送和接收就可能被看成并发。',
      },
      figures: [{ name: 'failedChecks', label: { en: 'Rules broken', zh: '被违反的规则' } }],
      expect: [
        { kind: 'check', invariant: 'a receiver knows all that the sender knew', violated: true },
        'before.failedChecks = 0',
      ],
    },
    nodes: 3,
    links: { latency: '10ms' },
    opening: { time: '1ms' },
  },
});
