export const texts = {
  'drawer.name.pseudocode': 'Pseudocode',
  'pseudocode.show': 'Show all of the pseudocode',
  'pseudocode.hide': 'Hide the pseudocode',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
