export const texts = {
  'hearsay.key.from': '最新消息从谁传来',
  'hearsay.key.doubted': '被怀疑',
  'hearsay.key.gone': '被判定失效',
} as const;
