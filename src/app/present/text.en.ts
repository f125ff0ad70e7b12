/** Texts of Present. */
export const texts = {
  'present.enter': 'Present',
  'present.leave': 'Leave Present',
  'present.next': 'Next',
  'present.back': 'Back',
  'present.back-to-step': 'Back returns to the step’s own values.',
  'present.change': '{change}. ',
  'present.again': 'Now with this change: {change}. ',
  'present.result': 'Result at {time}: ',
  'present.figure': '{name}: {was} → {now}. ',
  'present.same-figure': '{was} → {now}. ',
  'present.place': 'Step {step} of {steps}',
  'present.go-to': 'Go to step {step}',
  'present.picture': 'Picture',
  'present.full-screen': 'Full screen',
} as const;
