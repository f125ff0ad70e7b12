/** Words that its protocols share. */
export const texts = {
  'ask.field.command': 'command',
  'metric.longestSilenceMs': 'Longest gap in decisions (ms)',
} as const;
