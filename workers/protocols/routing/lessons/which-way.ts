import type { CourseLesson } from '../../../core/model/presentation/lesson.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';

/** Link-State in its smallest form: a cut is announced once, and every router finds the new path alone. */
export const whichWay: CourseLesson = {
  id: 'which-way',
  scenario: 'routing-two-ways',
  title: { en: 'Link-State: which way leads to B?', zh: '链路状态：哪条路通向 B？' },
  steps: [
    {
      when: {
        time: 11 * SECOND,
        note: 'probe.sent',
        after: 10 * MILLISECOND,
        facts: [{ kind: 'underway', message: 'Probe', link: 'A-C' }],
      },
      says: {
        en: 'In Link-State routing, such as OSPF, every router has a map of all links and their costs. A sends a message to B, and two paths lead there.',
        zh: '在 OSPF 这样的链路状态路由协议里，每台路由器都有一张拓扑图，记着所有链路和它们的代价。现在 A 给 B 发一条消息，有两条路可走。',
      },
    },
    {
      when: { after: 10 * MILLISECOND, facts: [{ kind: 'underway', message: 'Probe', link: 'C-B' }] },
      says: {
        en: 'It goes via C: that path costs 10 + 10, the other one 15 + 15.',
        zh: '它经过 C：这条路的代价是 10 + 10，另一条是 15 + 15。',
      },
    },
    {
      when: { note: 'probe.received' },
      says: {
        en: 'B has the message. The thick lines are A’s routes: the cheapest paths, which A has computed from its map with Dijkstra’s algorithm.',
        zh: 'B 收到了消息。粗线是 A 的路由，也就是 A 在拓扑图上用 Dijkstra 算法算出的最短路径。',
      },
    },
    {
      says: { en: 'Cut one link so that the messages go via D.', zh: '切断一条链路，让消息改走 D。' },
      do: [{ kind: 'cut', link: 'A-C' }],
      task: {
        goal: [{ kind: 'underway', message: 'Probe', link: 'D-B' }],
        missed: [
          {
            en: 'No message goes from D to B. The path via D must stay whole, and the cheaper one must break.',
            zh: '没有消息从 D 发往 B。经过 D 的路径要保持完好，代价更低的那条要断开。',
          },
        ],
        allow: [{ kind: 'action', action: 'cut', max: 1 }],
      },
    },
    {
      when: {
        note: 'link-state.originate-lost',
        slots: { node: 'A' },
        after: 8 * MILLISECOND,
        facts: [{ kind: 'underway', message: 'LinkStateUpdate', link: 'A-D' }],
      },
      says: {
        en: 'The link from A to C is cut, and A floods the news: each router passes it on to its neighbours. Where does A send its very next message for B?',
        zh: 'A 到 C 的链路断了。A 把这个消息“泛洪”出去：每台路由器收到后都转告自己的邻居。紧接着给 B 的下一条消息，A 会发往哪里？',
      },
      question: {
        choices: [
          {
            says: { en: 'Towards C, as before', zh: '照旧发往 C' },
            facts: [{ kind: 'underway', message: 'Probe', link: 'A-C' }],
          },
          { says: { en: 'Towards D', zh: '发往 D' }, facts: [{ kind: 'underway', message: 'Probe', link: 'A-D' }] },
        ],
        reveal: { note: 'probe.sent', after: 8 * MILLISECOND },
        explains: {
          en: 'The map has changed, but the routes have not: a router waits a moment for more news before it computes.',
          zh: '拓扑图变了，路由还没变：路由器会稍等片刻，看看还有没有别的变化，再重新计算。',
        },
      },
    },
    {
      says: {
        en: 'This message will be lost at the cut. The time until all routes fit the network again is called convergence time.',
        zh: '这条消息会丢在断点上。从故障发生到所有路由重新正确，这段时间叫作“收敛时间”。',
      },
    },
    {
      when: { note: 'link-state.spf-longer', slots: { node: 'A' } },
      says: {
        en: 'Now A has computed the shortest paths again, without the link that was cut.',
        zh: '现在 A 去掉断开的链路，重新算出了最短路径。',
      },
    },
    {
      when: { after: 10 * MILLISECOND, facts: [{ kind: 'underway', message: 'Probe', link: 'D-B' }] },
      says: {
        en: 'The next message goes via D. In short: Link-State routers flood every change, and each computes its own routes. Until they have converged, messages can be lost.',
        zh: '下一条消息走 D。小结：链路状态路由器把每个变化泛洪到全网，再各自计算路由；收敛之前，消息可能丢失。',
      },
    },
  ],
};
