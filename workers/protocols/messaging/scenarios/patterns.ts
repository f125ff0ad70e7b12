/** Point to point, publish/subscribe and broadcast: three networks on one clock. */
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import type { JsonObject } from '../../../core/util/json.ts';
import { linkParameters, parametersFor, type ScenarioBasics } from '../../shared/scenarios/builder.ts';
import { countOf } from '../../shared/scenarios/question.ts';
import { linksBetween, linksNamed, placed } from '../../shared/scenarios/topology.ts';
import { messageScenario, patternsCluster } from './build.ts';

const direction = { latency: 20 * MILLISECOND, bandwidth: 0 };
const [partners, subscribers, everybody] = [
  ['A', 'B', 'C', 'D'],
  ['E', 'F', 'G', 'H'],
  ['W', 'X', 'Y', 'Z'],
] as const;

const nodes = [
  ...placed(['S', 120, 0], ['P', 480, 0], ['M', 480, 110], ['T', 840, 0]),
  ...[partners, subscribers, everybody].flatMap((group, column) =>
    group.flatMap((id, at) => placed([id, 360 * column + 80 * at, 220])),
  ),
];

type Draft = ScenarioBasics & {
  readonly config: JsonObject;
  /** Further settings of publish/subscribe, and of the broadcast. */
  readonly own?: readonly [JsonObject, JsonObject];
  readonly moreLinks?: readonly string[];
};

function threePatterns({ config, own = [{}, {}], moreLinks = [], ...rest }: Draft): Scenario {
  const links = [
    ...linksBetween(['S'], partners, direction),
    ...linksBetween(['M'], ['P', ...subscribers], direction),
    ...linksBetween(['T'], everybody, direction),
    ...linksNamed(moreLinks, direction),
  ];
  return messageScenario({
    topology: { nodes, links },
    processes: [
      patternsCluster('direct', ['S'], partners, config),
      patternsCluster('topic', ['P'], subscribers, { ...config, pattern: 'publish-subscribe', ...own[0] }, ['M']),
      patternsCluster('all', ['T'], everybody, { ...config, pattern: 'broadcast', ...own[1] }),
    ],
    parameters: [
      ...parametersFor('patterns', ['manner', 'rate', 'handling', 'room', 'spread']),
      ...linkParameters(['latency', 'loss'], links[0]!.directions[0]),
    ],
    ...rest,
  });
}

export const whoGetsIt = threePatterns({
  id: 'message-patterns',
  text: {
    en: {
      title: 'Point to point, publish/subscribe, broadcast',
      watch: 'S sends to one receiver, P to whoever has subscribed to the topic, and T to all.',
      try: 'If the link from T to X is cut, does X still get the broadcasts?',
    },
    zh: {
      title: '点对点、发布/订阅与广播',
      watch: 'S 发给一个接收方，P 发给订阅了该主题的节点，T 发给所有节点。',
      try: '如果 T 到 X 的链路断了，X 还能收到广播吗？',
    },
  },
  suggestion: {
    label: { en: 'Cut T–X', zh: '切断 T–X' },
    do: [{ kind: 'cut', link: 'T-X' }],
    answer: {
      en: 'Yes. Its neighbours pass each message on, so a copy that was wasted before now brings it.',
      zh: '能。邻居会转发每条消息，原来多余的副本现在派上了用场。',
    },
    figures: [
      countOf('got', 'patterns.handled', { node: 'X' }, 'X gets', 'X 收到'),
      countOf('wasted', 'patterns.known', 'Wasted copies', '多余的副本'),
    ],
    expect: ['got > 0', 'got = before', 'wasted < before'],
  },
  // The first messages go one after the other.
  config: { manner: 'asynchronous', rate: 5, handling: [MILLISECOND] },
  own: [
    { start: 40 * MILLISECOND, topics: ['orders'], filters: ['orders', 'news', 'news', 'orders'] },
    { start: 100 * MILLISECOND },
  ],
  moreLinks: ['W-X', 'X-Y', 'Y-Z'],
  horizon: 1.18 * SECOND,
  opening: { time: 10 * MILLISECOND, speed: 0.02 },
});

export const whoWaits = threePatterns({
  id: 'message-who-waits',
  text: {
    en: {
      title: 'Three patterns: a sender that waits for slow receivers',
      watch: 'Each sender waits for its answers. The last receiver of each group needs 300 ms for a message.',
      try: 'If the senders go on without waiting, does every message still arrive?',
    },
    zh: {
      title: '三种通信模式：发送方等待慢的接收方',
      watch: '每个发送方都要等到应答。每组最后一个接收方处理一条消息要 300 ms。',
      try: '如果发送方不再等待，每条消息还都能送达吗？',
    },
  },
  suggestion: {
    label: { en: 'Send asynchronously', zh: '改为异步发送' },
    set: { manner: 'asynchronous' },
    answer: {
      en: 'No. The queues of the slow receivers fill up, and {dropped} messages find no room.',
      zh: '不能。慢的接收方队列排满，有 {dropped} 条消息被丢弃。',
    },
    figures: [countOf('dropped', 'patterns.full', 'Dropped', '被丢弃')],
    expect: ['dropped > 0', 'before.dropped = 0'],
  },
  config: {
    rate: 10,
    handling: [10, 10, 10, 300].map((time) => time * MILLISECOND),
    room: 8,
    timeout: 2 * SECOND,
  },
  horizon: 3 * SECOND,
  opening: { time: 35 * MILLISECOND, speed: 0.05 },
});
