/** The bully election (Garcia-Molina 1982). It trusts its timeouts, so it needs a network that does not split. */
import { defineProtocol, type Self } from '../own/interface.ts';

type State = { readonly id: string; readonly leader: string | null; readonly electing: boolean };
type Message = 'Election' | 'Answer' | 'Halt' | 'Coordinator' | 'Heartbeat';

/** Ids rank by their numbers, so that P31 is higher than P7, and then by the alphabet. */
const rank = (id: string): string =>
  [...(id.match(/\d+/g) ?? []).map((digits) => digits.padStart(20, '0')), ` ${id}`].join('');

/** With `initiators`, only these begin, and as in the textbooks there is neither Halt nor Heartbeat. */
const isPlain = (self: Self): boolean => self.config['initiators'].length > 0;

function elect(self: Self<Message>): State {
  for (const peer of self.peers) if (rank(peer) > rank(self.id)) self.send(peer, 'Election');
  self.clearTimer('silence');
  self.clearTimer('heartbeat');
  self.setTimer('answers', self.config['timeout']);
  return { id: self.id, leader: null, electing: true };
}

function tellOthers(self: Self<Message>, message: Message): void {
  for (const peer of self.peers) if (peer !== self.id) self.send(peer, message, undefined, message === 'Heartbeat');
}

/** A lower node may still lead, as after a restart of this one: it has to step down before this one takes over. */
function haltLower(self: Self<Message>, state: State): State {
  self.note(self.bug('ignores-answers') ? 'halts anyway' : 'halts');
  for (const peer of self.peers) if (rank(peer) < rank(self.id)) self.send(peer, 'Halt');
  self.setTimer('halted', self.config['timeout']);
  return state;
}

function lead(self: Self<Message>, state: State): State {
  self.note('leads');
  for (const peer of self.peers) if (rank(peer) < rank(self.id)) self.send(peer, 'Coordinator');
  return { ...state, leader: self.id, electing: false };
}

export default defineProtocol<State, Message>({
  name: 'bully',
  settings: { timeout: '200ms', initiators: [] },
  start(self, { initiators }) {
    const waits = isPlain(self) && !initiators.includes(self.id) && self.now === 0;
    return waits ? { id: self.id, leader: null, electing: false } : elect(self);
  },
  receive(self, state, from, message) {
    if (message === 'Election') {
      self.send(from, 'Answer');
      return state.electing || (state.leader === self.id && !isPlain(self)) ? state : elect(self);
    }
    if (rank(from) < rank(self.id)) return state.electing ? state : elect(self);
    const isPending = message === 'Answer' || message === 'Halt';
    if ((message === 'Answer' && !state.electing) || (isPending && self.bug('ignores-answers'))) return state;
    for (const timer of ['answers', 'halted', 'heartbeat']) self.clearTimer(timer);
    if (isPending || !isPlain(self)) self.setTimer('silence', 3 * self.config['timeout'], !isPlain(self));
    else self.clearTimer('silence');
    return { ...state, leader: isPending ? null : from, electing: isPending };
  },
  expire(self, state, timer) {
    if (timer === 'silence') return elect(self);
    if (timer === 'answers') return isPlain(self) ? lead(self, state) : haltLower(self, state);
    if (timer === 'halted') self.note('won');
    tellOthers(self, timer === 'halted' ? 'Coordinator' : 'Heartbeat');
    self.setTimer('heartbeat', self.config['timeout'], true);
    return { ...state, leader: self.id, electing: false };
  },
  arrows: ({ leader }) => ({ follows: leader }),
  role: ({ id, leader, electing }) => (leader === id ? 'leader' : electing ? 'electing' : null),
  roles: { electing: 'orange' },
  invariants: { 'one leader': (states) => Object.values(states).filter(({ id, leader }) => leader === id).length <= 1 },
  bugs: {
    'ignores-answers': {
      en: 'A node that a higher one has answered or halted gives up',
      zh: '收到更大编号节点的应答或叫停后，节点要退出竞选',
    },
  },
  texts: {
    electing: { en: 'In an election', zh: '选举中' },
    follows: { en: 'follows', zh: '跟随' },
    halts: {
      en: 'No higher node has answered, so {node} halts the lower ones.',
      zh: '没有编号更大的节点应答，{node} 让编号更小的节点都停下。',
    },
    'halts anyway': {
      en: '{node} heeds no answer, and halts any lower nodes.',
      zh: '{node} 不理会任何应答，让编号更小的节点都停下。',
    },
    leads: { en: 'No higher node has answered, so {node} leads.', zh: '没有编号更大的节点应答，{node} 当选。' },
    initiators: { en: 'Nodes that begin', zh: '发起选举的节点' },
    won: {
      en: 'The lower nodes have had time to halt, so {node} declares itself the leader.',
      zh: '编号更小的节点已有足够时间停下，{node} 宣布自己是领导者。',
    },
    'one leader': { en: 'One leader', zh: '只有一个领导者' },
    'one leader.violated': { en: 'More than one leader', zh: '领导者不止一个' },
    timeout: { en: 'Timeout', zh: '超时' },
  },
  scenario: {
    title: { en: 'Bully election: the highest node that is alive wins', zh: 'Bully 选举：活着的节点里编号最大的获胜' },
    watch: {
      en: 'A node that misses the leader challenges all higher nodes, and if none answers in time, halts the lower ones and leads. n5 crashes at 1 s, and n4 takes over.',
      zh: '发现领导者失联的节点向所有编号更大的节点发起选举，超时无人应答，就叫停编号更小的节点，自己当选。n5 在 1 s 时崩溃，n4 接任。',
    },
    try: {
      en: 'n4 replaces the crashed n5. If the network then splits in two, how many leaders are there?',
      zh: 'n4 接替了崩溃的 n5。如果网络再被分成两半，会有几个领导者？',
    },
    suggestion: {
      label: { en: 'Cut n1 and n2 off', zh: '隔开 n1 和 n2' },
      at: '2s',
      do: [{ partition: ['n1', 'n2'] }],
      answer: {
        en: 'Two. Each side takes the other for dead, and elects its own highest node.',
        zh: '两个。双方都以为对方已经崩溃，各自选出了自己这边编号最大的节点。',
      },
      figures: [{ name: 'leaders', role: 'own-leader', label: { en: 'Leaders', zh: '领导者' } }],
      expect: ['leaders = 2', 'before.leaders = 1', { kind: 'check', invariant: 'one leader', violated: true }],
    },
    nodes: 5,
    links: { latency: '20ms' },
    events: [{ at: '1s', crash: 'n5' }],
    until: '5s',
    opening: { time: '1ms' },
  },
});
