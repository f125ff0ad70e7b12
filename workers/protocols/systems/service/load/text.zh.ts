export const texts = {
  'service.failed.part': '一次运行中，{name} 处失败 {failed} 次',
  'service.failed.link': '一次运行中，链路 {name} 上失败 {failed} 次',
  'service.limit.part.waiting': '瓶颈：<b>{part}</b> 出现过排队',
  'service.limit.part.pool': '瓶颈：请求在等 <b>{part}</b> 的连接池',
  'service.limit.part.refusing': '瓶颈：<b>{part}</b> 拒绝过请求',
  'service.limit.part.connections': '瓶颈：<b>{part}</b> 的连接被调用方的连接池占满',
  'service.limit.part.busy': '瓶颈：<b>{part}</b> 已用到容量的 {percent}%',
  'service.limit.part.closest': '瓶颈：<b>{part}</b> 最接近容量上限',
  'service.limit.link.closest': '瓶颈：链路 <b>{link}</b> 最接近容量上限',
  'service.limit.link.busy': '瓶颈：链路 <b>{link}</b> 的利用率为 {percent}%',
} as const;
