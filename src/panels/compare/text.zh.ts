export const texts = {
  'beside.compare': '比较对象',
  'beside.itself': '相同的设置',
  'beside.itself.how': '然后在其中一次运行中更改任意设置',
  'beside.value': '{setting}：{value}',
  'beside.same': '两次运行在相同时刻收到相同的请求。',
  'beside.closed': '客户端等到答复才再发，两次运行收到的请求不同。',
} as const;
