import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';

/** Dijkstra, "A note on two problems in connexion with graphs" (1959). */
export const shortestPaths: CourseLesson = {
  id: 'shortest-paths',
  scenario: 'routing-textbook',
  title: { en: 'Dijkstra: which path is shortest?', zh: 'Dijkstra：哪条路最短？' },
  steps: [
    {
      when: { note: 'dijkstra.initialise' },
      says: {
        en: 'Dijkstra’s algorithm finds the cheapest paths from one node, here u, to all others. The number on a link is its cost. A node’s distance is the cost of the best path found so far.',
        zh: 'Dijkstra 算法求的是从一个节点（这里是 u）到其余各节点代价最小的路径。链路上的数字是它的代价；节点的“距离”是目前找到的最好路径的总代价。',
      },
    },
    {
      when: { note: 'dijkstra.settle' },
      says: {
        en: 'u is at distance 0, and nothing can beat that. A node whose distance is final is called settled. Next, the algorithm tries each link of the node that it has just settled.',
        zh: 'u 的距离是 0，不可能更小。距离不会再变的节点叫作“已确定”。每确定一个节点，算法就把它的链路逐条试一遍。',
      },
    },
    {
      when: { note: 'dijkstra.find', slots: { to: 'x' } },
      says: {
        en: 'The links of u give v the distance 2, w 5 and x 1. Which node is settled next?',
        zh: '试完 u 的链路，v 的距离是 2，w 是 5，x 是 1。下一个确定的是谁？',
      },
      question: {
        choices: [
          { says: 'v', facts: [{ kind: 'notes', note: 'dijkstra.settle', slots: { node: 'v' }, from: 1 }] },
          { says: 'w', facts: [{ kind: 'notes', note: 'dijkstra.settle', slots: { node: 'w' }, from: 1 }] },
          { says: 'x', facts: [{ kind: 'notes', note: 'dijkstra.settle', slots: { node: 'x' }, from: 1 }] },
        ],
        reveal: { note: 'dijkstra.settle' },
        explains: {
          en: 'The nearest one, {node}. Any other path to it would pass a node that is already further away, and no cost is negative.',
          zh: '最近的那个，{node}。换任何一条路都得先经过更远的节点，而代价不会是负数，所以不可能更短。',
        },
      },
    },
    {
      when: { note: 'dijkstra.improve' },
      says: {
        en: 'Via {via}, {to} costs {distanceVia} + {cost} = {distance}, less than the {was} known so far. Trying a link in this way is called relaxing it.',
        zh: '经过 {via} 到 {to}，代价是 {distanceVia} + {cost} = {distance}，比原来的 {was} 小，于是更新。这样试一条链路叫作“松弛”。',
      },
    },
    {
      when: { note: 'dijkstra.done' },
      says: {
        en: 'All {settled} nodes are settled. The thick links are the shortest paths from u. The one to z leads via x and y, and costs 4.',
        zh: '{settled} 个节点都确定了。粗线就是从 u 出发的最短路径：到 z 要经过 x 和 y，代价是 4。',
      },
    },
    {
      says: {
        en: 'Cut one link so that the shortest path from u to z costs exactly 7.',
        zh: '切断一条链路，让 u 到 z 的最短路径代价正好是 7。',
      },
      do: [{ kind: 'cut', link: 'x-y' }],
      task: {
        goal: [{ kind: 'notes', note: 'dijkstra.settle', slots: { node: 'z', distance: 7 }, from: 1 }],
        missed: [
          {
            en: 'Once Dijkstra has run again (play on to see it), the path to z will not cost 7. Try another link, and add up the cheapest way around it.',
            zh: '等 Dijkstra 重新算完（继续播放就能看到），到 z 的代价不会是 7。换一条链路，算算绕开它最少要多少代价。',
          },
        ],
        allow: [{ kind: 'action', action: 'cut', max: 1 }],
      },
    },
    {
      when: { note: 'dijkstra.done' },
      says: {
        en: 'In short: Dijkstra’s algorithm settles the nearest node, relaxes its links, and repeats. It needs a map of the whole network. The next lesson shows how routers get that map.',
        zh: '小结：Dijkstra 算法反复做两件事：确定最近的节点，松弛它的链路。前提是手里有全网的拓扑图。下一课看路由器怎样得到这张图。',
      },
    },
  ],
};
