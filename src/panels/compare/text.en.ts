/** Two runs side by side. */
export const texts = {
  'beside.compare': 'Compare with',
  'beside.itself': 'The same settings',
  'beside.itself.how': 'then change any of them in one of the runs',
  'beside.value': '{setting}: {value}',
  'beside.same': 'Both runs get the same requests.',
  'beside.closed': 'Clients wait for answers, so the runs get different requests.',
  'beside.left-out': 'Left out of run {run}: {actions}.',
  'beside.other-nodes': 'The two runs do not have the same nodes.',
  'seeds.progress': 'Repeating both with other seeds: {done} of {all}',
  'seeds.mean': 'Mean of {all} seeds',
  'seeds.group.badShare': 'Share of {work} that {harm}',
  'seeds.group.delayMeanMs': 'Mean delay of {work}',
  'seeds.difference': 'Difference (95% interval)',
  'seeds.interval': '{difference} ({low} to {high})',
  'seeds.unclear': 'no clear difference',
  'seeds.no-value': 'some runs have no value',
  'seeds.packet': 'An action on a single packet cannot be repeated with other seeds.',
  'seeds.violation': '{name}: {violation}.',
  'seeds.failed': 'The runs with other seeds have failed.',
  'seeds.reliability': 'Reliability',
  'seeds.delayP99Ms': 'Delay p99',
  'seeds.delayP95Ms': 'Delay p95',
  'seeds.delayP50Ms': 'Median delay',
  'seeds.delayMeanMs': 'Mean delay',
  'seeds.throughputPerS': 'Throughput',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
