/* oxlint-disable typescript/consistent-type-imports -- an import statement would name each file three times */
/** The files whose keys the compiler accepts as a `TextKey`. Types only: `catalogue.ts` loads the texts. */
type EnglishTexts = typeof import('./embed/text.en.ts').texts &
  typeof import('./gallery/text.en.ts').texts &
  typeof import('./palette/text.en.ts').texts &
  typeof import('./present/text.en.ts').texts &
  typeof import('./shell/eager-text.en.ts').texts &
  typeof import('./shell/text.en.ts').texts &
  typeof import('../base/ui/eager-text.en.ts').texts &
  typeof import('../dialogs/experiment/prediction/text.en.ts').texts &
  typeof import('../dialogs/experiment/text.en.ts').texts &
  typeof import('../dialogs/hunt/text.en.ts').texts &
  typeof import('../dialogs/open/text.en.ts').texts &
  typeof import('../dialogs/share/text.en.ts').texts &
  typeof import('../panels/activity/text.en.ts').texts &
  typeof import('../panels/answer/text.en.ts').texts &
  typeof import('../panels/weak-spots/availability/text.en.ts').texts &
  typeof import('../panels/caption/text.en.ts').texts &
  typeof import('../panels/charts/text.en.ts').texts &
  typeof import('../panels/charts/tracks/text.en.ts').texts &
  typeof import('../panels/compare/text.en.ts').texts &
  typeof import('../panels/consequence/text.en.ts').texts &
  typeof import('../panels/controls/text.en.ts').texts &
  typeof import('../panels/delays/text.en.ts').texts &
  typeof import('../panels/diagrams/text.en.ts').texts &
  typeof import('../panels/drawer/text.en.ts').texts &
  typeof import('../panels/follow/text.en.ts').texts &
  typeof import('../panels/headline/text.en.ts').texts &
  typeof import('../panels/inspector/hash/text.en.ts').texts &
  typeof import('../panels/inspector/text.en.ts').texts &
  typeof import('../panels/key-steps/text.en.ts').texts &
  typeof import('../panels/lessons/editor/text.en.ts').texts &
  typeof import('../panels/lessons/text.en.ts').texts &
  typeof import('../panels/logs/text.en.ts').texts &
  typeof import('../panels/messages/text.en.ts').texts &
  typeof import('../panels/operations/text.en.ts').texts &
  typeof import('../panels/packets/text.en.ts').texts &
  typeof import('../panels/pseudocode/text.en.ts').texts &
  typeof import('../panels/settings/text.en.ts').texts &
  typeof import('../panels/sliders/text.en.ts').texts &
  typeof import('../panels/spacetime/text.en.ts').texts &
  typeof import('../panels/stage-view/text.en.ts').texts &
  typeof import('../panels/steps/text.en.ts').texts &
  typeof import('../panels/streams/text.en.ts').texts &
  typeof import('../panels/timeline/text.en.ts').texts &
  typeof import('../panels/weak-spots/text.en.ts').texts &
  typeof import('../panels/why/text.en.ts').texts &
  typeof import('../run/actions/text.en.ts').texts &
  typeof import('../run/interventions/text.en.ts').texts &
  typeof import('../stage/eager-text.en.ts').texts &
  typeof import('../stage/editor/code/text.en.ts').texts &
  typeof import('../stage/editor/system/text.en.ts').texts &
  typeof import('../stage/editor/text.en.ts').texts &
  typeof import('../stage/input/text.en.ts').texts &
  typeof import('../stage/overlays/gossip/text.en.ts').texts &
  typeof import('../stage/overlays/search/text.en.ts').texts;

declare module '../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<EnglishTexts> {}
}
