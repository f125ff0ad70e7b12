/** English labels that the protocols of the Paxos family share. */
export const texts = {
  'ask.field.command': 'command',
  'metric.longestSilenceMs': 'Longest gap in decisions (ms)',
} as const;
