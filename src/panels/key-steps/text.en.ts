/** The list of key steps. Their own sentences come from the worker. */
export const texts = {
  'key-steps.title': 'Key steps',
  'key-steps.next': 'Next',
  'key-steps.back': 'Back',
  'key-steps.answer': 'Go to the result',
  'key-steps.at-answer': 'The stage now shows the result.',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
