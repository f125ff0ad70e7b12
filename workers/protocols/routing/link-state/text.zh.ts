import type { Translation } from '../../../core/model/presentation/texts.ts';
import type { texts as english } from './text.en.ts';

/** Chinese captions and labels for Link-State routing. */
export const texts = {
  'link-state.message.LinkStateUpdate': '路由更新',
  'link-state.message.Database': '链路状态数据库',
  'link-state.message.DatabaseDescription': '数据库摘要',
  'link-state.message.LinkStateAck': '确认',
  'link-state.message.DatabaseAck': '确认',
  'link-state.message.LinkStateRequest': 'LSA 请求',
  'link-state.message.Hello': 'Hello 问候',
  'link-state.on-graphs': '每台路由器泛洪自己的链路状态，再各自计算转发表。',
  'link-state.hello-sent.sentence': '<n>{node}</n> 在 {count} 个接口上发送了 Hello，每 {interval} s 一次。',
  'link-state.hello.sentence': '<n>{node}</n> 收到 <n>{neighbour}</n> 的 Hello，说明邻居仍然可达。',
  'link-state.hello-first.sentence':
    '<n>{node}</n> 发现了邻居 <n>{neighbour}</n>，对方的 Hello 中还没有列出 <n>{node}</n>。',
  'link-state.hello-missing.sentence': '<n>{neighbour}</n> 的 Hello 超时未到，<n>{node}</n> 会一直等到失效间隔结束。',
  'link-state.hello-missing.why': '<v>静默时长</v>= <b>{silence}</b> s < 失效间隔 <b>{dead}</b> s',
  'link-state.dead.sentence': '<n>{node}</n> 在整个失效间隔内没有收到 <n>{neighbour}</n> 的 Hello，判定邻居失效。',
  'link-state.dead.why': '<v>静默时长</v>= <b>{silence}</b> s ≥ 失效间隔 <b>{dead}</b> s',
  'link-state.hello-mismatch.sentence':
    '<n>{node}</n> 丢弃了 <n>{neighbour}</n> 的 Hello：双方的定时器不一致，建立不了邻接关系。',
  'link-state.hello-mismatch.why':
    '<v>Hello 间隔和失效间隔</v>= <b>{theirHello}</b> 秒和 <b>{theirDead}</b> 秒；自己的是 <b>{hello}</b> 秒和 <b>{dead}</b> 秒',
  'link-state.shut-down.sentence': '<n>{node}</n> 要停机了。它最后发出的 Hello 不列任何邻居，邻接关系随之结束。',
  'link-state.one-way.sentence': '<n>{neighbour}</n> 的 Hello 里不再列出 <n>{node}</n>，双向通信中断。',
  'link-state.copied.sentence': '交换机 <n>{node}</n> 把 <n>{from}</n> 的数据包复制给网段上的其他路由器。',
  'link-state.hop.segment': '交换机 <n>{node}</n> 转发发往 <n>{to}</n> 的“{message}”。',
  'link-state.copied.why': '<v>副本</v>= <b>{count}</b> 份；目的地址 <b>{group}</b>',
  'link-state.not-for-us.sentence': '<n>{from}</n> 的数据包只发给指定路由器和备份指定路由器，<n>{node}</n> 将其忽略。',
  'link-state.elected.sentence':
    '<n>{node}</n> 认定 <n>{network}</n> 上的指定路由器是 <n>{designated}</n>，备份是 <n>{backup}</n>。',
  'link-state.elected.sentence_interim':
    '<n>{node}</n> 暂且把 <n>{designated}</n> 当作 <n>{network}</n> 上的指定路由器，备份尚未确定。',
  'link-state.elected.why': '<v>路由器</v>= <b>{candidates}</b> 台；在任者留任，否则先比优先级，再比路由器 ID',
  'link-state.elected-self.sentence': '<n>{node}</n> 担任 <n>{network}</n> 的指定路由器，负责生成该网段的网络 LSA。',
  'link-state.elected-self.why':
    '<v>路由器</v>= <b>{candidates}</b> 台；优先级 <b>{priority}</b>；备份是 <b>{backup}</b>',
  'link-state.elected-backup.sentence':
    '<n>{node}</n> 担任 <n>{network}</n> 的备份指定路由器，<n>{designated}</n> 失效时由它接替。',
  'link-state.elected-backup.why': '<v>路由器</v>= <b>{candidates}</b> 台；优先级 <b>{priority}</b>',
  'link-state.elected-nobody.sentence':
    '<n>{network}</n> 上没有路由器有资格担任指定路由器，<n>{node}</n> 不在该网段建立邻接关系。',
  'link-state.network.sentence': '<n>{node}</n> 作为指定路由器，通告 <n>{network}</n> 上有哪些路由器。',
  'link-state.network.why': '<v>network-LSA</v>：<b>{links}</b> 台路由器；序列号 <b>{sequence}</b>',
  'link-state.network-flush.sentence':
    '<n>{node}</n> 撤回了 <n>{network}</n> 的网络 LSA：它已不是指定路由器，或已没有邻接的路由器。',
  'link-state.network-flush.why': '<v>老化时间</v>= <b>3600</b> s = MaxAge',
  'link-state.originate-designated.sentence':
    '<n>{node}</n> 重新通告到 <n>{network}</n> 的链路：那里的指定路由器换成了 <n>{designated}</n>。',
  'link-state.originate-designated.why': '<v>序列号</v>= <b>{sequence}</b> > <b>{was}</b>；链路 <b>{links}</b> 条',
  'link-state.learn-network.sentence': '<n>{node}</n> 从 <n>{from}</n> 得知 <n>{origin}</n> 上有哪些路由器。',
  'link-state.learn-network.why': '<v>network-LSA</v> 由 {by} 生成：<b>{links}</b> 台路由器；序列号 <b>{sequence}</b>',
  'link-state.learn-designated.sentence':
    '<n>{node}</n> 从 <n>{from}</n> 得知，<n>{origin}</n> 把 <n>{designated}</n> 当作 <n>{to}</n> 的指定路由器。',
  'link-state.learn-designated.why': '<v>序列号</v>= <b>{sequence}</b> > <b>{was}</b>，是新版本',
  'link-state.summary.sentence': '边界路由器 <n>{node}</n> 向另一个区域通告自己到 <n>{network}</n> 的距离。',
  'link-state.summary.why': '<v>summary-LSA</v>：代价 <b>{cost}</b>；序列号 <b>{sequence}</b>',
  'link-state.summary-flush.sentence': '边界路由器 <n>{node}</n> 向另一个区域通告 <n>{network}</n> 已不可达。',
  'link-state.summary-flush.why': '<v>老化时间</v>= <b>3600</b> s = MaxAge',
  'link-state.summary-route.sentence':
    '<n>{node}</n> 更新了到 <n>{to}</n>（位于另一区域）的路由，共 {changed} 条路由变化。',
  'link-state.summary-route.why': '<v>d({to})</v>= 到边界路由器的距离 + 它通告的代价 = <b>{distance}</b>',
  'link-state.summary-lost.sentence':
    '<n>{node}</n> 删除了到 <n>{to}</n>（位于另一区域）的路由，无需运行 Dijkstra 算法。',
  'link-state.summary-lost.why': '<v>d({to})</v>= <b>∞</b>，原为 <b>{was}</b>',
  'link-state.learn-summary.sentence':
    '<n>{node}</n> 从 <n>{from}</n> 收到汇总 LSA，得知边界路由器 <n>{by}</n> 到 <n>{origin}</n> 的距离。',
  'link-state.learn-summary.why': '<v>cost({by}, {origin})</v>= <b>{cost}</b>；序列号 <b>{sequence}</b>',
  'link-state.two-way.sentence':
    '<n>{node}</n> 与 <n>{neighbour}</n> 建立了双向通信，并发出自己数据库中所有 LSA 的头部。',
  'link-state.two-way.why': '<v>LSA 头部</v>= <b>{entries}</b> 个，每个 20 字节',
  'link-state.database.sentence':
    '<n>{node}</n> 收到 <n>{from}</n> 的 LSA 头部列表；如果 <n>{from}</n> 缺少某些 LSA，就补发给它。',
  'link-state.database.why': '<v>LSA</v>= {from} 有 <b>{entries}</b> 个，还缺 <b>{lacking}</b> 个',
  'link-state.database-again.sentence': '<n>{neighbour}</n> 在数据库交换中没有应答，<n>{node}</n> 重发了数据包。',
  'link-state.database-again.why': '<v>已等待</v>= <b>{wait}</b> s',
  'link-state.exchange-offered.sentence':
    '<n>{node}</n> 与 <n>{neighbour}</n> 建立了双向通信，并提议由自己主导数据库交换。',
  'link-state.exchange-offered.why': '<v>状态</v>= <b>ExStart</b>；序列号 <b>{sequence}</b>',
  'link-state.exchange.sentence': '<n>{node}</n> 的路由器 ID 更大，由它主导与 <n>{neighbour}</n> 的数据库交换。',
  'link-state.exchange.sentence_follows': '<n>{neighbour}</n> 的路由器 ID 更大，<n>{node}</n> 让它主导数据库交换。',
  'link-state.exchange.why': '<v>状态</v>= <b>Exchange</b>；要描述的 LSA 有 <b>{entries}</b> 个',
  'link-state.exchange-anew.sentence': '<n>{node}</n> 和 <n>{neighbour}</n> 的数据库交换失去同步，重新开始。',
  'link-state.described.sentence':
    '<n>{neighbour}</n> 告诉 <n>{node}</n> 自己有哪些 LSA，<n>{node}</n> 记下其中缺少的。',
  'link-state.described.why': '<v>LSA 头部</v>= <b>{entries}</b> 个；{node} 没有或版本较旧的有 <b>{lacking}</b> 个',
  'link-state.request.sentence': '<n>{node}</n> 向 <n>{neighbour}</n> 请求自己缺少的 LSA。',
  'link-state.request.why': '<v>状态</v>= <b>Loading</b>；共缺 <b>{lacking}</b> 个，这次请求 <b>{count}</b> 个',
  'link-state.requested.sentence': '<n>{node}</n> 向 <n>{neighbour}</n> 发送它请求的 LSA。',
  'link-state.requested.why': '<v>LSA</v>= <b>{count}</b> 个',
  'link-state.full.sentence': '<n>{node}</n> 和 <n>{neighbour}</n> 完成了数据库同步，进入完全邻接状态。',
  'link-state.full.why': '<v>cost({node}, {neighbour})</v>= 链路代价 <b>{cost}</b>',
  'link-state.carrier-lost.sentence': '<n>{node}</n> 检测不到 <n>{neighbour}</n> 的载波信号，立即判定邻居失效。',
  'link-state.carrier-back.sentence': '<n>{node}</n> 检测到 <n>{neighbour}</n> 的载波信号，发送了 Hello。',
  'link-state.cost-changed.sentence': '<n>{node}</n> 到 <n>{neighbour}</n> 的链路代价从 {was} 变为 {cost}。',
  'link-state.cost-changed.why': '<v>cost({node}, {neighbour})</v>= <b>{cost}</b>，原为 <b>{was}</b>',
  'link-state.withdrawn.sentence': '<n>{node}</n> 把所有链路的通告代价设为最大值，让其他路由器绕行。',
  'link-state.withdrawn.why': '<v>代价</v>= <b>{cost}</b>，即最大代价 MaxLinkMetric',
  'link-state.withdrawn.sentence_back': '<n>{node}</n> 恢复各链路原来的通告代价，流量又可以经过它。',
  'link-state.withdrawn.why_back': '<v>代价</v>= 各链路配置的代价',
  'link-state.originate.sentence': '<n>{node}</n> 生成了第一个 LSA，列出自己的链路，并开始泛洪。',
  'link-state.originate.why':
    '<v>序列号</v>= <b>{sequence}</b>；链路 <b>{links}</b> 条；从 <b>{interfaces}</b> 个接口发出',
  'link-state.originate-lost.sentence': '<n>{node}</n> 生成新的 LSA，其中不再有到 <n>{neighbour}</n> 的链路。',
  'link-state.originate-lost.why':
    '<v>序列号</v>= <b>{sequence}</b> > <b>{was}</b>；还剩链路 <b>{links}</b> 条；发给 <b>{interfaces}</b> 个邻居',
  'link-state.originate-gained.sentence': '<n>{node}</n> 泛洪了新的 LSA：新增到 <n>{neighbour}</n> 的链路。',
  'link-state.originate-gained.why': '<v>序列号</v>= <b>{sequence}</b> > <b>{was}</b>；链路 <b>{links}</b> 条',
  'link-state.originate-again.sentence': '<n>{node}</n> 泛洪了新的 LSA，邻居与之前相同。',
  'link-state.originate-again.why': '<v>序列号</v>= <b>{sequence}</b> > <b>{was}</b>；链路 <b>{links}</b> 条',
  'link-state.originate-wait.sentence': '<n>{node}</n> 有变化要通告，但距上一个 LSA 不到 5 s，需要等待。',
  'link-state.originate-wait.why': '<v>等待</v>= <b>{wait}</b> s，直到满足 MinLSInterval = 5 s',
  'link-state.refresh.sentence': '<n>{node}</n> 在自己的 LSA 达到最大老化时间之前将其刷新。',
  'link-state.refresh.why': '<v>老化时间</v>= <b>{interval}</b> s，即 MaxAge = 3600 s 的一半',
  'link-state.flush.sentence': '<n>{node}</n> 的序列号已经用完，它要先从所有数据库中清除自己的 LSA。',
  'link-state.aged-out.sentence': '关于 <n>{origin}</n> 的一个 LSA 一小时内没有刷新，<n>{node}</n> 将其清除。',
  'link-state.aged-out.why': '<v>老化时间</v>= <b>3600</b> s = MaxAge',
  'link-state.corrupted.sentence': '<n>{node}</n> 内存中的一条 LSA 与校验和不再相符，路由器重新启动。',
  'link-state.own-newer.sentence': '<n>{node}</n> 收到自己重启前发出的 LSA，需要改用更大的序列号。',
  'link-state.own-newer.why': '<v>序列号</v>= 下一个用 <b>{sequence}</b> + 1',
  'link-state.learn-first.sentence':
    '<n>{node}</n> 从 <n>{from}</n> 得知 <n>{origin}</n> 的链路，并按需继续泛洪这个 LSA。',
  'link-state.learn-first.why':
    '<v>已知</v>= <b>{known}</b> 个 LSA；{origin} 有 <b>{links}</b> 条链路；转发给 <b>{interfaces}</b> 个邻居',
  'link-state.learn-many.sentence':
    '<n>{node}</n> 从 <n>{from}</n> 的一个数据包中收到 {count} 个新 LSA，并按需继续泛洪。',
  'link-state.learn-many.why': '<v>此前已知</v>= <b>{known}</b> 个 LSA；转发给 <b>{interfaces}</b> 个邻居',
  'link-state.learn-lost.sentence': '<n>{node}</n> 从 <n>{from}</n> 得知 <n>{origin}</n> 到 <n>{to}</n> 的链路断了。',
  'link-state.learn-lost.why':
    '<v>序列号</v>= <b>{sequence}</b> > <b>{was}</b>，序列号更大，是新版本；转发给 <b>{interfaces}</b> 个邻居',
  'link-state.learn-gained.sentence':
    '<n>{node}</n> 从 <n>{from}</n> 得知 <n>{origin}</n> 有一条到 <n>{to}</n> 的链路。',
  'link-state.learn-gained.why':
    '<v>序列号</v>= <b>{sequence}</b> > <b>{was}</b>，序列号更大，是新版本；代价 <b>{cost}</b>',
  'link-state.learn-cost.sentence':
    '<n>{node}</n> 从 <n>{from}</n> 得知 <n>{origin}</n> 到 <n>{to}</n> 的链路代价改变了。',
  'link-state.learn-cost.why': '<v>cost({origin}, {to})</v>= <b>{cost}</b>；序列号 <b>{sequence}</b> > <b>{was}</b>',
  'link-state.learn-refresh.sentence':
    '<n>{node}</n> 从 <n>{from}</n> 收到 <n>{origin}</n> 刷新后的 LSA，<n>{origin}</n> 的链路没有变化。',
  'link-state.learn-refresh.why': '<v>序列号</v>= <b>{sequence}</b> > <b>{was}</b>，但链路没有变',
  'link-state.learn-checksum.sentence':
    '<n>{node}</n> 接受了 <n>{from}</n> 发来的关于 <n>{origin}</n> 的 LSA，其序列号与本地副本相同。',
  'link-state.learn-checksum.why': '<v>序列号</v>都是 <b>{sequence}</b>；校验和较大的算作较新',
  'link-state.learn-old.sentence':
    '<n>{node}</n> 接受了 <n>{from}</n> 发来的关于 <n>{origin}</n> 的 LSA，尽管它并不比本地副本新。',
  'link-state.learn-old.why': '<v>序列号</v>= <b>{sequence}</b> ≤ <b>{was}</b>；禁止这样做的规则已关闭',
  'link-state.learn-flushed.sentence':
    '<n>{node}</n> 从 <n>{from}</n> 得知，一个关于 <n>{origin}</n> 的 LSA 已经失效。',
  'link-state.learn-flushed.why': '<v>老化时间</v>= <b>3600</b> s = MaxAge',
  'link-state.duplicate.sentence':
    '<n>{node}</n> 已有关于 <n>{origin}</n> 的这个 LSA，只向 <n>{from}</n> 发送确认，不再泛洪。',
  'link-state.duplicate.why': '<v>序列号</v>= <b>{sequence}</b> = <b>{mine}</b>，版本相同',
  'link-state.implied-ack.sentence':
    '<n>{node}</n> 正向 <n>{from}</n> 泛洪关于 <n>{origin}</n> 的 LSA，又从对方收到同一个 LSA，视为隐式确认。',
  'link-state.implied-ack.why': '<v>序列号</v>= <b>{sequence}</b> = <b>{mine}</b>，版本相同',
  'link-state.damaged.sentence':
    '<n>{node}</n> 丢弃了 <n>{from}</n> 发来的关于 <n>{origin}</n> 的 LSA，因为校验和与内容不符。',
  'link-state.older.sentence':
    '<n>{from}</n> 发来的关于 <n>{origin}</n> 的 LSA 是旧版本，<n>{node}</n> 把新版本发了回去。',
  'link-state.older.why': '<v>序列号</v>= <b>{sequence}</b> < 本地的 <b>{mine}</b>',
  'link-state.early.sentence': '关于 <n>{origin}</n> 的新 LSA 距上一个不到一秒，<n>{node}</n> 将其忽略。',
  'link-state.early.why': '<v>序列号</v>= <b>{sequence}</b> > <b>{mine}</b>，但间隔小于 MinLSArrival = <b>1</b> s',
  'link-state.ack.sentence': '<n>{node}</n> 收到 <n>{neighbour}</n> 对 LSA 的确认。',
  'link-state.ack.why': '<v>已确认</v>= <b>{count}</b> 个；还有 <b>{waiting}</b> 个未确认',
  'link-state.ack-sent.sentence': '<n>{node}</n> 把延迟的确认合并成一个数据包，发给 <n>{neighbour}</n>。',
  'link-state.ack-sent.why': '<v>已确认</v>= <b>{count}</b> 个',
  'link-state.resend.sentence': '<n>{neighbour}</n> 尚未确认部分 LSA，<n>{node}</n> 进行重传。',
  'link-state.resend.sentence_early': '<n>{node}</n> 发给 <n>{neighbour}</n> 的 LSA 都还没到重传的时候。',
  'link-state.resend.why': '<v>未确认</v>= <b>{waiting}</b> 个',
  'link-state.spf-scheduled.sentence': '<n>{node}</n> 的数据库有变化，将在 {delay} ms 后计算最短路径。',
  'link-state.spf-scheduled.why': '<v>延迟</v>= <b>{delay}</b> ms（退避：{backoff}）',
  'link-state.spf-same.sentence': '<n>{node}</n> 运行了 Dijkstra 算法，路由没有变化。',
  'link-state.spf-same.why': '<v>路由</v>= <b>{reached}</b> 条，变化 <b>0</b> 条',
  'link-state.spf-first.sentence': '<n>{node}</n> 运行 Dijkstra 算法，生成了转发表。',
  'link-state.spf-first.why':
    '<v>d({to})</v>= d({via}) + 代价 = <b>{distanceVia}</b> + <b>{cost}</b> = <b>{distance}</b>',
  'link-state.spf-gained.sentence': '<n>{node}</n> 重新计算路径：<n>{to}</n> 变为可达，共 {changed} 条路由变化。',
  'link-state.spf-gained.why':
    '<v>d({to})</v>= d({via}) + 代价 = <b>{distanceVia}</b> + <b>{cost}</b> = <b>{distance}</b>，原为 ∞',
  'link-state.spf-longer.sentence': '<n>{node}</n> 重新计算路径：到 <n>{to}</n> 的代价变大，共 {changed} 条路由变化。',
  'link-state.spf-longer.why':
    '<v>d({to})</v>= d({via}) + 代价 = <b>{distanceVia}</b> + <b>{cost}</b> = <b>{distance}</b>，原为 <b>{was}</b>',
  'link-state.spf-shorter.sentence': '<n>{node}</n> 重新计算路径：到 <n>{to}</n> 的代价变小，共 {changed} 条路由变化。',
  'link-state.spf-shorter.why':
    '<v>d({to})</v>= d({via}) + 代价 = <b>{distanceVia}</b> + <b>{cost}</b> = <b>{distance}</b>，原为 <b>{was}</b>',
  'link-state.spf-rerouted.sentence':
    '<n>{node}</n> 重新计算路径：到 <n>{to}</n> 的代价不变，下一跳改变，共 {changed} 条路由变化。',
  'link-state.spf-rerouted.why':
    '<v>d({to})</v>= <b>{distanceVia}</b> + <b>{cost}</b> = <b>{distance}</b>；等价下一跳 <b>{hops}</b> 个',
  'link-state.spf-lost.sentence': '<n>{node}</n> 重新计算路径：<n>{to}</n> 不可达，共 {changed} 条路由变化。',
  'link-state.spf-lost.why': '<v>d({to})</v>= <b>∞</b>，原为 <b>{was}</b>',

  'link-state.panel.tree': '第 {run} 次最短路径计算',
  'link-state.node.segment': '共享网段',
  'link-state.area': '区域 {area}',
  'link-state.panel.database.area': '区域 {area} 的链路状态数据库',
  'link-state.panel.last.summary': '关于 {origin} 的汇总 LSA',
  'link-state.panel.neighbours': '邻居',
  'link-state.panel.database': '链路状态数据库',
  'link-state.panel.database.size': '{size} 个 LSA',
  'link-state.panel.database.newest': '{size} 个 LSA 中最新的 {shown} 个',
  'link-state.panel.last': '来自 {origin} 的 Router-LSA',
  'link-state.panel.last.network': '关于 {origin} 的网络 LSA',
  'link-state.type.network': '网络 LSA',
  'link-state.type.summary': '汇总 LSA',
  'link-state.column.neighbour': '邻居',
  'link-state.column.state': '状态',
  'link-state.column.waiting': '未确认',
  'link-state.column.sequence': '序列号',
  'link-state.column.links': '链路',
  'link-state.column.learnt': '学到的时间（秒）',
  'link-state.field.removed': '删除',
  'link-state.field.added': '新增',

  'link-state.timer.hello.next': '{node} 该发 Hello 了',
  'link-state.timer.hello.sentence': '<n>{node}</n> 没有可用的接口，发不出 Hello。',
  'link-state.timer.originate.next': '{node} 检查是否需要新的 LSA',
  'link-state.timer.originate.sentence': '<n>{node}</n> 暂时没有新内容要通告。',
  'link-state.timer.refresh.next': '{node} 刷新自己的 LSA',
  'link-state.timer.age.next': '{node} 检查过期的 LSA',
  'link-state.timer.spf.next': '{node} 计算最短路径',
  'link-state.timer.spf-learn.next': '{node} 改用较长的 SPF 延迟',
  'link-state.timer.spf-learn.sentence': '网络可能仍在变化，<n>{node}</n> 改用较长的 SPF 延迟。',
  'link-state.timer.spf-holddown.next': '{node} 重置 SPF 退避',
  'link-state.timer.spf-holddown.sentence': '<n>{node}</n> 的数据库在抑制时间内没有变化，恢复使用初始 SPF 延迟。',
  'link-state.timer.dead.next': '{node} 检查邻居是否仍有 Hello',
  'link-state.timer.database.next': '{node} 重发数据库交换的数据包',
  'link-state.timer.request.next': '{node} 再次请求缺少的 LSA',
  'link-state.timer.gather.next': '{node} 发送排队的 LSA',
  'link-state.timer.gather.sentence': '<n>{node}</n> 把排队的 LSA 从链路 {link} 成批发出。',
  'link-state.timer.wait.next': '{node} 在 {link} 上选举指定路由器',
  'link-state.timer.resend.next': '{node} 检查有没有要重传的 LSA',
  'link-state.timer.ack.next': '{node} 发出确认',
  'invariant.link-state.routes-optimal': '每条路由都是最短路径',
  'invariant.link-state.routes-optimal.violated': '有路由不是最短路径',
  'invariant.link-state.routes-optimal.broken':
    '从 <n>{node}</n> 到 <n>{to}</n> 的路由不是最短的：应为 {expected}，实为 {found}。',
  'invariant.link-state.databases-agree': '相连路由器的数据库一致',
  'invariant.link-state.databases-agree.violated': '相连的数据库不一致',
  'invariant.link-state.databases-agree.broken':
    '<n>{node}</n> 和 <n>{neighbour}</n> 数据库中 <n>{origin}</n> 的 LSA 不一致。',
  'invariant.link-state.only-newer-installed': '只有更新的 LSA 才会继续泛洪',
  'invariant.link-state.only-newer-installed.violated': '旧的 LSA 被继续泛洪',
  'invariant.link-state.only-newer-installed.broken':
    '<n>{node}</n> 泛洪了 <n>{origin}</n> 的 LSA，但它并不比本地副本新。',
  'invariant.link-state.arrivals-apart': '同一条 LSA 每秒最多更新一次',
  'invariant.link-state.arrivals-apart.violated': 'LSA 替换得太快',
  'invariant.link-state.arrivals-apart.broken':
    '距上一个版本只有 {apart} ms，<n>{node}</n> 就接受了 <n>{from}</n> 发来的新版本 LSA。MinLSArrival 要求至少间隔 1000 ms。',
  'invariant.link-state.grows-older': 'LSA 每经过一条链路，年龄都会增加',
  'invariant.link-state.grows-older.violated': 'LSA 经过链路后没有变老',
  'invariant.link-state.grows-older.broken':
    '<n>{node}</n> 收到 <n>{origin}</n> 的 LSA，老化时间为 {age}。这个 LSA 永远不会被清除。',
  'invariant.link-state.awaits-acknowledgement': '泛洪的 LSA 在确认之前会重发',
  'invariant.link-state.awaits-acknowledgement.violated': '未被确认的 LSA 不再重发',
  'invariant.link-state.awaits-acknowledgement.broken':
    '<n>{node}</n> 把 <n>{origin}</n> 的 LSA 泛洪给 <n>{neighbour}</n> 后没有等待确认：即使丢失也不会重传。',
  'invariant.link-state.spf-waits': '运行 Dijkstra 前先等待其他 LSA',
  'invariant.link-state.spf-waits.violated': 'Dijkstra 没有等待就运行了',
  'invariant.link-state.spf-waits.broken': '<n>{node}</n> 只隔 {apart} ms 就再次运行 Dijkstra，没有遵守 SPF 延迟。',
  'invariant.link-state.comes-to-rest': '网络最终收敛',
  'invariant.link-state.comes-to-rest.violated': '网络静不下来',
  'invariant.link-state.comes-to-rest.broken': '最后一次变化已过去很久，路由器仍在交换更新。',
  'metric.hellos': '已发送的 Hello',
  'metric.linkStateUpdates': '已发送的链路状态更新',
  'metric.linkStateAcks': '已发送的链路状态确认',
  'metric.spfRuns': '最短路径计算次数',

  'ask.withdraw': '让流量绕行（维护）',
  'ask.return': '恢复经过它转发',
  'setting.link-state.spfInitial': '初始 SPF 延迟',
  'setting.link-state.databaseExchange': '数据库交换',
  'setting.link-state.helloInterval': 'Hello 间隔',
  'setting.link-state.deadInterval': '失效间隔',
  'setting.link-state.lateRouter': '慢路由器',
  'setting.link-state.lateBy': '慢路由器的额外延迟',
  'rule.flood-without-sequence': 'LSA 比数据库中的副本更新时，才继续泛洪',
  'rule.no-age': 'LSA 会老化，一小时没有刷新就清除',
  'rule.no-min-ls-arrival': '距上一条不到一秒的新 LSA 会被丢弃',
  'rule.forward-before-acknowledged': '邻居确认之前，LSA 会一再重发',
  'rule.spf-for-every-lsa': '先等一小段时间，把多条 LSA 合在一次 Dijkstra 计算里',

  'link-state.converged.sum': '<v>收敛</v> 检测 {notice} + 泛洪 {tell} + SPF 延迟 {wait} = <b>{time} ms</b>',
  'link-state.converged.notice': '到有路由器通告变化',
  'link-state.converged.tell': '到最后改路由的路由器得知',
  'link-state.converged.wait': '到该路由器算出新路由',
} as const satisfies Translation<typeof english>;
