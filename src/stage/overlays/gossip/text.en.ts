export const texts = {
  'hearsay.key.from': 'how its latest news came',
  'hearsay.key.doubted': 'share that suspects it',
  'hearsay.key.gone': 'share that thinks it dead',
} as const;

declare module '../../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
