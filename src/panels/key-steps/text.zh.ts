export const texts = {
  'key-steps.title': '关键步骤',
  'key-steps.following': '随后发生的事',
  'key-steps.next': '下一步',
  'key-steps.back': '上一步',
  'key-steps.details': '全部步骤',
  'key-steps.answer': '转到结果',
  'key-steps.at-answer': '画面上现在就是结果。',
  'key-steps.by': '截至 {time}',
  'key-steps.at': '发生于 {time}',
  'key-steps.set': '设置改为：{set}。',
  'key-steps.set-at': '{nodes} 的设置改为：{set}。',
  'key-steps.set-of': '{node} 的{setting}改为 {value}。',
} as const;
