/** The views on the stage. */
export const texts = {
  'stage-view.messages': 'Numbered messages',
  'stage-view.logs': 'Aligned logs',
  'stage-view.network': 'The network alone',
  'stage-view.sequence': 'Sequence diagram',
  'stage-view.activity': 'Who works and who waits',
  'stage-view.ring': 'Keys and their servers',
  'stage-view.table': 'What the nodes know',
  'stage-view.steps': 'Step by step',
  'stage-view.chart': 'Chart',
  'stage-view.timeline': 'Over time',
  'stage-view.window': 'TCP’s window',
  'stage-view.waterfall': 'Waterfall of a request',
  'stage-view.delays': 'Parts of the delay',
  'stage-view.choose': 'View on the stage',
  'stage-view.same': 'The same view as before',
  'stage-view.empty': '{view}: nothing so far.',
  'stage-view.others': 'This run has: {ids}.',
  'stage-view.without': 'Without the change',
  'stage-view.with': 'With the change',
  'stage-view.sample': 'A sample of {count} keys',
  'stage-view.sent-at': '{label}, sent at {time}',
  'stage-view.omitted': '{count} hidden',
  'stage-view.down': 'down',
  'stage-view.up': 'restarts',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
