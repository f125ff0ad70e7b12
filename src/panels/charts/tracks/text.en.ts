/** Texts of the tracks and of the breakdown of delays. */
export const texts = {
  'tracks.nothing': 'Nothing has been measured yet. Press play or step forward.',
  'tracks.longer': 'Show a longer time',
  'tracks.shorter': 'Show a shorter time',
  'tracks.link': 'Link',
  'tracks.packets': 'packets',
  'tracks.end-to-end': 'mean of delivered packets, end to end, with their waits in nodes',
  'tracks.so-far': 'So far',
} as const;
