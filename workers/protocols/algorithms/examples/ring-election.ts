/** Election on a ring (Chang and Roberts 1979): only the highest id gets all the way round. */
import { defineProtocol, type Self } from '../own/interface.ts';

/** `takesPart`: the node has sent its own id, or passed on a higher one. */
type State = {
  readonly id: string;
  readonly successor: string;
  readonly leader: string | null;
  readonly takesPart: boolean;
};
type Message = { readonly kind: 'Elect' | 'Won'; readonly id: string };

/** Ids rank by their numbers, so that P31 is higher than P7, and then by the alphabet. */
const rank = (id: string): string =>
  [...(id.match(/\d+/g) ?? []).map((digits) => digits.padStart(20, '0')), ` ${id}`].join('');
const next = ({ id, peers }: Self): string => peers[(peers.indexOf(id) + 1) % peers.length]!;

export default defineProtocol<State, Message>({
  name: 'ring-election',
  // Without initiators, all nodes begin.
  settings: { initiators: [] },
  start(self, { initiators }) {
    const takesPart = initiators.length === 0 || initiators.includes(self.id);
    if (takesPart) self.send(next(self), { kind: 'Elect', id: self.id });
    return { id: self.id, successor: next(self), leader: null, takesPart };
  },
  receive(self, state, _from, { kind, id }) {
    if (kind === 'Won') {
      if (id !== self.id) self.send(next(self), { kind, id });
      return { ...state, leader: id };
    }
    if (id === self.id) {
      self.note(self.bug('forwards-all') ? 'claims' : 'won');
      self.send(next(self), { kind: 'Won', id });
      return { ...state, leader: id };
    }
    if (rank(id) > rank(self.id) || self.bug('forwards-all')) {
      self.send(next(self), { kind, id });
    } else if (state.takesPart) self.note('swallowed', { id });
    else self.send(next(self), { kind, id: self.id });
    return state.takesPart ? state : { ...state, takesPart: true };
  },
  table: ({ leader }) => ({ leader }),
  arrows: ({ successor }) => ({ successor }),
  role: ({ id, leader }) => (leader === id ? 'leader' : null),
  invariants: { 'one leader': (states) => Object.values(states).filter(({ id, leader }) => leader === id).length <= 1 },
  eventually: { 'all know the leader': (states) => Object.values(states).every(({ leader }) => leader !== null) },
  metrics: { informed: (states) => Object.values(states).filter(({ leader }) => leader !== null).length },
  bugs: { 'forwards-all': { en: 'A node drops ids that are lower than its own', zh: '节点要丢弃比自己小的编号' } },
  texts: {
    informed: { en: 'Know the leader', zh: '知道领导者的节点' },
    initiators: { en: 'Nodes that begin', zh: '发起选举的节点' },
    leader: { en: 'leader', zh: '领导者' },
    successor: { en: 'successor', zh: '后继' },
    won: {
      en: '{node} gets its own id back, so no id is higher: it is the leader.',
      zh: '{node} 收回了自己的编号，说明没有更大的：它当选领导者。',
    },
    claims: {
      en: '{node} gets its own id back, and takes itself for the leader.',
      zh: '{node} 收回了自己的编号，便以为自己是领导者。',
    },
    swallowed: {
      en: '{node} drops {id}, which is lower than its own id.',
      zh: '{id} 比自己的编号小，{node} 把它丢弃。',
    },
    'one leader': { en: 'One leader', zh: '只有一个领导者' },
    'one leader.violated': { en: 'More than one leader', zh: '领导者不止一个' },
    'all know the leader': { en: 'All know the leader', zh: '所有节点都知道领导者' },
    'all know the leader.violated': { en: 'A node does not know the leader', zh: '有节点不知道领导者是谁' },
  },
  scenario: {
    title: { en: 'Ring election: the highest id goes all the way round', zh: '环形选举：只有最大的编号能绕完一圈' },
    watch: {
      en: 'Each node sends its id to the next one, and passes on only higher ids. Whoever gets its own id back is the leader, and says so in a second round.',
      zh: '每个节点把自己的编号发给下一个节点，并且只转发更大的编号。谁收回了自己的编号，谁就是领导者，再绕一圈通知大家。',
    },
    try: {
      en: 'If a node crashes during the election, do all the others learn who leads?',
      zh: '如果选举途中有一个节点崩溃，其余节点都能知道谁当选吗？',
    },
    suggestion: {
      at: '110ms',
      do: [{ crash: 'n3' }],
      answer: {
        en: 'No. The result travels round the ring and stops at the dead node, so only {informed} nodes learn it.',
        zh: '不能。结果沿着环传递，到崩溃的节点就断了，只有 {informed} 个节点知道。',
      },
      figures: [{ name: 'informed', label: { en: 'Know the leader', zh: '知道领导者的节点' } }],
      expect: [
        'informed > 1',
        'informed < before',
        { kind: 'check', invariant: 'all know the leader', violated: true },
      ],
    },
    nodes: 6,
    links: { shape: 'ring', latency: '20ms' },
    opening: { time: '1ms' },
  },
});
