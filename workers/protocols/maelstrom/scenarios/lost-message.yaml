id: maelstrom-lost-message
title:
  en: 'Maelstrom broadcast: one cut loses messages'
  zh: Maelstrom 广播：断一条链路就丢消息
watch:
  en: >-
    These nodes pass each number on once, which is enough for challenge 3b of Gossip Glomers. The link between n1 and
    n2 is cut for one second. What it drops, in either direction, is never sent again, so the final reads on the
    other side lack it.
  zh: 这些节点对每个数字只转发一次，用来通过 Gossip Glomers 的挑战 3b 足够了。n1 与 n2 之间的链路断开一秒，期间两个方向上丢掉的消息不会重发，另一侧的节点最终读取时就少了。
try:
  en: At the broken check at the end, “Why?” leads back to the cut. Then let the nodes repeat what is not acknowledged.
  zh: 在结尾未通过的检查处问“为什么？”，会一路追溯到断线。再让节点重发未被确认的消息。
suggestion:
  label: { en: Let the nodes retry, zh: 让节点重试 }
  set: { maelstrom.example: retry }
  expect: [{ kind: check, invariant: maelstrom.valid, violated: false }]
run:
  maelstrom:
    { workload: broadcast, example: flood, nodeCount: 3, timeLimit: 3s, rate: 5, latency: 100ms, topology: line }
seed: 3
events:
  - { at: 1s, cut: [n1, n2] }
  - { at: 2s, restore: [n1, n2] }
