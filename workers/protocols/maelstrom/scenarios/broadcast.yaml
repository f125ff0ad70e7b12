id: maelstrom-broadcast
title:
  en: 'Maelstrom broadcast: partitions come and go'
  zh: Maelstrom 广播：时有时无的网络分区
watch:
  en: >-
    As in challenge 3c of Gossip Glomers, clients broadcast numbers. Each node repeats a message until its neighbour
    acknowledges it. At the end, every node is read.
  zh: 和 Gossip Glomers 的挑战 3c 一样，客户端不断广播数字。节点会一直重发，直到邻居确认。最后读取每个节点上的数字。
try:
  en: Partitions come and go. Does every number still reach every node without retries?
  zh: 网络时不时出现分区。如果不重试，每个数字还能到达每个节点吗？
suggestion:
  label: { en: Turn retries off, zh: 关闭重试 }
  set: { maelstrom.example: flood }
  answer:
    en: No. The nodes send fewer messages, but what a partition drops is never sent again, so some nodes miss numbers for good.
    zh: 不能。消息是少了，但分区期间丢掉的不会重发，有些节点就永远缺了一些数字。
  figures:
    - { name: serverMessages, label: { en: Messages between nodes, zh: 节点间消息 } }
  expect: [{ kind: check, invariant: maelstrom.valid, violated: true }, serverMessages < before]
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
