/** Lookups in Chord (Stoica and others 2001, section 4.3), on a ring whose finger tables are complete. Joins and repairs are left out. */
import { defineProtocol, type Self } from '../own/interface.ts';

type Answer = { readonly key: number; readonly owner: number; readonly hops: number };
type State = {
  readonly place: number;
  /** The places of the first nodes at the distances 1, 2, 4, …, and the names of these nodes. */
  readonly fingers: readonly number[];
  readonly names: readonly string[];
  readonly answers: readonly Answer[];
};
type Message = Answer & { readonly kind: 'Lookup' | 'Found'; readonly origin: string };

const BITS = 6;
const SIZE = 1 << BITS;

/** The number in a node's name is its place on the ring. */
const placeOf = (node: string): number => Number(/\d+/.exec(node)?.[0] ?? 0) % SIZE;
/** Clockwise; from a place to itself it is once round. */
const distance = (from: number, to: number): number => (to - from + SIZE) % SIZE || SIZE;
const successorOf = (key: number, places: readonly number[]): number =>
  places.reduce((best, place) => (distance(key - 1, place) < distance(key - 1, best) ? place : best));

function route(self: Self<Message>, { place, fingers, names }: State, lookup: Message): void {
  const { key, origin, hops } = lookup;
  const [successor] = fingers;
  const before = fingers.findLast((finger) => distance(place, finger) < distance(place, key));
  if (before === undefined || (self.bug('one-hop') && hops > 0)) {
    self.send(origin, { ...lookup, kind: 'Found', owner: successor! });
    return;
  }
  self.note('forwards', { key, finger: before });
  self.send(names[fingers.indexOf(before)]!, { ...lookup, hops: hops + 1 });
}

const answersIn = (states: { readonly [node: string]: State }) =>
  Object.values(states).flatMap(({ answers }) => answers);

export default defineProtocol<State, Message>({
  name: 'chord',
  settings: { keys: [54, 10, 24, 38, 5] },
  start(self) {
    const [place, places] = [placeOf(self.id), self.peers.map(placeOf)];
    const other = self.peers.find((peer) => peer !== self.id && placeOf(peer) === place);
    if (other) throw new Error(`${self.id} and ${other} share a place: give each name its own number below ${SIZE}`);
    const fingers = Array.from({ length: BITS }, (_finger, bit) => successorOf((place + (1 << bit)) % SIZE, places));
    if (self.id === self.peers[1]) self.setTimer('lookup', '50ms');
    return { place, fingers, names: fingers.map((finger) => self.peers[places.indexOf(finger)]!), answers: [] };
  },
  expire(self, state) {
    const key = self.config['keys'][state.answers.length];
    if (key !== undefined) route(self, state, { kind: 'Lookup', key: key % SIZE, origin: self.id, owner: 0, hops: 0 });
    return state;
  },
  receive(self, state, _from, message) {
    const { kind, key, owner, hops } = message;
    if (kind === 'Lookup') {
      route(self, state, message);
      return state;
    }
    self.note('found', { key, owner, hops });
    self.setTimer('lookup', '100ms');
    return { ...state, answers: [...state.answers, { key, owner, hops }] };
  },
  table: ({ fingers }) => Object.fromEntries(fingers.map((finger, bit) => [`+${1 << bit}`, finger])),
  arrows: ({ names }) => ({ fingers: names }),
  invariants: {
    'no node lies between a key and its owner': (states) =>
      Object.values(states).every(({ answers }) =>
        answers.every(({ key, owner }) =>
          Object.values(states).every(({ place }) => distance(key - 1, place) >= distance(key - 1, owner)),
        ),
      ),
  },
  metrics: {
    hops: (states) => answersIn(states).reduce((sum, { hops }) => sum + hops, 0),
    found: (states) => answersIn(states).length,
    misrouted: (states) =>
      answersIn(states).filter(
        ({ key, owner }) =>
          owner !==
          successorOf(
            key,
            Object.values(states).map(({ place }) => place),
          ),
      ).length,
  },
  bugs: {
    'one-hop': { en: 'A lookup goes on until it reaches the key’s predecessor', zh: '查找要一直转发到该键的前驱节点' },
  },
  texts: {
    hops: { en: 'Hops', zh: '总跳数' },
    misrouted: { en: 'Wrong owners', zh: '找错的次数' },
    fingers: { en: 'fingers', zh: '指针' },
    forwards: {
      en: '{node} forwards the lookup of {key} to its last finger before that key, {finger}.',
      zh: '{node} 把对 {key} 的查找转发给该键之前最近的指针 {finger}。',
    },
    found: {
      en: 'Key {key} belongs to node {owner}. Times that the lookup was forwarded: {hops}.',
      zh: '键 {key} 归节点 {owner} 负责，这次查找转发了 {hops} 次。',
    },
    'no node lies between a key and its owner': {
      en: 'No node lies between a key and its owner',
      zh: '键与负责它的节点之间没有别的节点',
    },
    'no node lies between a key and its owner.violated': {
      en: 'A key went to the wrong node',
      zh: '键交给了错误的节点',
    },
    keys: { en: 'Keys', zh: '要查找的键' },
  },
  scenario: {
    title: { en: 'Chord: a distributed hash table finds a key in few hops', zh: 'Chord：分布式哈希表几跳就找到键' },
    watch: {
      en: 'Each node has shortcuts, its fingers, to the nodes 1, 2, 4, …, 32 places further round the ring. N8 looks for key 54: by way of N42 and N51 it finds the owner, N56.',
      zh: '每个节点都有指针，指向环上相距 1、2、4……32 处的后继节点。N8 查找键 54：经过 N42 和 N51，找到负责它的 N56。',
    },
    try: {
      en: 'Could a node answer a lookup from its own fingers, without asking on?',
      zh: '节点能不能只看自己的指针表就回答查找，不再往下问？',
    },
    suggestion: {
      label: { en: 'Stop forwarding lookups', zh: '不再转发查找' },
      bugs: ['one-hop'],
      answer: {
        en: 'No. A node knows only a few others, so {misrouted} of {found} lookups name the wrong owner.',
        zh: '不能。每个节点只认识少数几个节点，{found} 次查找里有 {misrouted} 次找错了节点。',
      },
      figures: [
        { name: 'misrouted', label: { en: 'Wrong owners', zh: '找错的次数' } },
        { name: 'hops', label: { en: 'Hops', zh: '总跳数' } },
        { name: 'found' },
      ],
      expect: ['misrouted > 1', 'before.misrouted = 0'],
    },
    nodes: ['N1', 'N8', 'N14', 'N21', 'N32', 'N38', 'N42', 'N48', 'N51', 'N56'],
    links: { shape: 'ring', latency: '10ms' },
    opening: { time: '1ms' },
  },
});
