/** Two databases far apart that both take writes, each with a client beside it. */
import type { JsonObject } from '../../../core/util/json.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { MILLISECOND, SECOND } from '../../../core/model/time.ts';
import { happens, parametersFor, scenarioOf, violates, type ScenarioBasics } from '../../shared/scenarios/builder.ts';
import { link, nodesOf } from '../../shared/scenarios/topology.ts';
import { multiPrimarySettings } from '../multi-primary/settings.ts';

const near = { latency: 5 * MILLISECOND };
const far = { latency: 40 * MILLISECOND };

type Draft = ScenarioBasics & {
  readonly config?: JsonObject;
};

function multiPrimaryScenario({ id, text, config = {}, ...rest }: Draft): Scenario {
  return scenarioOf(
    {
      id,
      family: 'application',
      text,
      topology: {
        nodes: [{ id: 'M', label: 'Mia' }, { id: 'L', label: 'Leo' }, ...nodesOf(['east', 'west'])],
        links: [link('M', 'east', near), link('L', 'west', near), link('east', 'west', far)],
      },
      processes: [
        {
          protocol: 'multi-primary',
          nodes: 'all',
          config: { servers: ['east', 'west'], clients: ['M', 'L'], ...config },
        },
      ],
      parameters: parametersFor('multi-primary', ['resolution', 'items', 'antiEntropy']),
      horizon: 8 * SECOND,
      ...rest,
    },
    { 'multi-primary': multiPrimarySettings },
  );
}

const split = [
  happens('the databases are cut apart', 2 * SECOND, { kind: 'cut', link: 'east-west' }),
  happens('they are connected again', 4100 * MILLISECOND, { kind: 'restore', link: 'east-west' }),
];

export const twoPrimaries = multiPrimaryScenario({
  id: 'application-two-primaries',
  text: {
    en: {
      title: 'Multi-primary: two databases, one cart',
      watch:
        'Mia and Leo share a shopping cart, and each changes it in the database nearby. A cut separates the databases, and both keep accepting writes. Afterwards the later timestamp wins, and the other cart’s changes are lost.',
      try: 'When “saved items lost” appears at the top left, click it to trace the loss back to the cut. Then merge the carts item by item: nothing is lost.',
    },
    zh: {
      title: '多主复制：两个库，一个购物车',
      watch:
        'Mia 和 Leo 共用一个购物车，各自在附近的数据库里修改。两个数据库断开后，两边照常写入。恢复后以时间戳较晚的购物车为准，另一边的修改就丢了。',
      try: '左上角提示商品丢失时，点击它，一路追溯到断线。再改为逐项合并购物车：就不会丢了。',
    },
  },
  suggestion: {
    label: { en: 'Merge item by item', zh: '逐项合并' },
    set: { resolution: 'set' },
    expect: [{ kind: 'check', invariant: 'multi-primary.kept', violated: false }],
  },
  interventions: split,
  opening: { time: 1900 * MILLISECOND, speed: 0.2 },
});

export const whoMerges = multiPrimaryScenario({
  id: 'application-siblings',
  text: {
    en: {
      title: 'Multi-primary: removed items come back',
      watch:
        'A cut separates two primaries. In A they keep both versions of the cart and a client takes their union, so removed items come back. In B the cart is a set that merges item by item, so removals hold.',
      try: 'When “removed items came back” appears in A, click it to see which database missed the removal.',
    },
    zh: {
      title: '多主复制：删掉的商品又回来了',
      watch:
        '两个主库之间的链路被切断。A 保留购物车的两个版本，由客户端取并集，于是删掉的商品又出现了。B 的购物车是逐件合并的集合，删除不会被撤销。',
      try: '等 A 中显示“删掉的商品又出现”后点击这条提示，看看哪个数据库错过了删除。',
    },
  },
  suggestion: { at: 5 * SECOND, open: 'checks', expect: [violates('multi-primary.removed')] },
  config: { resolution: 'siblings' },
  interventions: split,
  opening: { time: 3500 * MILLISECOND, speed: 0.2, beside: { resolution: 'set' } },
});

export const fastClock = multiPrimaryScenario({
  id: 'application-fast-clock',
  text: {
    en: {
      title: 'Last write wins: a fast clock discards writes',
      watch:
        'The later timestamp wins, and from 2.3 s on the clock of the database “west” is two seconds ahead. Once west has written, Mia’s changes on “east” look older: they are confirmed as saved, but discarded.',
      try: 'Order the writes by vector clocks: they do not depend on the time of day, so nothing is lost.',
    },
    zh: {
      title: '最后写入胜出：偏快的时钟吞掉写入',
      watch:
        '冲突时以时间戳较晚的为准，而 west 的时钟在 2.3 s 时被拨快了两秒。west 再写入之后，Mia 在 east 上的修改都显示“已保存”，却因为时间戳显得更旧而被丢弃。',
      try: '改用向量时钟判断写入的先后：它不依赖物理时间，所以不会丢失修改。',
    },
  },
  suggestion: {
    label: { en: 'Use vector clocks', zh: '改用向量时钟' },
    set: { resolution: 'siblings' },
    expect: [{ kind: 'check', invariant: 'multi-primary.kept', violated: false }],
  },
  interventions: [
    happens('the clock of west is set', 2300 * MILLISECOND, { kind: 'set-clock', node: 'west', offset: 2 * SECOND }),
  ],
  opening: { time: 1900 * MILLISECOND, speed: 0.2 },
});
