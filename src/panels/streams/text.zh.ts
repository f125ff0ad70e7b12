/** 连接两端的字节条上的文字。 */
export const texts = {
  'streams.none': '这里显示两个节点之间唯一且尚未关闭的连接，当前这一步没有这样的连接。',
  'streams.acknowledged': '已确认',
  'streams.flying': '未确认',
  'streams.allowed': '可以发送',
  'streams.later': '还不能发送',
  'streams.received': '按序收到',
  'streams.missing': '缺失',
  'streams.beyond': '缺口之后',
  'streams.bytes_other': '{bytes} 字节',
  'streams.part_other': '{name}：{bytes} 字节',
} as const;
