import type { Story } from '../../../core/model/presentation/story.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';

/** Link-State in its smallest form: everybody has the map, so a cut is told once and everybody finds the way alone. */
export const whichWay: Story = {
  id: 'which-way',
  scenario: 'routing-two-ways',
  order: 1,
  title: { en: 'Which way leads to B?', zh: '哪条路通向 B？' },
  steps: [
    {
      when: {
        time: 11 * SECOND,
        note: 'probe.sent',
        after: 10 * MILLISECOND,
        facts: [{ kind: 'underway', message: 'Probe', link: 'A-C' }],
      },
      says: {
        en: '<n>A</n> sends a message to <n>B</n>. Two paths lead there, and each link has a cost.',
        zh: '<n>A</n> 给 <n>B</n> 发一条消息。有两条路可走，每条链路上的数字是它的代价。',
      },
    },
    {
      when: { after: 10 * MILLISECOND, facts: [{ kind: 'underway', message: 'Probe', link: 'C-B' }] },
      says: {
        en: 'It goes via <n>C</n>: that path costs 10 + 10, the other one 15 + 15.',
        zh: '它经过 <n>C</n>：这条路的代价是 10 + 10，另一条是 15 + 15。',
      },
    },
    {
      when: { note: 'probe.received' },
      says: {
        en: '<n>B</n> has the message. The thick lines are the cheapest paths from <n>A</n>: its messages follow them.',
        zh: '<n>B</n> 收到了消息。粗线是从 <n>A</n> 出发代价最小的路径，它发的消息都沿着粗线走。',
      },
    },
    {
      says: {
        en: 'Cut the link between <n>A</n> and <n>C</n>: click it, and choose Cut.',
        zh: '切断 <n>A</n> 和 <n>C</n> 之间的链路：点它，再选“切断”。',
      },
      task: { until: [{ kind: 'link', link: 'A-C', cut: true }], actions: [{ kind: 'cut', link: 'A-C' }] },
    },
    {
      when: {
        note: 'link-state.originate-lost',
        slots: { node: 'A' },
        after: 8 * MILLISECOND,
        facts: [{ kind: 'underway', message: 'LinkStateUpdate', link: 'A-D' }],
      },
      says: {
        en: '<n>A</n> detects that the link is down, and tells the other routers.',
        zh: '<n>A</n> 发现链路断了，于是通知其他路由器。',
      },
    },
    {
      when: {
        note: 'probe.sent',
        after: 8 * MILLISECOND,
        facts: [
          { kind: 'underway', message: 'Probe', link: 'A-C' },
          { kind: 'link', link: 'A-C', cut: true },
        ],
      },
      says: {
        en: '<n>A</n> has not worked out a new route yet: this message still goes towards <n>C</n>, and is lost.',
        zh: '<n>A</n> 还没算出新的路由：这条消息仍然发往 <n>C</n>，因此丢失。',
      },
    },
    {
      when: { note: 'link-state.spf-longer', slots: { node: 'A' } },
      says: {
        en: 'Now <n>A</n> has computed the shortest paths again, without the link that was cut.',
        zh: '现在 <n>A</n> 从拓扑图中去掉断开的链路，重新算出了最短路径。',
      },
    },
    {
      when: { after: 10 * MILLISECOND, facts: [{ kind: 'underway', message: 'Probe', link: 'D-B' }] },
      says: {
        en: 'The next message goes via <n>D</n>. <n>A</n> computed this route itself: each router has a map of the whole network.',
        zh: '下一条消息走 <n>D</n>。这条路由是 <n>A</n> 自己算出来的：每台路由器都有全网的拓扑图。',
      },
    },
  ],
};
