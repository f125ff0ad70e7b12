/** The views on the stage. */
export const texts = {
  'view.logs': 'Aligned logs',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
