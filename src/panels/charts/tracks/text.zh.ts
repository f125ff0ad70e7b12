/** 什么时候发生了什么，时间花在了哪里。 */
export const texts = {
  'tracks.nothing': '还没有测量数据。请播放或单步前进。',
  'tracks.longer': '显示更长的时间段',
  'tracks.shorter': '显示更短的时间段',
  'tracks.link': '链路',
  'tracks.packets': '数据包',
  'tracks.end-to-end': '已送达数据包的平均端到端时延（含在节点内的等待）',
  'tracks.so-far': '到目前为止',
} as const;
