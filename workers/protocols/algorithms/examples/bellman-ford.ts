/** Distance vectors, with the vectors of the neighbours stored (Kurose and Ross, Computer Networking, section 5.2.2). */
import { defineProtocol, type Self } from '../own/interface.ts';

type Vector = { readonly [node: string]: number };
type State = {
  readonly distance: Vector;
  readonly via: { readonly [node: string]: string };
  readonly heard: { readonly [neighbour: string]: Vector };
  readonly costs: Vector;
};
type Message = { readonly kind: 'Vector'; readonly distance: Vector };

/** No path is as long, so counting to infinity ends. */
const INFINITY = 200;

/** Computes each distance as the minimum over the neighbours, and tells them if one has changed. */
function update(self: Self<Message>, before: State | null, heard: State['heard'], isNew = false): State {
  const links = self.links.filter(({ up }) => up);
  const distance = { [self.id]: 0 };
  const via: { [node: string]: string } = {};
  for (const { neighbour, cost } of links) {
    for (const [to, rest] of Object.entries(heard[neighbour] ?? { [neighbour]: 0 })) {
      const total = self.bug('counts-hops') ? 1 + rest : cost + rest;
      if (total < (distance[to] ?? INFINITY)) [distance[to], via[to]] = [total, neighbour];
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
  settings: { poisonedReverse: false },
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
      en: 'Each distance is the first link’s cost and the rest',
      zh: '每个距离都等于第一跳开销加上余下的距离',
    },
    'each distance is the first link’s cost and the rest.violated': { en: 'A distance is wrong', zh: '有距离算错了' },
    poisonedReverse: { en: 'Poisoned reverse', zh: '毒性逆转' },
  },
  scenario: {
    title: { en: 'Bellman–Ford: bad news travels slowly', zh: 'Bellman–Ford：坏消息传得慢' },
    watch: {
      en: 'At 200 ms the link x–y rises from 4 to 60. y believes z’s old distance of 5, z believes y’s new one, and they count up 44 times, from 6 to 50, until z prefers its own link of 50.',
      zh: '200 ms 时链路 x–y 的开销从 4 涨到 60。y 相信 z 的旧距离 5，z 又相信 y 的新距离，两者来回加了 44 次，z 才改走自己那条开销为 50 的链路。',
    },
    try: {
      en: 'Turn on poisoned reverse. How many exchanges are left?',
      zh: '打开毒性逆转。还要交换几次？',
    },
    suggestion: { set: { 'bellman-ford.poisonedReverse': true }, expect: ['algorithmMessages < 0.5 * before'] },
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
