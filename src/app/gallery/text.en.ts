/** Words of the gallery. */
export const texts = {
  'gallery.draw': 'Draw your own',
  'gallery.title': 'Take a network apart.',
  'gallery.lead':
    'Cut links, crash machines, drop any message. Then step back and see exactly why the system survived, or why it failed.',
  'gallery.continue-start': 'Continue the last run',
  'gallery.continue': 'Continue at step {step}',
  'gallery.go-on': 'Go on',
  'gallery.forget': 'Remove {title} from the list',
  'gallery.deleted': 'Removed {title}.',
  'gallery.undo': 'Undo',
  'gallery.rename': 'Rename {title}',
  'gallery.rename.do': 'Rename',
  'gallery.name': 'Name',
  'gallery.export': 'Export all',
  'gallery.show-all': 'Show all {count}',
  'gallery.outdated': 'Later changes were not stored',
  'gallery.not-stored': 'The browser could not store this: its storage is full or turned off.',
  'gallery.not-exported': 'Nothing was exported: the browser could not read one of the runs.',
  'gallery.done': '{action}, and {count} more',
  'gallery.start': 'Start',
  'gallery.at-start': 'at the start',
  'gallery.at-step': 'step {step}',
  'gallery.separator': ', ',
  'gallery.filter': 'Families',
  'gallery.all': 'All scenarios',
  'gallery.stories': 'New to this?',
  'gallery.stories.lead': 'Start with a short story.',
  'gallery.story': '{steps} sentences, {minutes} minutes',
  'gallery.begin': 'Or begin with a question',
  'gallery.search': 'Search {count} scenarios',
  'gallery.count_one': '{count} scenario',
  'gallery.count_other': '{count} scenarios',
  'gallery.nothing': 'No scenario matches all of these words.',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
