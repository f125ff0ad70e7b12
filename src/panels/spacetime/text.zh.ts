export const texts = {
  'spacetime.title': '时空图',
  'spacetime.group': '时空图，每个节点一条生命线',
  'spacetime.keys':
    '上下方向键在生命线之间移动，回车键跟随其中一条。逗号键跳到这一步的原因，句号键跳到它的结果。“事件”页用文字列出同样的内容。',
  'spacetime.lifeline': '{label}，{role}',
  'spacetime.term': '{term}，领导者 {node}',
  'spacetime.packet': '{message}，{from} 发往 {to}，{time}',
  'spacetime.computing': '正在计算',
  'spacetime.crowded': '放大后查看这一段',
  'spacetime.pull': '{message}：向右拖动可延迟，拖到生命线下方可丢弃',
  'spacetime.pull.delay': '延迟 {time}',
  'spacetime.pull.drop': '丢弃',
  'spacetime.zoom-in': '放大',
  'spacetime.zoom-out': '缩小',
  'spacetime.legend.reply': '空心：应答',
  'spacetime.legend.lost': '丢失',
} as const;
