/** Two runs side by side. */
export const texts = {
  'beside.compare': 'Compare with',
  'beside.itself': 'The same settings',
  'beside.itself.how': 'then change any of them in one of the runs',
  'beside.value': '{setting}: {value}',
  'beside.same': 'Both runs get the same requests at the same times.',
  'beside.closed': 'Clients wait for answers, so the runs get different requests.',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
