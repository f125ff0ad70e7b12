/** Texts of the controls for availability. Those of its results are in workers/analysis/availability/report. */
export const texts = {
  'failures.ask': 'How available is it?',
  'failures.region': 'Availability',
  'failures.close': 'Close the availability',
  'failures.how':
    'Fill in how often each failure happens, and how long it lasts, such as every 30d for 1h. Empty rows do not count.',
  'failures.every': 'Every',
  'failures.for': 'For',
  'failures.unit': 'Write a time such as 20min, 2h, 30d or 1y.',
  'failures.longer': 'It must end before it happens again.',
  'failures.add': 'Add failures',
  'failures.fewer': 'Hide empty rows',
  'failures.goal': 'Goal',
  'failures.goal.wrong': 'Write a share such as 99.9%.',
  'failures.fix': 'Find a fix',
} as const;
