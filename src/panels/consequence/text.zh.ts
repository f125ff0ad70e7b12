export const texts = {
  'consequence.waiting': '还有 <b>{span}</b>：{what}。',
  'consequence.unnoticed.cut': '{nodes} 还没发现链路断了',
  'consequence.unnoticed.cut.both': '{a} 和 {b} 还没发现链路断了',
  'consequence.unnoticed.crash': '{nodes} 还没发现邻居崩溃了',
  'consequence.unnoticed.crash.both': '{a} 和 {b} 还没发现邻居崩溃了',
  'consequence.unnoticed.many': '{count} 台路由器还没发现故障',
  'consequence.severed-now': '有些目的地不可达',
  'consequence.still-broken': '有些路由暂时不通',
  'consequence.key.route': '{from} 到 {to} 的转发路径',
  'consequence.key.broken': '路径中走不通的部分',
  'consequence.key.old': '原来的转发路径',
} as const;
