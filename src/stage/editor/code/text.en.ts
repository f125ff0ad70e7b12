/** Texts of the code editor. */
export const texts = {
  'algorithm.code': 'Code',
  'algorithm.edit': 'Edit the code',
  'algorithm.editor': 'The code of the algorithm',
  'algorithm.download': 'Download the code',
  'algorithm.hunt': 'Find a bug',
  'algorithm.examples': 'Examples',
  'algorithm.empty': 'Empty algorithm',
  'algorithm.starter': 'Ping-pong',
  'algorithm.no-errors': 'No errors',
  'algorithm.changed': 'Not run yet',
  'algorithm.how': 'A pause or {key} repeats the run: same seed, same faults.',
  'algorithm.how.served': 'Edit {file} in your own editor: each save repeats the run.',
  'algorithm.line': 'Line {line}',
  'algorithm.ran': 'ran on {node} at {time}',
  'algorithm.sent': '{message} to {receivers}',
  'algorithm.sent.many': '{message} to {count} nodes',
  'algorithm.violated': 'violated at {time}',
  'node.editor': 'The code of the node',
  'node.broken': '{check}: violated at {time}.',
  'node.challenge': 'Challenge',
  'node.own-options': 'Options of its own',
  'node.compiled':
    'This node is a compiled Go program. To change it, build it again and drop the new file onto the page.',
  'served.missing': 'No “netsplit serve” shows this file now. Start it again, then reload.',
  'served.error': '{error}',
} as const;

declare module '../../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
