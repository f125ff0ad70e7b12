import type { LabelsIn } from '../model/presentation/texts.ts';

/** English translations for the metrics and link settings that all protocols share. */
export const texts = {
  'network.delay_propagation': '{part}% of the delay on links so far is propagation',
  'network.delay_transmission': '{part}% of the delay on links so far is transmission',
  'network.delay_queueing': '{part}% of the delay on links so far is queueing',
  'network.delay.sum':
    '<v>delay</v> queueing {queueing} + transmission {transmission} + propagation {propagation} = <b>{delay} ms</b>',
  'network.delivery_all': 'No packet has been lost',
  'network.delivery_some': '{lost} of {ended} packets have been lost so far',
  'network.delivery.sum': '<v>all packets</v> {arrived} delivered ÷ ({arrived} + {lost} lost) = <b>{part}%</b>',
  'network.throughput': '{rate} on average so far',
  'network.throughput.sum': '<v>traffic</v> {bytes} B × 8 ÷ {seconds} s = <b>{rate}</b>',
  'network.lane.delay': 'delay',
  'network.lane.lost': 'lost',
  'network.lane.throughput': 'arriving',
  'network.arrived': 'packets delivered',
  'network.share': 'share delivered',
  'network.bytes': 'delivered data',
  'network.time': 'time since the start',
  'network.rate': 'throughput',
  'metric.dataSegmentsSent': 'Data segments sent',
  'metric.timeouts': 'Retransmission timeouts of data segments',
  'metric.windowsHalved': 'Window reductions',
  'metric.bytesReceivedInOrder': 'Bytes received in order',
  'metric.throughputMbps': 'Goodput (Mb/s)',
  'metric.throughputMbps.how': 'From the first byte to the last. ',
  'setting.link.latency': 'latency of a link',
  'setting.link.jitter': 'jitter of a link',
  'setting.link.bandwidth': 'bandwidth of a link (bit/s)',
  'setting.link.queue': 'queue of a link (bytes)',
  'setting.link.loss': 'loss on a link',
  'setting.link.duplication': 'duplication on a link',
  'setting.link.reordering': 'reordering on a link',
} as const;

declare module '../model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
