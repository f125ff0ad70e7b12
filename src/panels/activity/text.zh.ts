/** 谁在等，谁在忙，画在同一时间轴上。 */
export const texts = {
  'activity.waits': '等待',
  'activity.works': '发送、处理',
  'activity.band': '在链路上',
  'activity.band.how': '色带的宽度是发送时延，倾斜程度是传播时延。虚线是应答。',
  'activity.lost': '丢失',
  'activity.room': '可容纳 {room} 条',
  'activity.summary': '{node}：{says}。',
};
