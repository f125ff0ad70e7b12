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
        en: 'In Link-State routing, every router has its own map of all links and their costs.',
        zh: '在链路状态路由中，每台路由器都有自己的拓扑图，记着所有链路及其代价。',
      },
    },
    {
      when: { after: 10 * MILLISECOND, facts: [{ kind: 'underway', message: 'Probe', link: 'C-B' }] },
      says: {
        en: 'On its map, A finds the cheapest way to B: 10 + 10 via C, not 15 + 15 via D.',
        zh: 'A 在自己的图上找到去 B 的最短路径：经 C 是 10 + 10，经 D 是 15 + 15。',
      },
    },
    {
      when: { note: 'probe.received' },
      says: {
        en: 'All maps agree, so each router on the way picks the same path, and B gets the message.',
        zh: '各路由器的拓扑图一致，选出的路径也一致，消息顺利到达 B。',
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
      // Without the network, which draws the route that A still takes.
      view: { kind: 'maps', mark: 'B', alone: true },
      when: {
        facts: [
          { kind: 'underway', message: 'LinkStateUpdate', link: 'A-D' },
          { kind: 'underway', message: 'LinkStateUpdate', link: 'C-B' },
        ],
        after: 8 * MILLISECOND,
      },
      says: {
        en: 'A and C flood the news that their link is cut: where does A send its very next message?',
        zh: 'A 和 C 正在泛洪“链路已断”的通告：紧接着的下一条消息，A 会发往哪里？',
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
          en: 'Its map has changed, but a router waits a moment for more news before it computes new routes.',
          zh: '拓扑图已经变了，但路由器要稍等片刻，看有没有别的通告，才重新计算路由。',
        },
      },
    },
    {
      view: { kind: 'maps', mark: 'B' },
      says: {
        en: 'The news has reached every map, but this message is lost on the old route.',
        zh: '各路由器都已更新拓扑图，但这条消息仍按旧路由转发，因而丢失。',
      },
    },
    {
      when: { note: 'link-state.spf-longer', slots: { node: 'A' } },
      says: {
        en: 'Now A has run Dijkstra’s algorithm on its new map, and its route leads via D.',
        zh: '现在 A 在新的拓扑图上重新运行了 Dijkstra 算法，路由改为经 D。',
      },
    },
    {
      // A fixed time, at which the slider changes the picture.
      when: { at: { time: 11_430 * MILLISECOND, done: 0, order: 0 } },
      says: {
        en: 'In short: every change is flooded to all maps, and each router computes its own routes.',
        zh: '小结：每个变化都泛洪到所有拓扑图，各路由器再自己计算路由。',
      },
    },
  ],
};
