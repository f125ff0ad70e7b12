/** Chinese labels that the protocols of the Paxos family share. */
export const texts = {
  'ask.field.command': '命令',
  'metric.longestSilenceMs': '最长多久没有决定（ms）',
} as const;
