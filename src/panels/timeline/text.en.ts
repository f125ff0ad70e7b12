/** The transport: keys, speed, clock, rail. */
export const texts = {
  'timeline.transport': 'Transport',
  'timeline.play': 'Play',
  'timeline.pause': 'Pause',
  'timeline.step-forward': 'Step forward',
  'timeline.step-back': 'Step back',
  'timeline.restart': 'Restart',
  'timeline.previous-mark': 'Previous mark',
  'timeline.next-mark': 'Next mark',
  'timeline.speed': 'Speed',
  'timeline.speed.even': 'even',
  'timeline.speed.even.means': 'the same time for each event',
  'timeline.speed.slow.means': 'slow motion, 1/{times}',
  'timeline.speed.real.means': 'real time',
  'timeline.speed.fast.means': 'time lapse',
  'timeline.playhead': 'Playhead',
  'timeline.position': '{time} seconds, step {step}',
  'timeline.position.start': '0 seconds, before the first step',
  'timeline.step': 'step {step} of {last}',
  'timeline.step.of-layers': '{layers} step {step} of {last}',
  'timeline.step-by': 'Step by',
  'timeline.step-by.last': 'At least one layer stays on',
  'timeline.step.short': '{step} / {last}',
  'timeline.step.start': 'before step 0',
  'timeline.go-to': 'Go to',
  'timeline.go-to.where': 'Step or time',
  'timeline.go-to.wrong': 'Enter a step, such as 611, or a time, such as 10.2 s.',
  'timeline.go-to.all-layers': 'Here steps count the events of all layers. You are at step {step}.',
  'timeline.go-to.go': 'Go',
  'timeline.fork': 'Fork here',
  'timeline.fork.nothing': 'Cut a link or crash a node to begin a branch',
  'timeline.branch.original': 'Original run',
  'timeline.branch.removed': 'With one change undone',
} as const;

declare module '../../base/i18n/keys.ts' {
  interface PageTexts extends Readonly<typeof texts> {}
}
