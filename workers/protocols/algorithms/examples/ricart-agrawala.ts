/** Mutual exclusion (Ricart and Agrawala 1981): ask everybody, and let the older request go first. */
import { defineProtocol, MILLISECOND } from '../own/interface.ts';

type State = {
  readonly clock: number;
  /** The clock of this node's request; null while it wants nothing. */
  readonly asked: number | null;
  readonly missing: readonly string[];
  readonly deferred: readonly string[];
  readonly entries: number;
};
type Message = { readonly kind: 'Request' | 'Reply'; readonly clock: number };

const isInside = ({ asked, missing }: State): boolean => asked !== null && missing.length === 0;

export default defineProtocol<State, Message>({
  name: 'ricart-agrawala',
  settings: { entries: 2 },
  start(self) {
    self.setTimer('ask', (1 + self.random(15)) * MILLISECOND);
    return { clock: 0, asked: null, missing: [], deferred: [], entries: 0 };
  },
  expire(self, state, timer) {
    const clock = state.clock + 1;
    if (timer === 'ask') {
      const missing = self.peers.filter((peer) => peer !== self.id);
      for (const peer of missing) self.send(peer, { kind: 'Request', clock });
      return { ...state, clock, asked: clock, missing };
    }
    for (const peer of state.deferred) self.send(peer, { kind: 'Reply', clock });
    if (state.entries + 1 < self.config['entries']) self.setTimer('ask', (1 + self.random(200)) * MILLISECOND);
    return { ...state, clock, asked: null, deferred: [], entries: state.entries + 1 };
  },
  receive(self, state, from, message) {
    const clock = Math.max(state.clock, message.clock);
    if (message.kind === 'Reply') {
      const next = { ...state, clock, missing: state.missing.filter((peer) => peer !== from) };
      if (isInside(next) && !isInside(state)) {
        self.note('enters');
        self.setTimer('leave', '100ms');
      }
      return next;
    }
    const winsTie = state.asked === message.clock && self.id < from && !self.bug('no-tie-break');
    if (isInside(state) || (state.asked !== null && state.asked < message.clock) || winsTie) {
      self.note(isInside(state) ? 'is inside' : winsTie ? 'wins the tie' : 'defers', {
        from,
        own: state.asked,
        theirs: message.clock,
      });
      return { ...state, clock, deferred: [...state.deferred, from] };
    }
    self.send(from, { kind: 'Reply', clock });
    return { ...state, clock };
  },
  table: ({ asked, deferred }) => ({ request: asked, deferred }),
  arrows: ({ missing }) => ({ 'waits for': missing }),
  role: (state) => (isInside(state) ? 'inside' : state.asked === null ? null : 'waiting'),
  roles: { inside: 'blue', waiting: 'orange' },
  invariants: { 'mutual exclusion': (states) => Object.values(states).filter(isInside).length <= 1 },
  eventually: { 'nobody waits for ever': (states) => Object.values(states).every(({ asked }) => asked === null) },
  bugs: {
    'no-tie-break': {
      en: 'Of two requests with the same clock, the lower id goes first',
      zh: '两个请求的时间戳相同时，编号小的优先',
    },
  },
  texts: {
    request: { en: 'request', zh: '请求' },
    deferred: { en: 'deferred', zh: '暂缓回复' },
    'waits for': { en: 'waits for', zh: '等待' },
    inside: { en: 'In the critical section', zh: '在临界区内' },
    waiting: { en: 'Waiting', zh: '等待中' },
    enters: {
      en: '{node} has a reply from everybody, and enters the critical section.',
      zh: '{node} 收齐了所有回复，进入临界区。',
    },
    defers: {
      en: '{node} makes {from} wait: its own request ({own}) goes before that one ({theirs}).',
      zh: '{node} 让 {from} 等待：自己的请求（{own}）排在对方的请求（{theirs}）之前。',
    },
    'is inside': {
      en: '{node} is in the critical section, and makes {from} wait.',
      zh: '{node} 正在临界区内，让 {from} 等待。',
    },
    'wins the tie': {
      en: '{node} makes {from} wait: both requests have the clock {own}, and the lower id goes first.',
      zh: '{node} 让 {from} 等待：两个请求的时间戳都是 {own}，编号小的优先。',
    },
    'mutual exclusion': { en: 'Mutual exclusion', zh: '互斥' },
    'mutual exclusion.violated': { en: 'Two nodes in the critical section', zh: '两个节点同时进入临界区' },
    'nobody waits for ever': { en: 'Nobody waits for ever', zh: '没有节点一直等待' },
    'nobody waits for ever.violated': { en: 'A node waits for ever', zh: '有节点永远等下去' },
    entries: { en: 'Entries', zh: '每个节点进入的次数' },
  },
  scenario: {
    title: { en: 'Ricart–Agrawala: mutual exclusion without a server', zh: 'Ricart–Agrawala：没有中心节点的互斥' },
    watch: {
      en: 'A node enters the critical section when all others have replied. A node with an older request holds its reply back until it has been inside itself.',
      zh: '节点收齐其他所有节点的回复后才进入临界区。手上有更早请求的节点会扣下回复，等自己用完再发。',
    },
    try: {
      en: 'If one node crashes, can the others still enter the critical section?',
      zh: '如果一个节点崩溃，其他节点还能进入临界区吗？',
    },
    suggestion: {
      at: '10ms',
      do: [{ crash: 'n3' }],
      answer: {
        en: 'No. Entering takes a reply from every node, so the other {waiting} wait for n3 for ever.',
        zh: '不能。进入临界区需要每个节点的应答，其余 {waiting} 个节点只能一直等 n3。',
      },
      figures: [
        {
          name: 'entries',
          count: 'own.note',
          slots: { key: 'enters' },
          label: { en: 'Times entered', zh: '进入次数' },
        },
        { name: 'waiting', role: 'own-waiting', label: { en: 'Nodes left waiting', zh: '仍在等待的节点' } },
      ],
      expect: ['entries = 0', 'waiting > 1', { kind: 'check', invariant: 'nobody waits for ever', violated: true }],
    },
    nodes: 3,
    links: { latency: '20ms' },
    opening: { time: '1ms' },
  },
});
