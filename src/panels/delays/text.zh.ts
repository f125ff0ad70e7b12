/** 一条消息、一条链路的时延。 */
export const texts = {
  'delays.mean_other': '{count} 个数据包的平均值',
  'delays.detours': '如果切断它，这些链路的流量会增加：{links}',
  'delays.stranded': '如果切断它，{part}% 的流量将无法送达。',
  'delays.throughput': '<v>吞吐量</v>= 双向共发出 {bytes} B × 8 ÷ {time} = <b>{rate}</b>',
  'delays.reliability': '<v>可靠性</v>=（发出 {sent} − 丢失 {lost}）÷ {sent} = <b>{part}</b>',
} as const;
