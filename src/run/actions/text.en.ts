/** English labels for the actions on a node, a link or a packet. */
export const texts = {
  'act.crash': 'Crash',
  'act.stop': 'Shut down gracefully',
  'act.pause-node': 'Pause node',
  'act.resume-node': 'Resume node',
  'act.restart-node': 'Restart node',
  'act.crash-lost': 'Crash, losing the disk',
  'act.power-failure': 'Power failure',
  'act.cut': 'Cut',
  'act.restore': 'Restore',
  'act.cut-one-way': 'Cut one way',
  'act.drop': 'Drop',
  'act.delay': 'Delay',
  'act.stop-clock': 'Pause its clock',
  'act.run-clock': 'Resume its clock',
  'act.hold': 'Hold',
  'act.release': 'Release',
  'act.copy-node': 'Copy with its links',
  'act.remove-node': 'Remove',
  'act.remove-link': 'Remove',
  'act.duplicate': 'Duplicate',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
