export const texts = {
  'drawer.name.pseudocode': '伪代码',
  'pseudocode.show': '查看完整的伪代码',
  'pseudocode.hide': '隐藏伪代码',
} as const;
