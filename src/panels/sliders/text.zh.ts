export const texts = {
  'sliders.title': '滑块',
  'sliders.locked': '这一步的取值由课程决定',
} as const;
