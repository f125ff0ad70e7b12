/** Words of the strip of live metrics. */
export const texts = {
  'headline.title': 'Live metrics',
  'headline.open': 'Show the chart and the formula',
  'headline.none': 'none so far',
  'headline.delay': 'Delay',
  'headline.throughput': 'Throughput',
  'headline.throughput.about': 'mean',
  'headline.reliability': 'Reliability',
  'headline.delivered': 'delivered',
  'headline.answered': 'answered',
  'headline.of': '{delivered} of {all}',
  'headline.delay.formula': 'mean = {sum} in all ÷ {delivered} = {mean}',
  'headline.throughput.formula': '{delivered} ÷ {seconds} s = {rate}',
  'headline.reliability.formula': '{delivered} delivered ÷ ({delivered} + {lost} lost) = {percent}%',
  'headline.reliability.answers': '{delivered} answered ÷ ({delivered} + {lost} failed) = {percent}%',
  'headline.key.formula': '{metric} on the command line',
  'headline.packets.delay': 'sender to receiver',
  'headline.packets.rate': 'packets/s',
  'headline.messages.delay': 'sent to handled',
  'headline.messages.rate': 'messages/s',
  'headline.requests.delay': 'request to response',
  'headline.requests.rate': 'requests/s',
  'headline.entries.delay': 'proposed to committed',
  'headline.entries.rate': 'entries/s',
  'headline.pieces.delay': 'requested to verified',
  'headline.pieces.rate': 'pieces/s',
  'headline.batches.delay': 'sent to stored',
  'headline.batches.rate': 'batches/s',
  'headline.open-and-lost': '{open} under way, {lost} lost',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
