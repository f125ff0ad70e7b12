/** 故事句子周围的文字。 */
export const texts = {
  'story.next': '继续',
  'story.back': '上一句',
  'story.explore': '自己接着试',
  'story.leave': '离开故事',
  'story.show': '做给我看',
  'story.done': '做到了。',
  'story.by-hand': '轮到你了：',
  'story.place': '第 {step} 句，共 {steps} 句',
  'story.elsewhere': '你改动过这次运行，故事里的这一步不会再发生。',
  'story.return': '回到故事',
} as const;
