import { noDelays, withDelay, type DelaySamples, type Headline } from '../../../core/model/headline.ts';

/** The probes alone, without the routers' packets. A duplicate has none of these notes. */
export const probeHeadline: Headline<DelaySamples> = {
  unit: 'packets',
  on: ['probe.received', 'probe.gap', 'probe.late'],
  initial: noDelays,
  step: (delays, { input }) =>
    input.kind === 'receive' ? withDelay(delays, input.queueing + input.transmission + input.propagation) : delays,
  read: (delays, metric) => ({ delays, lost: metric('probesLost')! }),
};
