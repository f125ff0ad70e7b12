import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { diamond, linkStateWithProbe, routingScenario, usualParameters } from './build.ts';

/** The smallest network in which there is a choice: two ways from A to B, one of them shorter. */
export const twoWays = routingScenario({
  id: 'routing-two-ways',
  text: {
    en: {
      title: 'Routing: two paths from A to B',
      watch:
        'A sends B a message every 200 ms. The path via C costs 20 and the path via D costs 30, so everything goes via C.',
      try: 'Cut the link between A and C. How many messages are lost before A switches to the other path?',
    },
    zh: {
      title: '路由：从 A 到 B 的两条路',
      watch: 'A 每 200 ms 给 B 发一条消息。经过 C 的路径代价是 20，经过 D 的是 30，所以消息都走 C。',
      try: '切断 A 和 C 之间的链路。A 改走另一条路之前，会丢掉几条消息？',
    },
  },
  suggestion: { do: [{ kind: 'cut', link: 'A-C' }], expect: ['failed >= 1', 'state = healthy'] },
  ...diamond({ latency: 20 * MILLISECOND }, { width: 400, height: 200 }),
  processes: linkStateWithProbe('A', 'B', { spfInitial: 300 * MILLISECOND }, { interval: 200 * MILLISECOND }),
  parameters: usualParameters,
  horizon: 30 * SECOND,
  opening: { time: 11 * SECOND, speed: 0.05, select: 'A' },
});
