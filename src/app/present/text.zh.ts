export const texts = {
  'present.enter': '演示',
  'present.leave': '退出演示',
  'present.next': '下一步',
  'present.back': '上一步',
  'present.back-to-step': '按“上一步”可恢复这一步原来的数值。',
  'present.place': '第 {step} 步，共 {steps} 步',
  'present.go-to': '跳到第 {step} 步',
  'present.picture': '图示',
  'present.full-screen': '全屏',
};
