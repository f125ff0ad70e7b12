import type { Captions, LabelsIn } from '../../../core/model/presentation/texts.ts';

/** English captions and labels for the probe stream. */
export const texts = {
  'probe.message.Probe': 'Probe',
  'probe.message.Ping': 'Ping',
  'probe.message.Pong': 'Pong',
  'ask.ping': 'Ping',
  'ask.field.target': 'destination',
  'probe.ping.sentence': '<n>{node}</n> sends a ping to <n>{to}</n>.',
  'probe.echo.sentence': '<n>{node}</n> answers the ping from <n>{from}</n>.',
  'probe.pong.sentence': '<n>{node}</n> has the answer from <n>{from}</n>.',
  'probe.layer': 'Probes',
  'probe.sent.sentence':
    '<n>{node}</n> sent probe {number} to <n>{to}</n>. Each router on the way chooses the next hop.',
  'probe.sent.why': '<v>size</v>= <b>{size}</b> bytes of data',
  'probe.timer.next.next': '{node} sends the next probe',
  'probe.received.sentence': '<n>{node}</n> received probe {number} from <n>{from}</n>.',
  'probe.received.why': '<v>received</v>= <b>{received}</b> so far',
  'probe.gap.sentence':
    '<n>{node}</n> got no probe for {silence} ms. Now probe {number} has arrived, with {skipped} missing before it.',
  'probe.gap.sentence_first':
    '<n>{node}</n> received its first probe since it started: number {number}, from <n>{from}</n>.',
  'probe.gap.why': '<v>received</v>= <b>{received}</b> of <b>{number}</b> probes from {from} so far',
  'probe.gap.why_first': '<v>earlier numbers</v>= <b>{skipped}</b>',
  'probe.late.sentence': '<n>{node}</n> received probe {number} from <n>{from}</n> out of order, after later probes.',
  'probe.late.why': '<v>received</v>= <b>{received}</b> so far',
  'probe.duplicate.sentence':
    '<n>{node}</n> counted probe {number} as a duplicate: a copy, very late, or <n>{from}</n> has restarted.',
  'probe.panel': 'Probes at this node',
  'probe.field.sent': 'sent',
  'probe.field.received': 'received',
  'probe.field.missing': 'missing',
  'probe.field.duplicated': 'repeated numbers',
  'metric.probesSent': 'Probes sent',
  'metric.probesReceived': 'Probes received',
  'metric.probesLost': 'Probes lost',
  'metric.probesDuplicated': 'Duplicates of probes',
  'metric.probeDelayMeanMs': 'Mean delay of probes (ms)',
  'metric.probeDelayMaxMs': 'Largest delay of a probe (ms)',
  'metric.probeThroughputKbps': 'Mean throughput of probes (kb/s)',

  'setting.probe.from': 'sender of the probes',
  'setting.probe.to': 'receiver of the probes',
  'setting.probe.interval': 'time between probes',

  'probe.way.none': 'Probes interrupted for {time} ms',
  'probe.way.found': 'No probe has been lost',
  'probe.way.none_named': '{from} to {to}: probes interrupted for {time} ms',
  'probe.way.found_named': '{from} to {to}: no probe has been lost',
  'probe.way.sum': '<v>lost</v> {lost} ÷ {sent} {sent:probe|probes} = <b>{part}%</b>',
  'probe.way.last': 'the last interruption of the probes',
  'probe.lane.delay': 'delay',
  'probe.lane.lost': 'lost',
} as const satisfies Captions<'probe'>;

declare module '../../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
