export const texts = {
  'hearsay.key.from': 'who told whom',
  'hearsay.key.doubted': 'share that suspects it',
  'hearsay.key.gone': 'share that thinks it dead',
} as const;
