import type { LabelsIn } from '../../core/model/presentation/texts.ts';

/** English labels that the protocols of the Paxos family share. */
export const texts = {
  'ask.field.command': 'command',
  'metric.longestSilenceMs': 'Max. decision gap (ms)',
  'metric.longestSilenceMs.how': 'The longest time without a new decision. ',
} as const;

declare module '../../core/model/presentation/texts.ts' {
  interface MetricLabels extends LabelsIn<typeof texts> {}
}
