/** Chain replication (van Renesse and Schneider 2004). The first node is the client, and the others are the chain. Links must lose nothing. */
import { defineProtocol, type Self } from '../own/interface.ts';

/** A node's place in the chain, as of its last write. The client's successor is the head. */
type Place = { readonly isHead: boolean; readonly successor: string | null };
/** At the client `last` is the last write that was confirmed; at a server, the last one that it has applied. */
type State = Place & { readonly isClient: boolean; readonly last: number };
type Message = { readonly kind: 'Write' | 'Done'; readonly number: number };

/** The servers that a node can reach. This stands for the paper's master, which knows who has crashed. */
function chainOf({ id, peers, links }: Self): readonly string[] {
  return peers.slice(1).filter((peer) => peer === id || links.some(({ neighbour, up }) => neighbour === peer && up));
}

function findPlace(self: Self): Place {
  const chain = chainOf(self);
  return { isHead: chain[0] === self.id, successor: chain[chain.indexOf(self.id) + 1] ?? null };
}

function write(self: Self<Message>, state: State): State {
  const { successor: head } = findPlace(self);
  if (head === null || state.last >= self.config['writes']) {
    self.clearTimer('again');
    return state;
  }
  self.send(head, { kind: 'Write', number: state.last + 1 });
  self.setTimer('again', '300ms');
  return { ...state, successor: head };
}

export default defineProtocol<State, Message>({
  name: 'chain-replication',
  settings: { writes: 10 },
  start(self, _config, disk) {
    const state = { ...findPlace(self), isClient: self.id === self.peers[0], last: disk ?? 0 };
    return state.isClient ? write(self, state) : state;
  },
  receive(self, state, _from, { kind, number }) {
    const last = Math.max(state.last, number);
    self.persist(last);
    if (kind === 'Done') return number > state.last ? write(self, { ...state, last }) : state;
    const { isHead, successor } = findPlace(self);
    if (successor !== null) self.send(successor, { kind, number });
    else self.note('confirms', { number });
    if (successor === null || self.bug('head-confirms')) self.send(self.peers[0]!, { kind: 'Done', number });
    return { ...state, isHead, successor, last };
  },
  expire: write,
  table: ({ isClient, last }) => ({ [isClient ? 'confirmed' : 'applied']: last }),
  arrows: ({ successor }) => ({ successor }),
  role: ({ isClient, isHead, successor }) => (isClient ? null : successor === null ? 'tail' : isHead ? 'head' : null),
  roles: { head: 'blue', tail: 'teal' },
  invariants: {
    'a confirmed write is on every server'(states) {
      const all = Object.values(states);
      return all.every(({ last }) => last >= (all.find(({ isClient }) => isClient)?.last ?? 0));
    },
  },
  bugs: { 'head-confirms': { en: 'Only the tail confirms a write', zh: '只有链尾才能确认写入' } },
  texts: {
    head: { en: 'Head', zh: '链头' },
    tail: { en: 'Tail', zh: '链尾' },
    successor: { en: 'successor', zh: '后继' },
    confirmed: { en: 'confirmed', zh: '已确认' },
    applied: { en: 'last write', zh: '最近的写入' },
    confirms: {
      en: '{node} is the tail: write {number} has passed down the chain, so it is confirmed.',
      zh: '{node} 是链尾：写入 {number} 已传完整条链，可以确认。',
    },
    'a confirmed write is on every server': {
      en: 'A confirmed write is on every running server',
      zh: '已确认的写入存在于每台运行中的服务器上',
    },
    'a confirmed write is on every server.violated': {
      en: 'A server lacked a confirmed write',
      zh: '有服务器曾缺少已确认的写入',
    },
    writes: { en: 'Writes', zh: '写入次数' },
  },
  scenario: {
    title: { en: 'Chain replication: in at the head, confirmed by the tail', zh: '链式复制：链头写入，链尾确认' },
    watch: {
      en: 'A write passes down the chain, so whatever the tail has, the whole chain has. s2 crashes at 500 ms, and from then on s1 sends to s3.',
      zh: '写入沿着链逐台传递，所以链尾有的数据，链上每台服务器都有。s2 在 500 ms 时崩溃，此后 s1 改发给 s3。',
    },
    try: {
      en: 's2 is down for a while. If it restarts, can it simply rejoin the chain?',
      zh: 's2 停机了一段时间。如果它重启，能直接回到链上吗？',
    },
    suggestion: {
      at: '800ms',
      do: [{ restart: 's2' }],
      answer: {
        en: 'No. s2 lacks writes that the client has been told are safe. It must copy them before it joins.',
        zh: '不能。有些写入已经向客户端确认，s2 却没有。它必须先补齐数据再加入。',
      },
      figures: [{ name: 'failedChecks', label: { en: 'Rules broken', zh: '被违反的规则' } }],
      expect: [
        { kind: 'check', invariant: 'a confirmed write is on every server', violated: true },
        'before.failedChecks = 0',
      ],
    },
    nodes: ['client', 's1', 's2', 's3', 's4'],
    links: { latency: '20ms' },
    events: [{ at: '500ms', crash: 's2' }],
    opening: { time: '1ms' },
  },
});
