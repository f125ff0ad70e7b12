export const texts = {
  'gossip.by.doubted': '{count} 个成员怀疑',
  'gossip.by.gone': '{count} 个成员判定失效',
  'gossip.key.from': '最新消息的来路',
  'gossip.key.doubted': '被怀疑',
  'gossip.key.gone': '被判定失效',
} as const;
