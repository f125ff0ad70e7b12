/** Texts of the step-by-step search for shortest paths. */
export const texts = {
  'search.settled': 'Settled',
  'search.settled.order': 'in this order',
  'search.queued': 'In the queue',
  'search.queued.order': 'nearest first',
  'search.unfound': 'Not found yet',
  'search.settled-at': 'settled {place}',
  'search.next': 'next in the queue',
  'search.said.settled': 'settled {place}, distance {distance}',
  'search.said.queued': 'in the queue, distance {distance}',
  'search.said.unfound': 'not found yet',
  'search.sum.distance': 'to {node}',
  'search.sum.new': 'new',
  'search.sum.known': 'old',
  'search.old-way': 'old path {distance} + {cost} = {known}',
  'search.key.shortest': 'shortest path',
  'search.key.best': 'best path so far',
  'search.key.trying': 'being tried',
  'drawer.name.search': 'Queue',
} as const;

declare module '../../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
