/** What stands around the sentences of a story. */
export const texts = {
  'story.next': 'Next',
  'story.back': 'Previous sentence',
  'story.explore': 'Explore on your own',
  'story.leave': 'Leave the story',
  'story.show': 'Show me',
  'story.done': 'Done.',
  'story.by-hand': 'Your turn:',
  'story.place': 'Sentence {step} of {steps}',
  'story.elsewhere': 'After your changes, this step of the story no longer happens.',
  'story.return': 'Back to the story',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
