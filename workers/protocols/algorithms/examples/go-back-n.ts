/** Go-Back-N (Kurose and Ross, Computer Networking, section 3.4.3). The first node sends, the second receives. */
import { defineProtocol, type Self } from '../own/interface.ts';

/** The sender has sent all from `first` to below `next`, and all below `base` are acknowledged. */
type State = {
  readonly first: number;
  readonly base: number;
  readonly next: number;
  readonly delivered: readonly number[];
};
type Message = { readonly kind: 'Data' | 'Ack'; readonly number: number };

/** Sends from `from` to the end of the window. */
function fill(self: Self<Message>, state: State, from: number): State {
  const { window, packets, timeout } = self.config;
  const next = Math.min(state.base + window, state.first + packets);
  for (let number = from; number < next; number++) self.send(self.peers[1]!, { kind: 'Data', number });
  if (state.base < next) self.setTimer('timeout', timeout);
  else self.clearTimer('timeout');
  return { ...state, next };
}

export default defineProtocol<State, Message>({
  name: 'go-back-n',
  settings: { window: 4, packets: 16, timeout: '250ms', first: 0, acknowledges: 'next' },
  start(self, { first }) {
    const state = { first, base: first, next: first, delivered: [] };
    return self.id === self.peers[0] ? fill(self, state, first) : state;
  },
  receive(self, state, from, { kind, number }) {
    // An acknowledgement is cumulative: it names the next packet that is expected, or the last one that came in order.
    const lag = self.config['acknowledges'] === 'last' ? 1 : 0;
    if (kind === 'Ack') {
      return number + lag > state.base ? fill(self, { ...state, base: number + lag }, state.next) : state;
    }
    const expected = state.first + state.delivered.length;
    const isTaken = number === expected || (self.bug('accepts-gaps') && number > expected);
    if (!isTaken) self.note('discards', { number, expected });
    self.send(from, { kind: 'Ack', number: expected + (isTaken ? 1 : 0) - lag });
    return isTaken ? { ...state, delivered: [...state.delivered, number] } : state;
  },
  expire(self, state) {
    self.note('goes back', { base: state.base, count: state.next - state.base });
    return fill(self, state, state.base);
  },
  table: ({ first, base, next, delivered }) =>
    next > first
      ? { acknowledged: base, unacknowledged: Array.from({ length: next - base }, (_packet, at) => base + at) }
      : { expects: first + delivered.length },
  invariants: {
    'packets are delivered in order, each once': (states) =>
      Object.values(states).every(({ first, delivered }) => delivered.every((number, at) => number === first + at)),
  },
  bugs: {
    'accepts-gaps': { en: 'The receiver takes only the packet that it expects', zh: '接收方只接收它正在等的那个分组' },
  },
  texts: {
    acknowledged: { en: 'acknowledged below', zh: '此前均已确认' },
    unacknowledged: { en: 'unacknowledged', zh: '未确认' },
    expects: { en: 'expects', zh: '期待' },
    discards: {
      en: '{node} expects packet {expected}, and discards {number}.',
      zh: '{node} 在等分组 {expected}，丢弃分组 {number}。',
    },
    'goes back': {
      en: 'Timeout: {node} sends everything from packet {base} on again, {count} in all.',
      zh: '超时：{node} 从分组 {base} 起重发全部 {count} 个分组。',
    },
    'packets are delivered in order, each once': {
      en: 'Packets are delivered in order, each once',
      zh: '分组按序交付，不重不漏',
    },
    'packets are delivered in order, each once.violated': {
      en: 'Packets were skipped or repeated',
      zh: '数据包有遗漏或重复',
    },
    window: { en: 'Window', zh: '窗口' },
    packets: { en: 'Packets', zh: '分组数' },
    first: { en: 'First number', zh: '起始序号' },
    acknowledges: { en: 'An ACK names the packet', zh: '确认号指向的分组' },
    timeout: { en: 'Timeout', zh: '超时' },
  },
  scenario: {
    title: { en: 'Go-Back-N: a sliding window on a lossy link', zh: '回退 N 步：丢包链路上的滑动窗口' },
    watch: {
      en: 'The link loses 15% of the packets. The receiver discards every packet after a gap, so after a timeout the sender repeats all that are not acknowledged.',
      zh: '链路会丢失 15% 的分组。出现缺口之后，接收方把后续分组全部丢弃，所以一旦超时，发送方就要重发所有未确认的分组。',
    },
    try: {
      en: 'The link loses packets. What does a window of 8 instead of 4 cost?',
      zh: '链路会丢包。把窗口从 4 加大到 8，代价是什么？',
    },
    suggestion: {
      label: { en: 'Set the window to 8', zh: '把窗口设为 8' },
      set: { 'go-back-n.window': 8 },
      answer: {
        en: 'More repeats. The receiver discards all that follows a gap, so A sends {packets} packets instead of {before.packets} for the same data.',
        zh: '重传更多。缺口之后的分组都被接收方丢弃，同样的数据 A 要发 {packets} 个分组，原来只要 {before.packets} 个。',
      },
      figures: [
        { name: 'packets', sent: 'Data', label: { en: 'Packets sent', zh: '发出的分组' } },
        {
          name: 'discarded',
          count: 'own.note',
          slots: { key: 'discards' },
          label: { en: 'Discarded', zh: '被丢弃的分组' },
        },
      ],
      expect: ['packets > before', 'discarded > before'],
    },
    nodes: [
      { id: 'A', drawn: { x: 0, y: 0 } },
      { id: 'B', drawn: { x: 500, y: 0 } },
    ],
    links: { latency: '50ms', loss: '15%' },
    until: '60s',
    opening: { time: '1ms' },
  },
});
