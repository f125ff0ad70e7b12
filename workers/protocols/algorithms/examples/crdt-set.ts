/** A state-based set in which adding wins (Shapiro and others, "A comprehensive study of CRDTs", 2011, OR-Set). */
import { defineProtocol, MILLISECOND, type Self } from '../own/interface.ts';

/** Each addition has a tag of its own: `milk n1.2`. A removal names the tags that its node has seen. */
type Tags = { readonly added: readonly string[]; readonly removed: readonly string[] };
type State = Tags & { readonly changes: number };
type Message = Tags & { readonly kind: 'State' };

const ITEMS = ['milk', 'eggs', 'tea'];
const union = (a: readonly string[], b: readonly string[]) => [...new Set([...a, ...b])].sort();
const tagsOf = ({ added, removed }: Tags, item: string) =>
  added.filter((tag) => tag.startsWith(item) && !removed.includes(tag));
const itemsOf = (tags: Tags): string => ITEMS.filter((item) => tagsOf(tags, item).length > 0).join(' ');

function gossip(self: Self<Message>, message: Message): void {
  const others = self.peers.filter((peer) => peer !== self.id);
  for (const peer of others) self.send(peer, message, undefined, true);
  self.setTimer('gossip', '200ms', true);
}

export default defineProtocol<State, Message>({
  name: 'crdt-set',
  settings: { changes: 9 },
  start(self, _config, disk) {
    self.setTimer('change', (20 + self.random(50)) * MILLISECOND);
    self.setTimer('gossip', (50 + self.random(150)) * MILLISECOND, true);
    return disk ?? { added: [], removed: [], changes: 0 };
  },
  expire(self, state, timer) {
    const { added, removed, changes } = state;
    if (timer === 'gossip') gossip(self, { kind: 'State', added, removed });
    if (timer === 'gossip' || changes >= self.config['changes']) return state;
    const item = ITEMS[self.random(ITEMS.length)]!;
    const seen = tagsOf(state, item);
    self.note(seen.length > 0 ? 'removes' : 'adds', { item });
    const tag = seen.length > 0 ? [] : [`${item} ${self.id}.${changes}`];
    const next = { added: union(added, tag), removed: union(removed, seen), changes: changes + 1 };
    self.persist(next);
    self.setTimer('change', (50 + self.random(200)) * MILLISECOND);
    return next;
  },
  receive: (self, state, _from, { added, removed }) => ({
    ...state,
    added: union(state.added, added),
    removed: self.bug('no-tombstones') ? state.removed : union(state.removed, removed),
  }),
  label: (state) => `{ ${itemsOf(state)} }`,
  table: (state) =>
    Object.fromEntries(ITEMS.map((item) => [item, tagsOf(state, item).map((tag) => tag.slice(item.length + 1))])),
  eventually: { 'all replicas have the same items': (states) => new Set(Object.values(states).map(itemsOf)).size <= 1 },
  within: '3s',
  metrics: { lists: (states) => new Set(Object.values(states).map(itemsOf)).size },
  bugs: { 'no-tombstones': { en: 'Removals are passed on like additions', zh: '删除和添加一样要传给其他副本' } },
  texts: {
    lists: { en: 'Different lists', zh: '不同的清单' },
    adds: { en: '{node} adds {item}, with a new tag.', zh: '{node} 添加 {item}，并给它一个新标签。' },
    removes: {
      en: '{node} removes {item}, but only the additions that it has seen.',
      zh: '{node} 删除 {item}，但只删除自己见过的那几次添加。',
    },
    'all replicas have the same items': { en: 'All replicas have the same items', zh: '所有副本的元素相同' },
    'all replicas have the same items.violated': { en: 'Replicas have different items', zh: '各副本的元素不同' },
    changes: { en: 'Changes', zh: '每个节点的修改次数' },
  },
  scenario: {
    title: {
      en: 'CRDT set: a shopping list that is edited on both sides of a partition',
      zh: 'CRDT 集合：分区两边同时修改购物清单',
    },
    watch: {
      en: 'A removal cancels only the additions that it has seen. n1 adds milk while it is cut off, and n3 removes milk later. So milk stays, and all replicas agree on that.',
      zh: '删除只抵消它见过的添加。n1 在断开期间添加 milk，随后 n3 删除 milk。结果 milk 保留下来，而且所有副本的结论一致。',
    },
    try: {
      en: 'Do the replicas still agree if they pass on only additions?',
      zh: '如果副本之间只传递添加、不传递删除，它们还能一致吗？',
    },
    suggestion: {
      label: { en: 'Do not pass removals on', zh: '不传递删除' },
      bugs: ['no-tombstones'],
      answer: {
        en: 'No. An item that one replica removed stays on the others, so there are {lists} different lists at the end.',
        zh: '不能。一个副本删掉的东西在别的副本上还在，最后留下 {lists} 份不同的清单。',
      },
      figures: [{ name: 'lists', label: { en: 'Different lists', zh: '不同的清单' } }],
      expect: ['lists > 1', 'before.lists = 1'],
    },
    seed: 53,
    nodes: 3,
    links: { latency: '20ms' },
    events: [
      { at: '100ms', partition: 'n1' },
      { at: '1s', heal: 'all' },
    ],
    opening: { time: '1ms' },
  },
});
