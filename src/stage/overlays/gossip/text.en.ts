export const texts = {
  'gossip.key.from': 'path of the latest news',
  'gossip.key.doubted': 'suspected',
  'gossip.key.gone': 'declared dead',
} as const;

declare module '../../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
