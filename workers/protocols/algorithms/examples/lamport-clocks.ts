/** Logical clocks (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978). */
import { defineProtocol, MILLISECOND, type Self } from '../own/interface.ts';

/** `early` compares the numbers of the last receipt that was not numbered after its sending. */
type State = { readonly clock: number; readonly events: number; readonly early: string };
type Message = { readonly kind: 'Message'; readonly clock: number };
/** An event that a scenario asks for. */
type Request = { readonly kind: 'local' | 'send'; readonly to?: readonly string[] };

function planEvent(self: Self, events: number): void {
  if (events < self.config['events']) self.setTimer('event', (20 + self.random(100)) * MILLISECOND);
}

const otherThan = ({ id, peers }: Self, draw: number): string => peers[(peers.indexOf(id) + 1 + draw) % peers.length]!;

export default defineProtocol<State, Message, Request>({
  name: 'lamport-clocks',
  settings: { events: 6 },
  start(self) {
    planEvent(self, 0);
    return { clock: 0, events: 0, early: '' };
  },
  expire(self, state) {
    const [clock, events] = [state.clock + 1, state.events + 1];
    if (self.random(3) > 0) {
      self.send(otherThan(self, self.random(Math.max(1, self.peers.length - 1))), { kind: 'Message', clock });
    }
    planEvent(self, events);
    return { ...state, clock, events };
  },
  request(self, state, { to = [] }) {
    const clock = state.clock + 1;
    for (const node of to) self.send(node, { kind: 'Message', clock });
    return { ...state, clock };
  },
  receive(self, state, from, message) {
    const clock = (self.bug('no-maximum') ? state.clock : Math.max(state.clock, message.clock)) + 1;
    self.note(self.bug('no-maximum') ? 'ignored' : 'received', {
      from,
      own: state.clock,
      theirs: message.clock,
      clock,
    });
    return { ...state, clock, early: clock > message.clock ? state.early : `${clock} ≤ ${message.clock}` };
  },
  table: ({ clock }) => ({ clock }),
  invariants: {
    'a message is received after it was sent': (states) =>
      Object.entries(states)
        .flatMap(([node, { early }]) => (early ? `${node}: ${early}` : []))
        .join(', ') || true,
  },
  metrics: { misordered: (states) => Object.values(states).filter(({ early }) => early !== '').length },
  bugs: {
    'no-maximum': { en: 'A receiver moves its clock past the message’s', zh: '接收方要把时钟拨到消息的时间戳之后' },
  },
  texts: {
    misordered: { en: 'Nodes out of order', zh: '顺序出错的节点' },
    clock: { en: 'clock', zh: '时钟' },
    ignored: {
      en: '{node} ignores the clock {theirs} of {from}, and sets its own to {own} + 1 = {clock}.',
      zh: '{node} 不理会 {from} 的时钟 {theirs}，把自己的设为 {own} + 1 = {clock}。',
    },
    received: {
      en: '{node} receives from {from}, and sets its clock to max({own}, {theirs}) + 1 = {clock}.',
      zh: '{node} 收到 {from} 的消息，把时钟设为 max({own}, {theirs}) + 1 = {clock}。',
    },
    'a message is received after it was sent': {
      en: 'A message is received after it was sent',
      zh: '消息的接收晚于发送',
    },
    'a message is received after it was sent.violated': {
      en: 'A receipt is not numbered after its sending',
      zh: '接收的编号没有大于发送的编号',
    },
    events: { en: 'Events', zh: '每个节点的事件数' },
  },
  scenario: {
    title: {
      en: 'Lamport clocks: numbering events without a shared clock',
      zh: 'Lamport 时钟：没有公共时钟，怎样给事件编号',
    },
    watch: {
      en: 'Each event adds one to a node’s clock, and a message pulls the receiver’s clock past its own. A smaller number does not prove a cause, though: unrelated events are numbered too.',
      zh: '每发生一个事件，节点的时钟加一；收到消息时，时钟要拨到消息的时间戳之后。不过时间戳更小并不代表有因果关系：互不相干的事件也有先后编号。',
    },
    try: { en: 'Why must a receiver move its clock past the sender’s?', zh: '接收方为什么要把时钟拨到发送方之后？' },
    suggestion: {
      label: { en: 'Ignore the sender’s clock', zh: '不理会发送方的时钟' },
      bugs: ['no-maximum'],
      answer: {
        en: 'Otherwise a message can arrive with no higher number than it was sent with, so the numbers no longer put causes first.',
        zh: '否则消息到达时的时间戳可能不比发送时大，时间戳就不能保证原因排在结果之前。',
      },
      figures: [{ name: 'misordered', label: { en: 'Nodes out of order', zh: '顺序出错的节点' } }],
      expect: ['misordered > 0', 'before.misordered = 0'],
    },
    nodes: 3,
    links: { latency: '10ms' },
    opening: { time: '1ms' },
  },
});
