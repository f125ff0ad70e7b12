/** Distance vectors, with the vectors of the neighbours stored (Kurose and Ross, Computer Networking, section 5.2.2). */
import { defineProtocol, type Self } from '../own/interface.ts';

type Vector = { readonly [node: string]: number };
export type State = {
  readonly distance: Vector;
  readonly via: { readonly [node: string]: string };
  readonly heard: { readonly [neighbour: string]: Vector };
  readonly costs: Vector;
};
type Message = { readonly kind: 'Vector'; readonly distance: Vector };

/** Computes each distance as the minimum over the neighbours, and tells them if one has changed. */
function update(self: Self<Message>, before: State | null, heard: State['heard'], isNew = false): State {
  const links = self.links.filter(({ up }) => up);
  const distance = { [self.id]: 0 };
  const via: { [node: string]: string } = {};
  for (const { neighbour, cost } of links) {
    for (const [to, rest] of Object.entries(heard[neighbour] ?? { [neighbour]: 0 })) {
      const total = self.bug('counts-hops') ? 1 + rest : cost + rest;
      if (total < (distance[to] ?? self.config['infinity'])) [distance[to], via[to]] = [total, neighbour];
    }
  }
  if (isNew || self.peers.some((to) => distance[to] !== before?.distance[to] || via[to] !== before?.via[to])) {
    for (const { neighbour, link } of links) {
      const told = Object.entries(distance).filter(([to]) => !self.config['poisonedReverse'] || via[to] !== neighbour);
      self.send(neighbour, { kind: 'Vector', distance: Object.fromEntries(told) }, link);
    }
  }
  return { distance, via, heard, costs: Object.fromEntries(links.map(({ neighbour, cost }) => [neighbour, cost])) };
}

export default defineProtocol<State, Message>({
  name: 'bellman-ford',
  // No path is as long as `infinity`, so counting to infinity ends.
  settings: { poisonedReverse: false, infinity: 200 },
  start: (self) => update(self, null, {}),
  receive: (self, state, from, { distance }) => update(self, state, { ...state.heard, [from]: distance }),
  linkChanged: (self, state, link, up) =>
    update(self, state, state.heard, up && !(self.links.find((each) => each.link === link)!.neighbour in state.costs)),
  table: ({ distance }) => Object.fromEntries(Object.entries(distance).sort(([a], [b]) => (a < b ? -1 : 1))),
  arrows: ({ via }) => ({ 'next hop to x': via['x'] ?? null }),
  eventually: {
    'each distance is the first link’s cost and the rest': (states) =>
      Object.values(states).every(({ distance, via, costs }) =>
        Object.entries(via).every(([to, next]) => distance[to] === costs[next]! + states[next]!.distance[to]!),
      ),
  },
  bugs: { 'counts-hops': { en: 'A distance adds the costs of the links', zh: '距离是各段链路开销之和' } },
  texts: {
    'next hop to x': { en: 'next hop to x', zh: '去往 x 的下一跳' },
    'each distance is the first link’s cost and the rest': {
      en: 'All distances add up',
      zh: '各节点的距离彼此吻合',
    },
    'each distance is the first link’s cost and the rest.violated': { en: 'A distance is wrong', zh: '有距离算错了' },
    Vector: { en: 'Vector', zh: '距离向量' },
    infinity: { en: 'Infinity', zh: '无穷大' },
    poisonedReverse: { en: 'Poisoned reverse', zh: '毒性逆转' },
  },
  scenario: {
    title: { en: 'Bellman–Ford: bad news travels slowly', zh: 'Bellman–Ford：坏消息传得慢' },
    watch: {
      en: 'Each node tells its neighbours its distances, a vector, and takes the cheapest way. Links show cost and delay. At 200 ms the cost of x–y rises from 4 to 60: watch the distances to x.',
      zh: '每个节点把自己的各项距离（向量）告诉邻居，并选最便宜的路。链路上标着开销和时延。200 ms 时，x–y 的开销从 4 升到 60，请留意各节点到 x 的距离。',
    },
    try: {
      en: 'A link’s cost rises, and two routers count up slowly. Does poisoned reverse help?',
      zh: '一条链路的开销变大后，两台路由器轮流抬高距离，迟迟不收敛。毒性逆转有用吗？',
    },
    suggestion: {
      label: { en: 'Turn on poisoned reverse', zh: '启用毒性逆转' },
      set: { 'bellman-ford.poisonedReverse': true },
      answer: {
        en: 'Yes. z no longer offers y a route that leads back through y, so {messages} messages are enough instead of {before.messages}.',
        zh: '有用。z 不再把绕回 y 的路由告诉 y，所需的消息从 {before.messages} 条减少到 {messages} 条。',
      },
      figures: [{ name: 'messages', metric: 'algorithmMessages', label: { en: 'Messages', zh: '消息数' } }],
      expect: ['messages < 0.5 * before', { kind: 'check', violated: false }],
    },
    nodes: ['x', 'y', 'z'],
    links: {
      latency: '20ms',
      pairs: [
        { ends: ['x', 'y'], cost: 4 },
        { ends: ['x', 'z'], cost: 50 },
      ],
    },
    events: [{ at: '200ms', 'set-link': ['x', 'y'], cost: 60 }],
    opening: { time: '1ms' },
  },
});
