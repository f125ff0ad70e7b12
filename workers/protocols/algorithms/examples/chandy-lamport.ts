/** Snapshots (Chandy and Lamport 1985) of banks that transfer money. Channels must keep their order and lose nothing. */
import { defineProtocol, MILLISECOND, type Self } from '../own/interface.ts';

type Snapshot = { readonly balance: number; readonly inTransit: number; readonly open: readonly string[] };
type State = {
  readonly banks: number;
  readonly balance: number;
  readonly transfers: number;
  readonly snapshot: Snapshot | null;
};
type Message = { readonly kind: 'Transfer' | 'Marker'; readonly amount: number };

const START = 100;
const othersOf = ({ id, peers }: Self) => peers.filter((peer) => peer !== id);

/** Records the own balance, and sends a marker on every channel before anything else. */
function record(self: Self<Message>, { balance }: State): Snapshot {
  self.note('records', { balance });
  for (const peer of othersOf(self)) self.send(peer, { kind: 'Marker', amount: 0 });
  return { balance, inTransit: 0, open: othersOf(self) };
}

export default defineProtocol<State, Message>({
  name: 'chandy-lamport',
  start(self) {
    self.setTimer('transfer', (5 + self.random(30)) * MILLISECOND);
    if (self.id === self.peers[0]) self.setTimer('snapshot', '100ms');
    return { banks: self.peers.length, balance: START, transfers: 0, snapshot: null };
  },
  expire(self, state, timer) {
    if (timer === 'snapshot') return { ...state, snapshot: record(self, state) };
    const [others, amount] = [othersOf(self), Math.min(state.balance, 1 + self.random(20))];
    self.send(others[self.random(others.length)]!, { kind: 'Transfer', amount });
    if (state.transfers < 7) self.setTimer('transfer', (10 + self.random(40)) * MILLISECOND);
    return { ...state, balance: state.balance - amount, transfers: state.transfers + 1 };
  },
  receive(self, state, from, { kind, amount }) {
    if (kind === 'Marker') {
      const snapshot = state.snapshot ?? record(self, state);
      return { ...state, snapshot: { ...snapshot, open: snapshot.open.filter((peer) => peer !== from) } };
    }
    const [{ snapshot }, balance] = [state, state.balance + amount];
    if (!snapshot?.open.includes(from) || self.bug('ignores-channels')) return { ...state, balance };
    self.note('in transit', { from, amount });
    return { ...state, balance, snapshot: { ...snapshot, inTransit: snapshot.inTransit + amount } };
  },
  table: ({ balance, snapshot }) => ({
    balance,
    recorded: snapshot?.balance ?? null,
    'in flight': snapshot?.inTransit ?? null,
  }),
  arrows: ({ snapshot }) => ({ 'awaits a marker from': snapshot?.open ?? null }),
  role: ({ snapshot }) => (snapshot ? (snapshot.open.length > 0 ? 'recording' : 'done') : null),
  roles: { recording: 'orange' },
  invariants: {
    'the snapshot has all the money'(states) {
      const all = Object.values(states);
      // A bank that is down has no state, and a part of a snapshot proves nothing.
      if (all.some(({ banks, snapshot }) => banks > all.length || snapshot?.open.length !== 0)) return true;
      const snapshots = all.map(({ snapshot }) => snapshot);
      return (
        snapshots.reduce((sum, snapshot) => sum + snapshot!.balance + snapshot!.inTransit, 0) ===
        START * snapshots.length
      );
    },
  },
  metrics: {
    total: (states) =>
      Object.values(states).reduce(
        (sum, { snapshot }) => sum + (snapshot ? snapshot.balance + snapshot.inTransit : 0),
        0,
      ),
  },
  bugs: {
    'ignores-channels': {
      en: 'What arrives between the own snapshot and a channel’s marker is recorded',
      zh: '记录本地状态之后、收到该通道的标记之前到达的消息也要记下',
    },
  },
  texts: {
    total: { en: 'Money in snapshot', zh: '快照中的总额' },
    balance: { en: 'balance', zh: '余额' },
    recorded: { en: 'recorded', zh: '已记录' },
    'in flight': { en: 'recorded in flight', zh: '记下的在途' },
    'awaits a marker from': { en: 'awaits a marker from', zh: '等待对方的标记' },
    recording: { en: 'Recording', zh: '记录中' },
    records: {
      en: '{node} records its balance of {balance}, and sends markers.',
      zh: '{node} 记下余额 {balance}，并发出标记。',
    },
    'in transit': {
      en: 'The {amount} from {from} were in flight at the snapshot, so {node} adds them.',
      zh: '{from} 转来的 {amount} 在快照时还在途中，{node} 把它计入快照。',
    },
    'the snapshot has all the money': { en: 'The snapshot has all the money', zh: '快照里的钱一分不少' },
    'the snapshot has all the money.violated': { en: 'The snapshot’s sum is wrong', zh: '快照里的钱数不对' },
  },
  scenario: {
    title: { en: 'Chandy–Lamport: a snapshot while money moves', zh: 'Chandy–Lamport：转账不停，照样拍快照' },
    watch: {
      en: 'Three banks with 100 each keep transferring money. Each records its balance once, and sends markers. Money that arrives after that, but ahead of the sender’s marker, was in flight.',
      zh: '三家银行各有 100，不停地互相转账。每家记一次余额，随即发出标记。此后到达、却排在对方标记之前的钱，就是在途的钱。',
    },
    try: { en: 'Is it enough for a snapshot to record the three balances?', zh: '快照只记下三家银行的余额，够吗？' },
    suggestion: {
      label: { en: 'Ignore transfers in flight', zh: '不记录在途转账' },
      bugs: ['ignores-channels'],
      answer: {
        en: 'No. The snapshot holds {total} instead of {before.total}: the {decrease.total} that were on their way between banks are missing.',
        zh: '不够。快照里只有 {total}，而不是 {before.total}：银行之间在途的 {decrease.total} 被漏掉了。',
      },
      figures: [{ name: 'total', label: { en: 'Money in snapshot', zh: '快照中的总额' } }],
      expect: ['total < before', { kind: 'check', invariant: 'the snapshot has all the money', violated: true }],
    },
    nodes: 3,
    links: { latency: '40ms' },
    opening: { time: '1ms' },
  },
});
