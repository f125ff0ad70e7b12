export const texts = {
  'gossip.key.from': '最新消息的来路',
  'gossip.key.doubted': '被怀疑',
  'gossip.key.gone': '被判定失效',
} as const;
