/** Selective repeat (Kurose and Ross, Computer Networking, section 3.4.4). The first node sends, the second receives. */
import { defineProtocol, type Self } from '../own/interface.ts';

/** `ahead` has the packets beyond a gap: acknowledged ones at the sender, buffered ones at the receiver. */
type State = {
  readonly first: number;
  readonly base: number;
  readonly next: number;
  readonly ahead: readonly number[];
  readonly delivered: readonly number[];
};
type Message = { readonly kind: 'Data' | 'Ack'; readonly number: number };

function transmit(self: Self<Message>, number: number): void {
  self.send(self.peers[1]!, { kind: 'Data', number });
  self.setTimer(String(number), self.config['timeout']);
}

function fill(self: Self<Message>, state: State): State {
  const next = Math.min(state.base + self.config['window'], state.first + self.config['packets']);
  for (let number = state.next; number < next; number++) transmit(self, number);
  return { ...state, next };
}

/** Notes a packet, and moves the window over all that have no gap before them. */
function slid(state: State, number: number): State {
  const have = new Set([...state.ahead, number]);
  let { base } = state;
  while (have.has(base)) base++;
  return { ...state, base, ahead: [...have].filter((other) => other > base) };
}

export default defineProtocol<State, Message>({
  name: 'selective-repeat',
  settings: { window: 4, packets: 16, timeout: '250ms', first: 0 },
  start(self, { first }) {
    const state = { first, base: first, next: first, ahead: [], delivered: [] };
    return self.id === self.peers[0] ? fill(self, state) : state;
  },
  receive(self, state, from, { kind, number }) {
    const after = slid(state, number);
    if (kind === 'Ack') {
      self.clearTimer(String(number));
      return fill(self, after);
    }
    // Also an old packet is acknowledged: its first acknowledgement may have been lost.
    self.send(from, { kind: 'Ack', number });
    if (number > state.base && !self.bug('no-buffer')) self.note('buffers', { number, base: state.base });
    const ready = self.bug('no-buffer')
      ? [number]
      : Array.from({ length: after.base - state.base }, (_packet, at) => state.base + at);
    return { ...after, delivered: [...state.delivered, ...ready] };
  },
  expire(self, state, timer) {
    self.note('repeats', { number: timer });
    transmit(self, Number(timer));
    return state;
  },
  table({ first, base, next, ahead, delivered }) {
    const sent = Array.from({ length: Math.max(0, next - base) }, (_packet, at) => base + at);
    const unacknowledged = sent.filter((number) => !ahead.includes(number));
    if (next > first) return { acknowledged: base, unacknowledged };
    const buffered = ahead.filter((number) => !delivered.includes(number));
    return { expects: base, buffered, delivered: delivered.slice(-5) };
  },
  invariants: {
    'packets are delivered in order, each once': (states) =>
      Object.values(states).every(({ first, delivered }) => delivered.every((number, at) => number === first + at)),
  },
  metrics: {
    inOrder: (states) =>
      Object.values(states).reduce(
        (sum, { first, delivered }) => sum + delivered.filter((number, at) => number === first + at).length,
        0,
      ),
    misplaced: (states) =>
      Object.values(states).flatMap(({ first, delivered }) => delivered.filter((number, at) => number !== first + at))
        .length,
  },
  bugs: {
    'no-buffer': { en: 'A packet beyond a gap waits until the gap is closed', zh: '缺口之后的分组要等缺口补上才交付' },
  },
  texts: {
    inOrder: { en: 'Delivered in order', zh: '按序交付' },
    misplaced: { en: 'Out of order', zh: '乱序的分组' },
    acknowledged: { en: 'acknowledged below', zh: '此前均已确认' },
    unacknowledged: { en: 'unacknowledged', zh: '未确认' },
    expects: { en: 'expects', zh: '期待' },
    delivered: { en: 'last delivered', zh: '最近交付' },
    buffered: { en: 'buffered', zh: '已缓存' },
    buffers: {
      en: '{node} still lacks packet {base}, and buffers {number}.',
      zh: '{node} 还缺分组 {base}，先缓存分组 {number}。',
    },
    repeats: { en: 'Timeout: {node} sends only packet {number} again.', zh: '超时：{node} 只重发分组 {number}。' },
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
    timeout: { en: 'Timeout', zh: '超时' },
  },
  scenario: {
    title: { en: 'Selective repeat: a loss repeats only one packet', zh: '选择重传：一次丢失只重发一个分组' },
    watch: {
      en: 'The link loses 15% of the packets. Each has its own timer and its own acknowledgement. The receiver buffers what comes after a gap, and delivers it when the gap is closed.',
      zh: '链路会丢失 15% 的分组。每个分组有自己的定时器和确认。接收方缓存缺口之后的分组，等缺口补上再一并交付。',
    },
    try: {
      en: 'Only the lost packet is sent again. Why must the receiver buffer the later ones?',
      zh: '只有丢失的分组会重传。接收方为什么要缓存后面的分组？',
    },
    suggestion: {
      label: { en: 'Deliver packets at once', zh: '收到就立即交付' },
      bugs: ['no-buffer'],
      answer: {
        en: 'To keep them in order. Without the buffer, {misplaced} packets reach the application in the wrong place.',
        zh: '为了保持顺序。没有缓存，交给应用的分组里有 {misplaced} 个位置不对。',
      },
      figures: [
        { name: 'misplaced', label: { en: 'Out of order', zh: '乱序的分组' } },
        {
          name: 'buffered',
          count: 'own.note',
          slots: { key: 'buffers' },
          label: { en: 'Buffered', zh: '缓存过的分组' },
        },
      ],
      expect: ['misplaced > 1', 'before.misplaced = 0'],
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
