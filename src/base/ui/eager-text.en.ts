/** Texts of the small shared controls. */
export const texts = {
  'kit.close': 'Close',
  'kit.number': 'Enter a number from {min} to {max}, such as 1.5.',
  'kit.whole-number': 'Enter a whole number from {min} to {max}.',
  'kit.missing': 'A part of the page could not be loaded: the server does not answer.',
  'kit.missing.answers':
    'A part of the page could not be loaded. The server may have a newer version; your run is kept while you load the page again.',
  'kit.failed': 'A part of the page ran into an error: {reason}.',
  'kit.try-again': 'Try again',
  'kit.load-page': 'Reload the page',
} as const;
