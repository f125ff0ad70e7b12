id: system-grpc-one-pod
family: system
title:
  en: 'Kubernetes: one pod gets every call'
  zh: Kubernetes：调用全落在一个 Pod 上
watch:
  en: 'A Service chooses a pod for each connection, and gRPC sends all calls over one. Three of the four pods of api stay idle.'
  zh: 'Service 按连接选 Pod，而 gRPC 的所有调用都走同一条连接。api 的四个 Pod 里有三个一直闲着。'
try:
  en: 'api has four pods, and is slow all the same. Does it help to choose a pod for each call?'
  zh: 'api 有四个 Pod，却还是很慢。改成每次调用都重新选 Pod 有用吗？'
suggestion:
  label: { en: 'Balance each call', zh: '按调用均衡' }
  set: { api.perConnection: false }
  answer:
    en: 'Yes. All four pods now work, as behind a service mesh, and the median delay falls from {before.delayP50Ms} to {delayP50Ms}.'
    zh: '有用。就像用了服务网格那样，四个 Pod 都分到了请求，时延中位数从 {before.delayP50Ms} 降到 {delayP50Ms}。'
  figures:
    - { name: delayP50Ms, label: { en: 'Median delay', zh: '时延中位数' } }
    - { name: delayP99Ms, label: { en: 'Delay p99', zh: '时延 p99' } }
  expect: [delayP50Ms < 0.5 * before]
parts:
  users: { is: clients, rate: 18/s, calls: front }
  front: { is: service, work: 1ms, calls: api }
  api: { is: service, count: 4, workers: 1, work: 50ms, perConnection: true }
until: 20s
opening: { time: 5s, speed: 0.25 }
