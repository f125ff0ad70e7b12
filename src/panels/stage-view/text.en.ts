/** The views on the stage. */
export const texts = {
  'view.messages': 'Numbered messages',
  'view.logs': 'Aligned logs',
  'view.network': 'The network alone',
  'view.sequence': 'Sequence diagram',
  'view.activity': 'Who works and who waits',
  'view.ring': 'Keys and their servers',
  'view.table': 'What the nodes know',
  'view.steps': 'Step by step',
  'view.chart': 'Chart',
  'view.timeline': 'Over time',
  'view.window': 'TCP’s window',
  'view.waterfall': 'Waterfall of a request',
  'view.choose': 'View on the stage',
  'view.same': 'The same view as before',
  'view.empty': '{view}: nothing so far.',
  'view.others': 'This run has: {ids}.',
  'view.down': 'down',
  'view.up': 'restarts',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
