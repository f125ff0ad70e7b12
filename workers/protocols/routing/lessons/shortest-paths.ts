import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';

/** Dijkstra, "A note on two problems in connexion with graphs" (1959). */
export const shortestPaths: CourseLesson = {
  id: 'shortest-paths',
  scenario: 'routing-textbook',
  title: { en: 'Dijkstra: which path is shortest?', zh: 'Dijkstra：哪条路最短？' },
  steps: [
    {
      view: { kind: 'pseudocode' },
      when: { note: 'dijkstra.initialise' },
      says: {
        en: 'Dijkstra’s algorithm finds the cheapest paths from u, and d is the best cost known so far.',
        zh: 'Dijkstra 算法求从 u 出发的最短路径，d 是目前已知的最短距离。',
      },
    },
    {
      when: { note: 'dijkstra.find', slots: { to: 'w' } },
      says: {
        en: 'u is settled at 0, and its links are tried one by one: to v, and now to {to}.',
        zh: 'u 的距离确定为 0，再逐条检查它的链路：先到 v，现在到 {to}。',
      },
    },
    {
      says: {
        en: 'When all three links of u have been tried, which node is settled next?',
        zh: 'u 的三条链路都检查完之后，下一个确定的是哪个节点？',
      },
      question: {
        choices: [
          { says: 'v', facts: [{ kind: 'notes', note: 'dijkstra.settle', slots: { node: 'v' }, from: 1 }] },
          { says: 'w', facts: [{ kind: 'notes', note: 'dijkstra.settle', slots: { node: 'w' }, from: 1 }] },
          { says: 'x', facts: [{ kind: 'notes', note: 'dijkstra.settle', slots: { node: 'x' }, from: 1 }] },
        ],
        reveal: { note: 'dijkstra.settle' },
        explains: {
          en: 'The nearest, {node}: any other path to it passes a node that is already further away.',
          zh: '最近的 {node}：换任何一条路，都得先经过更远的节点。',
        },
      },
    },
    {
      when: { note: 'dijkstra.improve' },
      says: {
        en: 'Via {via}, {to} costs {distanceVia} + {cost} = {distance}, less than {was}: this is called relaxing a link.',
        zh: '经过 {via} 到 {to} 的距离是 {distanceVia} + {cost} = {distance}，小于 {was}，于是更新：这叫“松弛”。',
      },
    },
    {
      view: { kind: 'steps' },
      when: { note: 'dijkstra.done' },
      says: {
        en: 'All {settled} nodes are settled, and the thick links are the shortest paths from u.',
        zh: '{settled} 个节点都已确定，粗线就是从 u 出发的最短路径。',
      },
    },
    {
      says: {
        en: 'Cut one link so that the shortest path from u to z costs exactly 7.',
        zh: '切断一条链路，让 u 到 z 的最短距离正好是 7。',
      },
      do: [{ kind: 'cut', link: 'x-y' }],
      task: {
        goal: [{ kind: 'notes', note: 'dijkstra.settle', slots: { node: 'z', distance: 7 }, from: 1 }],
        missed: [
          {
            en: 'Once Dijkstra has run again (play on to see it), the path to z will not cost 7. Try another link, and add up the cheapest way around it.',
            zh: '等 Dijkstra 重新算完（继续播放就能看到），到 z 的距离不会是 7。换一条链路，算算绕开它之后的最短距离。',
          },
        ],
        allow: [{ kind: 'action', action: 'cut', max: 1 }],
      },
    },
    {
      view: { kind: 'pseudocode' },
      when: { note: 'dijkstra.done' },
      says: {
        en: 'In short: settle the nearest node, relax its links, and repeat.',
        zh: '小结：确定最近的节点，松弛它的链路，如此反复。',
      },
    },
  ],
};
