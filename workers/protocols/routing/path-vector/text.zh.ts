/** 对路径向量路由每一步的说明。 */
export const texts = {
  'path-vector.on-graphs': '每个节点是一个自治系统：它向邻居通告完整的路径，并拒绝包含自己的路径。',
  'path-vector.link.customer': '{node} 的客户',
  'path-vector.link.peers': '对等',
  'path-vector.node.network': '网络',
  'path-vector.start.sentence': '<n>{node}</n> 向邻居发送 Open 消息，请求建立会话。',
  'path-vector.start.why': '<v>邻居</v>= <b>{neighbours}</b>',
  'path-vector.open.sentence': '<n>{node}</n> 收到 <n>{neighbour}</n> 的 Open 消息，双方建立会话并交换路由。',
  'path-vector.keepalive.sentence': '<n>{node}</n> 向邻居发送 Keepalive，保持会话。',
  'path-vector.keepalive.why': '<v>邻居</v>= <b>{neighbours}</b>',
  'path-vector.kept.sentence': '<n>{node}</n> 收到 <n>{from}</n> 的更新，最优路由不变。',
  'path-vector.kept.why': '<v>涉及的目的地</v>= <b>{offers}</b>',
  'path-vector.gap.sentence': '<n>{node}</n> 发现 <n>{neighbour}</n> 发来的消息有缺失，于是重置会话。',
  'path-vector.hold-expired.sentence':
    '<n>{node}</n> 已有 {silence} s 没有收到 <n>{neighbour}</n> 的消息，于是关闭会话。',
  'path-vector.carrier-lost.sentence': '<n>{node}</n> 检测不到 <n>{neighbour}</n> 的载波，经过该邻居的路由全部失效。',
  'path-vector.carrier-back.sentence': '<n>{node}</n> 又检测到 <n>{neighbour}</n> 的载波，开始新的会话。',
  'path-vector.cost-changed.sentence': '从 <n>{node}</n> 到 <n>{neighbour}</n> 的链路，代价由 {was} 变为 {cost}。',
  'path-vector.lost.sentence': '<n>{node}</n> 已没有到 <n>{to}</n> 的路由。',
  'path-vector.lost.why': '<v>原来</v>= <b>{was}</b>',
  'path-vector.choose-only.sentence': '<n>{node}</n> 选用到 <n>{to}</n> 唯一可用的路由：{path}。',
  'path-vector.choose-only.why': '<v>代价</v>= <b>{cost}</b>',
  'path-vector.choose-preferred.sentence':
    '<n>{node}</n> 按自己的策略，优先选用经 <n>{from}</n> 到 <n>{to}</n> 的路由：{path}。',
  'path-vector.choose-preferred.why': '<v>它自己的策略</v>把 <b>{path}</b> 排在 <b>{other}</b> 之前，不看代价',
  'path-vector.choose-shorter.sentence':
    '在到 <n>{to}</n> 的优先级最高的路由中，<n>{node}</n> 选用代价最小的一条：{path}。',
  'path-vector.choose-shorter.why': '<v>代价</v>= <b>{cost}</b> < <b>{other}</b> 的 <b>{otherCost}</b>',
  'path-vector.choose-equal.sentence':
    '到 <n>{to}</n> 的两条路由代价相同，<n>{node}</n> 先比跳数，再比邻居的名字，选用 {path}。',
  'path-vector.choose-equal.why': '<v>代价</v>= <b>{cost}</b>，与 <b>{other}</b> 相同',
  'path-vector.choose-shorter-path.sentence':
    '在到 <n>{to}</n> 的优先级最高的路由中，<n>{node}</n> 选用 AS 路径最短的一条：{path}。',
  'path-vector.choose-shorter-path.why': '<v>长度</v>= <b>{cost}</b> < <b>{other}</b> 的 <b>{otherCost}</b>',
  'path-vector.choose-equal-path.sentence':
    '到 <n>{to}</n> 的两条 AS 路径一样长，<n>{node}</n> 按邻居的名字选用 {path}。',
  'path-vector.choose-equal-path.why': '<v>长度</v>= <b>{cost}</b>，与 <b>{other}</b> 相同',
  'path-vector.timer.keepalive.next': '{node} 发送 Keepalive',
  'path-vector.timer.advertise.next': '{node} 可以发送下一次更新',
  'path-vector.panel.ways': '路径',
  'path-vector.panel.ways.chosen': '粗体为选中的',
  'path-vector.column.path': '途经的网络',
  'invariant.path-vector.settles': '路由不振荡',
  'invariant.path-vector.settles.broken': '<n>{node}</n> 已经第 {times} 次选中 {path}：路由在振荡。',
  'invariant.path-vector.no-valleys': '路由符合无谷原则：没有无偿的中转',
  'invariant.path-vector.no-valleys.broken':
    '在 <n>{node}</n> 的一条路由上，<n>{through}</n> 为两个网络中转流量，而两者都不是它的客户。',
  'invariant.path-vector.routes-exist': '每条路由都真实存在',
  'invariant.path-vector.routes-exist.broken':
    '<n>{node}</n> 仍保留着到 <n>{to}</n> 的路由 {path}，但这条路径已经不存在。',
  'invariant.path-vector.routes-optimal': '没有策略时，每条路由都是最短路径',
  'invariant.path-vector.routes-optimal.broken':
    '从 <n>{node}</n> 到 <n>{to}</n> 的路由不是最短的：应为 {expected}，实为 {found}。',
  'metric.stableOutcomes': '网络能够稳定下来的状态数',
  'rule.tells-everybody': '经过对等方和提供商的路径，只告诉客户',
  'setting.path-vector.aigp': '链路代价优先于 AS 路径长度（AIGP）',
  'setting.path-vector.leaks': '泄漏路由的网络',
  'setting.path-vector.advertisementInterval': '两次更新的间隔',
  'setting.path-vector.destination': '显示的目的网络',
  'setting.leaks."".short': '无泄漏',
  'setting.leaks.short': '{value} 泄漏',
} as const;
