id: maelstrom-lost-message
title:
  en: 'Maelstrom broadcast: one cut loses messages'
  zh: Maelstrom 广播：断一条链路就丢消息
watch:
  en: >-
    These nodes pass each number on once, which is enough for challenge 3b of Gossip Glomers. The link between n1 and
    n2 is cut for one second.
  zh: 这些节点对每个数字只转发一次，用来通过 Gossip Glomers 的挑战 3b 足够了。n1 与 n2 之间的链路会断开一秒。
try:
  en: A brief link failure loses numbers for good. Do retries bring them to every node?
  zh: 链路只断一下，有些数字就永远丢了。重试能把它们送到每个节点吗？
suggestion:
  label: { en: Let the nodes retry, zh: 让节点重试 }
  set: { maelstrom.example: retry }
  answer:
    en: Yes. Each number is repeated until it is acknowledged, which takes {serverMessages} messages instead of {before.serverMessages}.
    zh: 能。每个数字都会重发到对方确认为止，为此用了 {serverMessages} 条消息，而不是 {before.serverMessages} 条。
  figures:
    - { name: serverMessages, label: { en: Messages between nodes, zh: 节点间消息 } }
  expect: [{ kind: check, invariant: maelstrom.valid, violated: false }, serverMessages > before]
run:
  maelstrom:
    { workload: broadcast, example: flood, nodeCount: 3, timeLimit: 3s, rate: 5, latency: 100ms, topology: line }
seed: 3
events:
  - { at: 1s, cut: [n1, n2] }
  - { at: 2s, restore: [n1, n2] }
