export const texts = {
  'sliders.title': 'Sliders',
  'sliders.locked': 'The lesson sets this value at this step',
} as const;
