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
  'members.add': 'Add a server',
  'members.add.like': 'One more like {name}',
  'members.begins-again':
    'Netsplit cannot change these members during a run, so it begins again. Your earlier actions are kept.',
  'members.removed': 'The run begins again without {gone}, whose faults and own settings go too.',
  'members.renamed': 'The others keep theirs, under new names: {moves}.',
  'members.spared':
    'The faults name single instances or links, so they spare {nodes}. For a fair comparison, aim them at the whole part.',
  'members.no-copy': 'This run cannot take one more like {name}.',
  'members.last': '{name} needs at least one instance. Crash it, or delete the whole part.',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
