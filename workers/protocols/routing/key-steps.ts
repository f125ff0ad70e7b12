import { say, type FamilySteps } from '../../core/model/presentation/key-steps.ts';
import { because, completeSteps, inA, inB, labelled, step } from '../shared/scenarios/key-steps.ts';
import { probeTracer } from './probe/tracer.ts';

const recomputed = say(
  '{node+} {node+:recomputes|recompute} routes with Dijkstra.',
  '{node+} 用 Dijkstra 算法重算路由。',
  'Each finds the cheapest paths on its own map, after a wait that is longer if the map has changed lately.',
  '各自先等一会儿，再按拓扑图求代价最小的路径；拓扑不久前变过，就等得更久。',
);
const arrived = step('probe.received', 'A probe from {from} arrives at {node}.', '{from} 的探测包到达 {node}。');
const startUp = [
  step(
    'link-state.hello-first',
    { since: 0 },
    'At the start, the routers find their neighbours with Hellos.',
    '启动时，路由器通过 Hello 发现邻居。',
  ),
  step('link-state.originate', 'Each router announces its own links.', '每台路由器通告自己的链路。'),
  step(
    'link-state.learn-first',
    'The announcements are flooded, so that all get the same map.',
    '通告泛洪到全网，让大家得到同一张拓扑图。',
  ),
  step(
    'link-state.spf-first',
    'From its map, each computes its routes with Dijkstra.',
    '各自根据拓扑图，用 Dijkstra 算法算出路由。',
  ),
  step(
    'probe.sent',
    { since: 11 },
    '{node} sends a probe to {to}, along the cheapest route.',
    '{node} 沿代价最小的路径向 {to} 发出探测包。',
  ),
  arrived,
];
const flooded = ['link-state.originate-lost', 'link-state.learn-lost'] as const;
const aroundCut = ['action.cut', 'lost.cut', ...flooded, 'link-state.spf-longer', 'probe.gap'] as const;
const neighboursFound = step(
  'dijkstra.find',
  { notes: 3 },
  'From u, the neighbours {to*} are {distance*} away.',
  '从 u 出发，到邻居 {to*} 的距离分别是 {distance*}。',
);

const viaNeighbour = [
  'to {to} via {from}: {told} + {cost} = {metric}',
  '经 {from} 到 {to}：{told} + {cost} = {metric}',
] as const;

export const keySteps: FamilySteps = {
  tracers: { probe: probeTracer },
  labels: {
    'link-state.originate-lost': ['link to {neighbour} is down', '到 {neighbour} 的链路断了'],
    'link-state.spf-longer': ['to {to}: {was} → {distance}', '到 {to}：{was} → {distance}'],
    'link-state.spf-lost': ['to {to}: {was} → ∞', '到 {to}：{was} → ∞'],
    'link-state.spf-gained': ['to {to}: ∞ → {distance}', '到 {to}：∞ → {distance}'],
    'link-state.dead': ['no Hello for {silence} s', '{silence} s 没收到 Hello'],
    'link-state.cost-changed': ['cost to {neighbour}: {was} → {cost}', '到 {neighbour} 的代价：{was} → {cost}'],
    'link-state.withdrawn': ['advertises cost {cost}', '通告代价 {cost}'],
    'link-state.elected': ['designated router: {designated}', '指定路由器：{designated}'],
    'probe.gap': ['probes missing: {skipped}', '{skipped} 个探测包未到'],
    'distance-vector.first': viaNeighbour,
    'distance-vector.longer': viaNeighbour,
    'distance-vector.shorter': viaNeighbour,
    'distance-vector.lost': ['to {to}: {infinity} = ∞', '到 {to}：{infinity} = ∞'],
    'path-vector.choose-only': ['only route: via {from}', '唯一路由：经 {from}'],
    'path-vector.choose-preferred': ['policy prefers {from}', '按策略优先经 {from}'],
  },
  sentences: {
    'link-state.carrier-lost': say(
      '{node+} {node+:notices|notice} that a link is dead.',
      '{node+} 发现链路断了。',
      'The news may have to wait: a router announces its links at most once in 5 s.',
      '通告不一定能马上发出：路由器每 5 s 最多通告一次。',
    ),
    'link-state.dead': say(
      '{node+} {node+:gives|give} up on a silent neighbour.',
      '{node+} 判定沉默的邻居已失效。',
      'No Hello has come for a whole dead interval.',
      '整个失效间隔内都没有收到 Hello。',
    ),
    'link-state.originate-lost': say(
      '{node+} {node+:writes|write} a new announcement, without the lost neighbour.',
      '{node+} 生成新的通告，其中不再有失联的邻居。',
      'The announcement, an LSA, lists the links that a router still has.',
      '这条通告叫 LSA，列出路由器现有的链路。',
    ),
    'link-state.learn-lost': say(
      'News that {origin+} {origin+:has|have} lost a neighbour is flooded to {node+:another router|other routers}.',
      '{origin+} 与邻居失联，消息泛洪到{node+:另一台|其他}路由器。',
      'Each router takes the link off its map, and passes the news on.',
      '每台路由器从自己的拓扑图中删去这条链路，再把消息传下去。',
    ),
    'link-state.originate-gained': say(
      '{node+} {node+:announces|announce} a working link.',
      '{node+} 通告有链路可用。',
    ),
    'link-state.learn-gained': say(
      'News of the working link reaches {node+:another router|other routers}.',
      '链路可用的消息传到{node+:另一台|其他}路由器。',
    ),
    'link-state.learn-cost': say(
      'News of the changed cost reaches {node+:another router|other routers}.',
      '代价变化的消息传到{node+:另一台|其他}路由器。',
    ),
    'link-state.spf-same': recomputed,
    'link-state.spf-longer': recomputed,
    'link-state.spf-shorter': recomputed,
    'link-state.spf-rerouted': recomputed,
    'link-state.spf-lost': recomputed,
    'link-state.spf-gained': recomputed,
    'probe.gap': say('Probes reach {node} again.', '探测包又能到达 {node} 了。'),
    'dijkstra.find': say(
      '{to} is reached via {via}, at distance {distance}.',
      '经 {via} 可以到达 {to}，距离为 {distance}。',
    ),
    'dijkstra.done': say(
      'No node is left: the tree of shortest paths from {source} is complete.',
      '队列已空，从 {source} 出发的最短路径树完成。',
    ),
    'dijkstra.settle': say(
      '{node} is the nearest node left: its distance {distance} is final.',
      '剩下的节点中 {node} 最近，距离确定为 {distance}。',
    ),
    'dijkstra.improve': say(
      '{to} is nearer via {via}: {distance} instead of {was}.',
      '经 {via} 到 {to} 更近：距离从 {was} 降到 {distance}。',
    ),
    'distance-vector.first': say(
      '{node} believes {from}, and reaches {to} at distance {metric}.',
      '{node} 采信 {from} 的通告，到 {to} 的距离记为 {metric}。',
    ),
    'distance-vector.longer': say(
      '{node} hears from {from}, and raises its distance to {to} to {metric}.',
      '{node} 收到 {from} 的通告，把到 {to} 的距离增加到 {metric}。',
    ),
    'distance-vector.shorter': say(
      '{node} changes its next hop for {to} to {from}: distance {metric}.',
      '{node} 把去 {to} 的下一跳改为 {from}，距离为 {metric}。',
    ),
    'distance-vector.lost': say(
      '{node+} {node+:gives|give} up on {to}: the distance is infinite.',
      '{node+} 放弃到 {to} 的路由：距离已是无穷大。',
    ),
  },
  named: completeSteps({
    'routing-abilene': { stepsBefore: startUp, answerAt: 'last-step', steps: aroundCut },
    'routing-two-ways': {
      stepsBefore: startUp,
      answerAt: 'last-step',
      steps: [
        'action.cut',
        'link-state.originate-lost',
        'lost.cut',
        'link-state.learn-lost',
        'link-state.spf-longer',
        'probe.gap',
      ],
    },
    'routing-grid': { stepsBefore: startUp, steps: aroundCut },
    'routing-nsfnet': {
      stepsBefore: startUp,
      steps: ['action.crash', ...flooded, 'lost.receiver-down', 'link-state.spf-lost', 'probe.gap'],
    },
    'routing-europe': {
      stepsBefore: startUp,
      answerAt: 'end',
      steps: [
        'action.cut',
        'link-state.originate-lost',
        'link-state.learn-lost',
        step('link-state.spf-longer', { node: 'GVA' }),
        labelled(['cost 3070 < 3110 via Paris', '代价 3070 < 经 Paris 的 3110'], step('probe.gap', { node: 'POZ' })),
      ],
    },
    'routing-equal-paths': {
      stepsBefore: startUp,
      answerAt: 'end',
      steps: [
        'action.cut',
        'link-state.originate-lost',
        labelled(
          ['M2 or M3: by hash, not load', '按哈希选 M2 或 M3，不看负载'],
          step('link-state.spf-longer', { node: 'L' }),
        ),
        'probe.gap',
      ],
    },
    'routing-fat-tree': {
      stepsBefore: startUp,
      answerAt: 'end',
      steps: ['action.crash', 'lost.receiver-down', ...flooded, 'link-state.spf-lost', 'probe.gap', 'probe.gap'],
    },
    'routing-arpanet-1969': {
      stepsBefore: startUp,
      steps: [
        step('action.set-link', 'The lines become faster, but no shorter.', '线路带宽提高，长度不变。'),
        step(
          'probe.sent',
          '{node} sends a probe of {size} bytes to {to}.',
          '{node} 向 {to} 发出 {size} 字节的探测包。',
          'At 50 kb/s, each line needed 80 ms just for that many bits.',
          '在 50 kb/s 下，每段线路光发送这些比特就要 80 ms。',
        ),
        step(
          'probe.received',
          'It reaches {node} after 11 ms, over the same distance.',
          '距离没变，11 ms 就到了 {node}。',
        ),
      ],
    },
    'routing-ring': {
      answerAt: 'last-step',
      stepsBefore: [
        'action.cut',
        'link-state.originate-lost',
        step(
          'link-state.spf-longer',
          { node: 'R1' },
          'R1 turns its probes round at once, towards R5.',
          'R1 立即改道，把探测包发往 R5。',
        ),
        step(
          'lost.ttl',
          'R5 still sends them back: they circle until they are dropped.',
          'R5 仍把它们发回来，探测包来回打转，直到被丢弃。',
        ),
        step(
          'link-state.spf-longer',
          { node: 'R5' },
          'R5 recomputes too, which ends the loop.',
          'R5 也重算了路由，环路消失。',
        ),
        'probe.gap',
      ],
      steps: [
        'action.cut',
        'lost.cut',
        'link-state.originate-lost',
        step(
          'link-state.spf-longer',
          { node: 'R5' },
          'R5 recomputes as soon as it hears the news, so no loop lasts.',
          'R5 一收到消息就重算路由，环路不会持续。',
        ),
        'probe.gap',
      ],
    },
    'routing-two-cuts': {
      stepsBefore: [
        'action.partition',
        'link-state.spf-lost',
        'lost.no-route',
        'action.restore',
        'link-state.originate-gained',
        step('link-state.spf-gained', '{node+} route across it again.', '{node+} 的路由重新经过这条链路。'),
        'probe.gap',
      ],
      steps: [
        'action.restore',
        labelled(['maps exchanged first', '先交换拓扑图'], 'link-state.full'),
        'link-state.originate-gained',
        'link-state.learn-gained',
        'link-state.spf-gained',
        'probe.gap',
      ],
    },
    'routing-flapping-link': {
      stepsBefore: [
        'action.cut',
        'link-state.spf-longer',
        'action.restore',
        'link-state.originate-wait',
        step(
          'link-state.spf-shorter',
          { node: 'A' },
          'A moves its traffic back onto the unsteady link.',
          'A 又把流量切回这条不稳定的链路。',
        ),
        'lost.cut',
        'probe.gap',
      ],
      steps: [
        'link-state.cost-changed',
        'link-state.learn-cost',
        labelled(
          ['to B: 30 via D < 60 via C', '到 B：经 D 30 < 经 C 60'],
          step(
            'link-state.spf-longer',
            { node: 'A' },
            'A moves its traffic to the path via D.',
            'A 把流量切到经过 D 的路径。',
          ),
        ),
        'action.cut',
        arrived,
      ],
    },
    'routing-lost-hello': {
      steps: [
        'action.cut',
        inB('link-state.dead'),
        inB('link-state.spf-longer'),
        inB('probe.gap'),
        inA('link-state.dead'),
        inA('link-state.spf-longer'),
        inA('probe.gap'),
      ],
    },
    'routing-maintenance': {
      answerAt: 'last-step',
      stepsBefore: [
        'action.crash',
        'lost.receiver-down',
        'link-state.originate-lost',
        'link-state.learn-lost',
        'link-state.spf-lost',
        'probe.gap',
      ],
      steps: [
        'link-state.withdrawn',
        'link-state.learn-cost',
        'link-state.spf-longer',
        'action.crash',
        arrived,
        'action.restart',
        'lost.no-route',
      ],
    },
    'routing-designated-router': {
      stepsBefore: [
        'link-state.elected-self',
        'link-state.elected-backup',
        'link-state.network',
        'action.crash',
        'link-state.dead',
        'link-state.elected-self',
        'link-state.elected-backup',
      ],
      steps: [
        'action.restart',
        labelled(
          ['R4 is DR already, and stays', 'R4 已是 DR，继续留任'],
          step('link-state.elected', { node: 'R5', form: null }),
        ),
        'link-state.network-flush',
        step('link-state.network', { node: 'R4' }),
      ],
    },
    'routing-two-areas': {
      steps: ['action.cut', 'lost.cut', ...flooded, 'link-state.spf-longer'],
      stepsBefore: [
        'action.cut',
        'link-state.originate-lost',
        'link-state.learn-lost',
        'link-state.spf-longer',
        'link-state.summary',
        'link-state.summary-route',
        'probe.gap',
      ],
    },
    'routing-ospf-and-rip': {
      steps: [
        'action.cut',
        inA('link-state.learn-lost'),
        inA('link-state.spf-longer'),
        inA('probe.gap'),
        inB('distance-vector.lost', { node: 'A' }),
        inB('distance-vector.first', { node: 'A' }),
        inB('probe.gap'),
      ],
    },
    'routing-count-to-infinity': {
      steps: [
        'action.cut',
        inA('distance-vector.first'),
        inA('distance-vector.longer'),
        inA('distance-vector.longer'),
        inA('distance-vector.lost'),
        inB('distance-vector.lost'),
      ],
    },
    'routing-loop-of-three': {
      answerAt: 'end',
      steps: [
        'action.cut',
        'distance-vector.carrier-lost',
        because(
          'distance-vector.lost',
          'Both have heard the warning, so neither has an old route to offer.',
          '两者都收到了坏消息，谁也没有旧路由可传。',
        ),
      ],
      stepsBefore: [
        'action.cut',
        step('lost.loss', 'The warning of C to B is lost.', 'C 发给 B 的坏消息丢了。'),
        'distance-vector.first',
        'distance-vector.first',
        'distance-vector.longer',
        'distance-vector.longer',
        'distance-vector.lost',
      ],
    },
    'routing-bad-news': {
      steps: [
        step('action.set-link', 'The cost of x–y rises from 4 to 60.', 'x–y 的代价从 4 涨到 60。'),
        inA('distance-vector.shorter', { node: 'y' }),
        inA('distance-vector.longer', { node: 'z' }),
        inA('distance-vector.longer', { node: 'y' }),
        inA('distance-vector.shorter', { node: 'z' }),
        inB('distance-vector.shorter', { node: 'z' }),
        inB('distance-vector.shorter', { node: 'y' }),
      ],
    },
    'routing-policies-agree': {
      stepsBefore: [
        'path-vector.choose-only',
        'path-vector.choose-preferred',
        'path-vector.choose-preferred',
        'path-vector.choose-only',
      ],
      steps: [
        'action.cut',
        labelled(['policy rejects the other routes', '其余路由都被策略拒绝'], 'path-vector.lost'),
        'path-vector.choose-only',
        'path-vector.choose-preferred',
      ],
    },
    'routing-policies-two-outcomes': {
      steps: [
        'action.crash',
        'action.restart',
        'path-vector.choose-only',
        'path-vector.choose-preferred',
        'path-vector.choose-preferred',
        step(
          'path-vector.choose-only',
          '2 hears first that 1 goes through it, and falls back on its direct link.',
          '2 先得知 1 的路由经过自己，只好退回直连链路。',
        ),
      ],
      stepsBefore: [
        'path-vector.choose-only',
        'path-vector.choose-preferred',
        'path-vector.choose-preferred',
        step('path-vector.choose-only', '{node} falls back on its direct link.', '{node} 退回直连链路。'),
      ],
    },
    'routing-policies-never-settle': {
      steps: [
        'action.cut',
        step(
          'path-vector.carrier-lost',
          { node: '1' },
          '1 can no longer go through 3, and has only its direct link.',
          '1 不能再绕道 3，只剩直连链路。',
        ),
        step('path-vector.choose-only', { node: '3' }),
      ],
      stepsBefore: [
        step('path-vector.choose-only', '{node+} each take their direct link to 0.', '{node+} 各自选择直连 0 的链路。'),
        step(
          'path-vector.choose-preferred',
          { notes: 3 },
          '{node+} each prefer the way through a neighbour.',
          '{node+} 都更愿意绕道邻居。',
        ),
        'path-vector.choose-only',
        'path-vector.choose-only',
        'path-vector.choose-preferred',
        'path-vector.choose-only',
        'path-vector.choose-preferred',
      ],
    },
    'routing-leak': {
      steps: [
        step(
          'path-vector.choose-only',
          { node: 'Shop', to: 'Museum' },
          'Shop learns a route to Museum from its provider East.',
          'Shop 从提供商 East 学到去 Museum 的路由。',
          'A customer should not offer such a route to another provider.',
          '客户不该把这样的路由通告给另一家提供商。',
        ),
        step(
          'path-vector.choose-only',
          { node: 'West', to: 'Museum' },
          'West reaches Museum through its peer East.',
          'West 经对等方 East 到达 Museum。',
        ),
        labelled(
          ['customer before peer', '客户优先于对等方'],
          inB(
            'path-vector.choose-preferred',
            { node: 'West', to: 'Museum' },
            'Shop leaks its route to West, which prefers it: {path}.',
            'Shop 把路由泄露给 West，West 优先选用了它：{path}。',
            'A route from a paying customer goes before a shorter one from a peer.',
            '付费客户的路由优先，哪怕对等方的更短。',
          ),
        ),
        inB(
          'path-vector.choose-only',
          { node: 'School', to: 'Museum' },
          'The traffic of School now crosses Shop too.',
          'School 的流量也跟着绕经 Shop。',
        ),
      ],
    },
    'routing-textbook': {
      stepsBefore: [
        neighboursFound,
        step('dijkstra.settle', { node: 'x' }),
        'dijkstra.improve',
        step(
          'dijkstra.settle',
          { notes: 2 },
          '{node+} are nearest now: their distance {distance} is final.',
          '现在 {node+} 最近，距离确定为 {distance}。',
        ),
        'dijkstra.improve',
        step('dijkstra.find', { to: 'z' }),
        step(
          'dijkstra.settle',
          { node: 'z' },
          'z is settled at distance {distance}: the way is u, x, y, z.',
          'z 的距离确定为 {distance}，路径是 u、x、y、z。',
        ),
      ],
      steps: [
        'action.cut',
        neighboursFound,
        step('dijkstra.settle', { node: 'x' }),
        'dijkstra.improve',
        step('dijkstra.find', { to: 'y' }),
        step('dijkstra.improve', { to: 'z' }),
        step('dijkstra.settle', { node: 'z' }),
      ],
    },
  }),
};
