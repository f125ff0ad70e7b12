id: maelstrom-broadcast
title:
  en: 'Maelstrom broadcast: retries outlast a partition'
  zh: Maelstrom 广播：靠重试挺过分区
watch:
  en: >-
    As in challenge 3c of Gossip Glomers, clients broadcast numbers while partitions come and go. Each node repeats a
    message until its neighbour acknowledges it, so the final reads find every number on every node.
  zh: 和 Gossip Glomers 的挑战 3c 一样，客户端不断广播数字，网络时不时出现分区。节点会一直重发，直到邻居确认，所以最终读取时每个节点上的数字都齐全。
try:
  en: Select a node that is cut off. Its list of unacknowledged messages grows, and empties after the heal.
  zh: 选中一个被隔开的节点：未确认的消息越积越多，网络恢复后又会清空。
suggestion:
  at: 3500ms
  select: n0
  expect: [{ kind: check, invariant: maelstrom.valid, violated: false }]
run:
  maelstrom:
    workload: broadcast
    example: retry
    nodeCount: 5
    timeLimit: 10s
    rate: 5
    latency: 100ms
    nemesis: [partition]
    nemesisInterval: 3s
