/** Quorums with read repair (Gifford 1979; DeCandia and others, "Dynamo", 2007). The first node is the client, the others are the N replicas. */
import { defineProtocol, type Self } from '../own/interface.ts';

type Reply = { readonly from: string; readonly version: number };
type State = {
  /** At a replica, the version that it stores. At the client, the last one whose write has completed. */
  readonly version: number;
  /** The client writes in odd rounds, and reads in even ones. */
  readonly round: number;
  readonly replies: readonly Reply[];
  readonly stale: number;
  /** There are enough replicas for a quorum. */
  readonly isPossible: boolean;
};
type Message = {
  readonly kind: 'Write' | 'Read' | 'Repair' | 'Reply';
  readonly round: number;
  readonly version: number;
};

/** Asks all replicas, and again after a while if too few answer. */
function ask(self: Self<Message>, state: State): State {
  const { round, version } = state;
  if (round > 2 * self.config['writes']) {
    self.clearTimer('again');
    return state;
  }
  const message: Message =
    round % 2 === 1 ? { kind: 'Write', round, version: version + 1 } : { kind: 'Read', round, version: 0 };
  for (const replica of self.peers.slice(1)) self.send(replica, message);
  self.setTimer('again', '300ms');
  return state;
}

function replied(self: Self<Message>, state: State, reply: Reply): State {
  const replies = [...state.replies.filter(({ from }) => from !== reply.from), reply];
  const isWrite = state.round % 2 === 1;
  if (replies.length < self.config[isWrite ? 'W' : 'R']) return { ...state, replies };
  const next = { ...state, round: state.round + 1, replies: [] };
  if (isWrite) return ask(self, { ...next, version: state.version + 1 });
  const version = self.bug('first-answer') ? replies[0]!.version : Math.max(...replies.map((each) => each.version));
  self.note('reads', { version, seen: replies.map((each) => each.version) });
  for (const { from } of replies.filter((each) => each.version < version)) {
    self.send(from, { kind: 'Repair', round: 0, version });
  }
  return ask(self, { ...next, stale: state.stale + (version < state.version ? 1 : 0) });
}

export default defineProtocol<State, Message>({
  name: 'quorums',
  settings: { R: 2, W: 2, writes: 12 },
  start(self, _config, disk) {
    const isPossible = Math.max(self.config['R'], self.config['W']) < self.peers.length;
    const state = { version: disk ?? 0, round: 1, replies: [], stale: 0, isPossible };
    return self.id === self.peers[0] ? ask(self, state) : state;
  },
  receive(self, state, from, { kind, round, version }) {
    if (kind === 'Reply') return round === state.round ? replied(self, state, { from, version }) : state;
    const newest = Math.max(state.version, version);
    self.persist(newest);
    if (kind !== 'Repair') self.send(from, { kind: 'Reply', round, version: newest });
    else if (version > state.version) self.note('repaired', { version });
    return { ...state, version: newest };
  },
  expire: ask,
  table: ({ version }) => ({ version }),
  arrows: ({ replies }) => ({ 'has a reply from': replies.map(({ from }) => from) }),
  invariants: {
    'R and W are at most N': (states) => Object.values(states).every(({ isPossible }) => isPossible),
    'a read sees the last write': (states) => Object.values(states).every(({ stale }) => stale === 0),
  },
  metrics: { staleReads: (states) => Object.values(states).reduce((sum, { stale }) => sum + stale, 0) },
  bugs: {
    'first-answer': {
      en: 'A read takes the newest version among its R answers',
      zh: '读操作要取 R 个回复中最新的版本',
    },
  },
  texts: {
    staleReads: { en: 'Old values read', zh: '读到旧值' },
    version: { en: 'version', zh: '版本' },
    'has a reply from': { en: 'has a reply from', zh: '已收到回复' },
    reads: {
      en: '{node} has the answers {seen}, and reads version {version}.',
      zh: '{node} 收到的回复是 {seen}，读到版本 {version}。',
    },
    repaired: {
      en: 'Read repair: {node} had missed a write, and gets version {version}.',
      zh: '读修复：{node} 漏了一次写入，现在补上版本 {version}。',
    },
    'a read sees the last write': { en: 'A read sees the last write', zh: '读操作能看到最近一次写入' },
    'a read sees the last write.violated': { en: 'A read missed the last write', zh: '读操作漏掉了最近的写入' },
    'R and W are at most N': { en: 'R and W are at most N', zh: 'R 和 W 都不超过 N' },
    'R and W are at most N.violated': { en: 'R or W exceeds N', zh: 'R 或 W 大于 N' },
    R: { en: 'Answers for a read (R)', zh: '读操作需要的回复数（R）' },
    W: { en: 'Answers for a write (W)', zh: '写操作需要的确认数（W）' },
    writes: { en: 'Writes', zh: '写入次数' },
  },
  scenario: {
    title: {
      en: 'Quorums (N, R, W): how many replicas must answer?',
      zh: 'Quorum（N、R、W）：要等几个副本应答？',
    },
    watch: {
      en: 'A write waits for W = 2 of the N = 3 replicas, and a read for R = 2. The links lose 20% of the messages. A read repairs a replica that is behind.',
      zh: '写要等 N = 3 个副本中的 W = 2 个，读要等 R = 2 个。链路会丢失 20% 的消息。读发现副本落后时会顺便修复它。',
    },
    try: {
      en: 'Does a read still see the last write if both wait for only one replica?',
      zh: '如果读和写都只等一个副本，读还能看到最新的写入吗？',
    },
    suggestion: {
      label: { en: 'Set R and W to 1', zh: '把 R 和 W 设为 1' },
      set: { 'quorums.R': 1, 'quorums.W': 1 },
      answer: {
        en: 'Not always. A read may hear from a replica that the write has not reached, and then returns an old value.',
        zh: '不一定。读到的副本可能还没收到那次写入，于是返回了旧值。',
      },
      figures: [{ name: 'staleReads', label: { en: 'Old values read', zh: '读到旧值' } }],
      expect: ['staleReads > 0', 'before.staleReads = 0'],
    },
    nodes: ['client', 'r1', 'r2', 'r3'],
    links: { shape: 'star', latency: '20ms', jitter: '30ms', loss: '20%' },
    until: '60s',
    opening: { time: '1ms' },
  },
});
