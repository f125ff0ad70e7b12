/** A state-based counter (Shapiro and others, "A comprehensive study of CRDTs", 2011, PN-Counter). */
import { defineProtocol, MILLISECOND, type Self } from '../own/interface.ts';

type Counts = { readonly [node: string]: number };
/** `own` is what this node has added and taken away itself, kept only for the check. */
type State = { readonly plus: Counts; readonly minus: Counts; readonly own: number; readonly changes: number };
type Message = { readonly kind: 'State'; readonly plus: Counts; readonly minus: Counts };

const sum = (counts: Counts): number => Object.values(counts).reduce((total, count) => total + count, 0);
const valueOf = ({ plus, minus }: State): number => sum(plus) - sum(minus);

/** The maximum is the same in any order and however often it is taken. */
function merged(self: Self, own: Counts, theirs: Counts): Counts {
  if (self.bug('overwrites')) return theirs;
  return Object.fromEntries(self.peers.map((node) => [node, Math.max(own[node] ?? 0, theirs[node] ?? 0)]));
}

function gossip(self: Self<Message>, message: Message): void {
  const others = self.peers.filter((peer) => peer !== self.id);
  for (const peer of others) self.send(peer, message, undefined, true);
  self.setTimer('gossip', '200ms', true);
}

export default defineProtocol<State, Message>({
  name: 'crdt-counter',
  settings: { changes: 6 },
  start(self, _config, disk) {
    self.setTimer('change', (50 + self.random(100)) * MILLISECOND);
    self.setTimer('gossip', (50 + self.random(150)) * MILLISECOND, true);
    const zeros = Object.fromEntries(self.peers.map((node) => [node, 0]));
    return disk ?? { plus: zeros, minus: zeros, own: 0, changes: 0 };
  },
  expire(self, state, timer) {
    if (timer === 'gossip') gossip(self, { kind: 'State', plus: state.plus, minus: state.minus });
    if (timer === 'gossip' || state.changes >= self.config['changes']) return state;
    const side = self.random(4) > 0 ? 'plus' : 'minus';
    const counts = { ...state[side], [self.id]: (state[side][self.id] ?? 0) + 1 };
    const next = { ...state, [side]: counts, own: state.own + (side === 'plus' ? 1 : -1), changes: state.changes + 1 };
    self.note(side, { value: valueOf(next) });
    self.persist(next);
    self.setTimer('change', (50 + self.random(150)) * MILLISECOND);
    return next;
  },
  receive: (self, state, _from, { plus, minus }) => ({
    ...state,
    plus: merged(self, state.plus, plus),
    minus: merged(self, state.minus, minus),
  }),
  table: ({ plus, minus }) => Object.fromEntries(Object.keys(plus).map((id) => [id, `+${plus[id]} −${minus[id]}`])),
  label: (state) => `= ${valueOf(state)}`,
  eventually: {
    // Entry by entry, because replicas rightly go on counting the changes of a node that is down.
    'all replicas count every change': (states) =>
      Object.entries(states).every(([id, { own }]) =>
        Object.values(states).every(({ plus, minus }) => own === plus[id]! - minus[id]!),
      ),
  },
  within: '3s',
  metrics: {
    upToDate: (states) =>
      Object.values(states).filter(({ plus, minus }) =>
        Object.entries(states).every(([id, { own }]) => own === plus[id]! - minus[id]!),
      ).length,
  },
  bugs: { overwrites: { en: 'A merge takes the maximum of each entry', zh: '合并时每一项都取最大值' } },
  texts: {
    upToDate: { en: 'Correct replicas', zh: '正确的副本' },
    plus: {
      en: '{node} adds one without asking anybody, and reads {value}.',
      zh: '{node} 不问任何人就加一，读到 {value}。',
    },
    minus: {
      en: '{node} takes one away without asking anybody, and reads {value}.',
      zh: '{node} 不问任何人就减一，读到 {value}。',
    },
    'all replicas count every change': { en: 'All replicas count every change', zh: '每个副本都计入了所有修改' },
    'all replicas count every change.violated': { en: 'A replica miscounts', zh: '有副本计数不对' },
    changes: { en: 'Changes', zh: '每个节点的修改次数' },
  },
  scenario: {
    title: {
      en: 'CRDT counter: count during a partition, agree afterwards',
      zh: 'CRDT 计数器：分区期间照常计数，恢复后自动一致',
    },
    watch: {
      en: 'Each node keeps a count for every node, and changes only its own. Of two counts for a node, the larger wins. n1 is cut off from 100 ms to 1 s, yet no change is lost or counted twice.',
      zh: '每个节点为所有节点各存一份计数，但只改自己那份；合并时逐项取较大值。n1 在 100 ms 到 1 s 之间被隔离，却没有一次修改丢失或重复。',
    },
    try: {
      en: 'Replicas merge by the maximum of each entry. What if they overwrite instead?',
      zh: '副本合并时每一项取最大值。如果改成直接覆盖呢？',
    },
    suggestion: {
      label: { en: 'Overwrite the entries', zh: '直接覆盖各项' },
      bugs: ['overwrites'],
      answer: {
        en: 'Changes are lost: an old entry replaces a newer one, and the replicas do not all end with the right count.',
        zh: '修改会丢失：旧的计数覆盖了新的，各副本最终不能都得到正确的值。',
      },
      figures: [{ name: 'upToDate', label: { en: 'Correct replicas', zh: '正确的副本' } }],
      expect: ['upToDate < before', { kind: 'check', invariant: 'all replicas count every change', violated: true }],
    },
    nodes: 3,
    links: { latency: '20ms' },
    events: [
      { at: '100ms', partition: 'n1' },
      { at: '1s', heal: 'all' },
    ],
    opening: { time: '1ms' },
  },
});
