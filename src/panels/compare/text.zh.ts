export const texts = {
  'beside.compare': '比较对象',
  'beside.itself': '相同的设置',
  'beside.itself.how': '然后在其中一次运行中更改任意设置',
  'beside.value': '{setting}：{value}',
  'beside.same': '两次运行在相同时刻收到相同的请求。',
  'beside.closed': '闭环：客户端收到答复后才发下一个请求，因此两次运行收到的请求不会相同。',
} as const;
