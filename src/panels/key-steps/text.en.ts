/** The list of key steps. Their own sentences come from the worker. */
export const texts = {
  'key-steps.title': 'Key steps',
  'key-steps.following': 'What happens next',
  'key-steps.next': 'Next',
  'key-steps.back': 'Back',
  'key-steps.details': 'All steps',
  'key-steps.answer': 'Go to the result',
  'key-steps.at-answer': 'The stage now shows the result.',
  'key-steps.by': 'by {time}',
  'key-steps.at': 'at {time}',
  'key-steps.set': 'From now on, {set}.',
  'key-steps.set-at': 'From now on, {set} at {nodes}.',
  'key-steps.set-of': '{node}’s {setting} is now {value}.',
} as const;
