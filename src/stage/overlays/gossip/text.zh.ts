export const texts = {
  'hearsay.key.from': '最新消息从谁传来',
  'hearsay.key.doubted': '怀疑它的成员比例',
  'hearsay.key.gone': '判定它失效的成员比例',
} as const;
