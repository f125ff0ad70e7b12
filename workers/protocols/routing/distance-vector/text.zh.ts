import type { Translation } from '../../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

/** Chinese captions and labels for distance-vector routing. */
export const texts = {
  'distance-vector.badge': '到 {to}：{distance}',
  'distance-vector.message.Response': '路由更新',
  'distance-vector.message.Request': '路由请求',
  'distance-vector.on-graphs': '每台路由器向邻居通告自己的距离向量，并在收到的距离上加上链路代价。',
  'distance-vector.update.sentence': '<n>{node}</n> 的定期更新时间到了：在每条可用的链路上发送路由表。',
  'distance-vector.update.why': '<v>条目</v>= <b>{entries}</b>；可用链路：<b>{neighbours}</b>',
  'distance-vector.triggered.sentence': '<n>{node}</n> 的路由表变了，要在每条可用的链路上发送触发更新。',
  'distance-vector.triggered.why': '<v>变化</v>= <b>{entries}</b>；可用链路：<b>{neighbours}</b>',
  'distance-vector.advertised.sentence': '<n>{node}</n> 向 <n>{to}</n> 发送了一条路由更新。',
  'distance-vector.advertised.why': '<v>条目</v>= <b>{entries}</b>',
  'distance-vector.asked.sentence': '<n>{from}</n> 请求路由表，<n>{node}</n> 把表发给了它。',
  'distance-vector.asked.why': '<v>条目</v>= <b>{entries}</b>',
  'distance-vector.same.sentence': '<n>{node}</n> 收到 <n>{from}</n> 通告的距离，自己的路由表不变。',
  'distance-vector.same.why': '<v>条目</v>= <b>{entries}</b>',
  'distance-vector.first.sentence':
    '<n>{from}</n> 通告了到 <n>{to}</n> 的路由。<n>{node}</n> 原本没有，于是采用，距离为 {metric}。',
  'distance-vector.first.why': '<v>到 {to} 的距离</v>= {from} 通告的 <b>{told}</b> + <b>{cost}</b> = <b>{metric}</b>',
  'distance-vector.shorter.sentence': '经 <n>{from}</n> 去 <n>{to}</n> 更近，<n>{node}</n> 改用这条路由。',
  'distance-vector.shorter.why':
    '<v>到 {to} 的距离</v>= {from} 通告的 <b>{told}</b> + <b>{cost}</b> = <b>{metric}</b> < <b>{was}</b>',
  'distance-vector.longer.sentence':
    '经 <n>{from}</n> 到 <n>{to}</n> 的距离变大了。<n>{from}</n> 是这条路由的下一跳，所以 <n>{node}</n> 必须采用新距离。',
  'distance-vector.longer.why':
    '<v>到 {to} 的距离</v>= {from} 通告的 <b>{told}</b> + <b>{cost}</b> = <b>{metric}</b>，原来是 <b>{was}</b>',
  'distance-vector.lost.sentence':
    '<n>{node}</n> 到 <n>{to}</n> 的路由失效：经 <n>{from}</n> 的距离已达到 {infinity}，即无穷大。',
  'distance-vector.lost.why':
    '<v>到 {to} 的距离</v>= {from} 通告的 <b>{told}</b> + <b>{cost}</b> ≥ <b>{infinity}</b>：距离最多只数到这个上限',
  'distance-vector.other.sentence': '<n>{node}</n> 到 <n>{to}</n> 的下一跳有变化，距离不变。',
  'distance-vector.other.why': '<v>到 {to} 的距离</v>= <b>{metric}</b>，和原来一样',
  'distance-vector.distance.sentence': '<n>{node}</n> 的路由表中，到 <n>{to}</n> 的距离现在是 {metric}。',
  'distance-vector.timeout.sentence': '<n>{node}</n> 到 <n>{to}</n> 的路由 {silence} s 没有得到更新，已超时失效。',
  'distance-vector.timeout.why': '<v>放弃</v>= <b>{changed}</b>；超时 <b>{silence}</b> s',
  'distance-vector.forgotten.sentence': '垃圾回收定时器到期，<n>{node}</n> 删除了不可达的路由。',
  'distance-vector.forgotten.why': '<v>删除</v>= <b>{count}</b>',
  'distance-vector.checked.sentence': '<n>{node}</n> 检查有没有超时的路由。',
  'distance-vector.checked.why': '<v>其他路由器的条目</v>= <b>{entries}</b>',
  'distance-vector.carrier-lost.sentence': '<n>{node}</n> 的一条链路失去载波，经过它的路由全部失效。',
  'distance-vector.carrier-lost.why': '<v>链路</v>= <b>{link}</b>；变化的路由：<b>{changed}</b>',
  'distance-vector.carrier-back.sentence': '<n>{node}</n> 又检测到 <n>{neighbour}</n> 的载波，于是向它请求路由表。',
  'distance-vector.cost-changed.sentence':
    '<n>{node}</n> 的一条链路代价改变，收到邻居的下一次更新后，路由才会随之变化。',
  'distance-vector.timer.update.next': '{node} 该定期更新了',
  'distance-vector.timer.trigger.next': '{node} 又可以把变化告诉邻居',
  'distance-vector.timer.trigger.sentence': '触发更新后的间隔已过，<n>{node}</n> 没有新的变化要发送。',
  'distance-vector.timer.age.next': '{node} 检查超时的路由',
  'distance-vector.chart.router': '路由器 {node}',
  'distance-vector.chart.distances': '各路由器表中到目的节点的距离',
  'invariant.distance-vector.routes-optimal': '小于无穷大的路由都是最短路径',
  'invariant.distance-vector.routes-optimal.violated': '有路由不是最短路径',
  'invariant.distance-vector.routes-optimal.broken':
    '从 <n>{node}</n> 到 <n>{to}</n> 的路由不是最短的：应为 {expected}，实为 {found}。',
  'invariant.distance-vector.horizon-is-split': '开启水平分割时，路由不会作为可用路由通告给它自己的下一跳',
  'invariant.distance-vector.horizon-is-split.violated': '路由被通告给了它的下一跳',
  'invariant.distance-vector.horizon-is-split.broken':
    '<n>{node}</n> 把到 <n>{to}</n> 的路由通告给了 <n>{neighbour}</n>，而它正是这条路由的下一跳。',
  'rule.no-split-horizon': '经过某个邻居的距离不再告诉它',
  'rule.only-better-believed': '下一跳说路变长了，也要相信',
  'setting.distance-vector.infinity': '表示“不可达”的距离',
  'setting.distance-vector.splitHorizon': '水平分割',
  'setting.splitHorizon': '水平分割',
  'setting.splitHorizon.group.horizon': '去某处要经过某个邻居时，路由器告诉这个邻居……',
  'setting.splitHorizon.off': '无水平分割',
  'setting.splitHorizon.off.how': '距离，和告诉别人的一样',
  'setting.splitHorizon.simple': '水平分割',
  'setting.splitHorizon.simple.how': '什么也不说',
  'setting.splitHorizon.poisoned': '毒性逆转',
  'setting.splitHorizon.poisoned.how': '距离是无穷大',
  'setting.distance-vector.destination': '显示的目的节点',
  'setting.distance-vector.triggeredUpdates': '触发更新',
} as const satisfies Translation<typeof english>;
