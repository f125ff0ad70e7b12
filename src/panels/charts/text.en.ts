/** Words of the charts. */
export const texts = {
  'charts.p99.long': '99th percentile, last {seconds} s',
  'charts.p99': 'p99',
  'charts.median': 'median',
  'charts.failed': 'failed',
  'charts.table': 'Table: {title}',
  'charts.capacity': 'capacity',
  'charts.more-in-table': '{count} more in the table',
  'charts.others': 'Other charts',
  'charts.column.line': 'Line',
  'charts.column.now': 'now',
  'charts.column.most': 'maximum',
  'charts.column.percentile': 'Percentile',
  'charts.column.node': 'Node',
  'charts.column.share': 'share',
  'charts.column.log': 'Log',
  'charts.column.begins': 'begins at',
  'charts.column.ends': 'ends at',
  'charts.summary.run': '{run}: {sentence}',
  'charts.summary.both': '{one} {other}',
  'charts.summary.lines': 'The highest line is {top}: {now} now, {most} at its peak.',
  'charts.summary.percentiles': '{counted}: half took at most {median}, and 99% at most {p99}.',
  'charts.summary.readers': '{reader} has the largest lag in {log}: {count}.',
  'charts.summary.shares': '{top} got the largest share: {part}.',
  'charts.summary.shares.capacity': '{top} got the largest share, {part}, and has {capacity} of the capacity.',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
