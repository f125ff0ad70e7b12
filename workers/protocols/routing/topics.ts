import type { Topic } from '../../core/model/presentation/topic.ts';

export const topics: readonly Topic[] = [
  {
    name: { en: 'Dijkstra', zh: 'Dijkstra' },
    aliases:
      'shortest path, SPF, shortest path first, relaxation, graph algorithm, 最短路径, 迪杰斯特拉, 戴克斯特拉, 狄克斯特拉, 松弛',
    scenarios: ['routing-textbook', 'routing-two-ways', 'routing-grid'],
    listed: true,
  },
  {
    name: { en: 'Link-State (OSPF)', zh: '链路状态（OSPF）' },
    aliases:
      'OSPF, link state, IS-IS, LSA, flooding, IGP, dynamic routing, routing protocol, 链路状态, 链路状态数据库, 拓扑图, 泛洪, 洪泛, 动态路由, 路由协议, intra-AS routing, intradomain routing, interior gateway protocol, 内部网关协议, 开放最短路径优先',
    scenarios: ['routing-abilene', 'routing-two-ways'],
    protocol: 'link-state',
    listed: true,
  },
  {
    name: { en: 'RIP', zh: 'RIP' },
    aliases:
      'distance vector, Bellman-Ford, count to infinity, split horizon, poison reverse, 距离向量, 距离矢量, 无穷计数, 水平分割, 毒性逆转',
    scenarios: ['routing-count-to-infinity', 'routing-ospf-and-rip'],
    protocol: 'distance-vector',
    listed: true,
  },
  {
    name: { en: 'BGP', zh: 'BGP' },
    aliases:
      'path vector, border gateway protocol, autonomous system, AS path, routing policy, peering, interdomain routing, 路径向量, 边界网关协议, 自治系统, 路由策略, inter-AS routing, exterior gateway protocol, 外部网关协议, 域间路由',
    scenarios: ['routing-policies-agree'],
    protocol: 'path-vector',
    listed: true,
  },
  {
    name: { en: 'ECMP', zh: '等价多路径' },
    aliases: 'equal-cost multipath, multipath, flow hashing, 等价路由',
    scenarios: ['routing-equal-paths', 'routing-grid', 'routing-fat-tree'],
  },
  {
    name: { en: 'Data centre network', zh: '数据中心网络' },
    aliases: 'data center, fat tree, Clos, leaf-spine, 胖树',
    scenarios: ['routing-fat-tree'],
  },
  {
    name: { en: 'Routing loop', zh: '路由环路' },
    aliases: 'micro-loop, TTL expired, forwarding loop, 微环路',
    scenarios: ['routing-ring', 'routing-count-to-infinity', 'routing-loop-of-three'],
  },
  {
    name: { en: 'Convergence', zh: '路由收敛' },
    aliases: 'reconvergence, link failure, failover, reroute, 收敛, 链路故障',
    scenarios: [
      'routing-abilene',
      'routing-two-cuts',
      'routing-lost-hello',
      'routing-ospf-and-rip',
      'routing-bad-news',
    ],
  },
  {
    name: { en: 'Link flapping', zh: '链路抖动' },
    aliases: 'route flap, SPF throttling, back-off, 路由震荡, 链路震荡',
    scenarios: ['routing-flapping-link', 'routing-policies-never-settle'],
  },
  {
    name: { en: 'Failure detection', zh: '故障检测' },
    aliases: 'hello, dead interval, keepalive, 失效间隔',
    scenarios: ['routing-lost-hello'],
  },
  {
    name: { en: 'Route leak', zh: '路由泄露' },
    aliases: 'BGP hijack, valley-free, Gao-Rexford, 路由泄漏, 路由劫持',
    scenarios: ['routing-leak'],
  },
  {
    name: { en: 'Network partition', zh: '网络分区' },
    aliases: 'netsplit, 网络分裂',
    scenarios: ['routing-two-cuts'],
  },
  {
    name: { en: 'Routing', zh: '路由' },
    aliases:
      'network layer, forwarding, router, routing table, control plane, IP, 路由选择, 选路, 网络层, 转发, 路由器, 路由表, 控制平面',
    scenarios: [
      'routing-abilene',
      'routing-two-ways',
      'routing-textbook',
      'routing-count-to-infinity',
      'routing-policies-agree',
    ],
  },
  {
    name: { en: 'Hierarchical routing', zh: '层次路由' },
    aliases: 'OSPF area, 分层路由, 区域划分',
    scenarios: ['routing-two-areas'],
  },
];

export const variants = [
  ['routing-abilene', 'routing-two-ways', 'routing-nsfnet', 'routing-europe', 'routing-two-cuts'],
  ['routing-textbook'],
  ['routing-ring', 'routing-flapping-link', 'routing-lost-hello', 'routing-maintenance'],
  ['routing-count-to-infinity', 'routing-loop-of-three', 'routing-bad-news', 'routing-ospf-and-rip'],
  ['routing-policies-never-settle', 'routing-policies-agree', 'routing-policies-two-outcomes', 'routing-leak'],
  ['routing-equal-paths', 'routing-grid', 'routing-fat-tree'],
  ['routing-two-areas', 'routing-designated-router'],
];
