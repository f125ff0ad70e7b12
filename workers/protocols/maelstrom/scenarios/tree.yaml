id: maelstrom-tree
title:
  en: 'Maelstrom broadcast: a tree needs the fewest messages'
  zh: Maelstrom 广播：树形拓扑最省消息
watch:
  en: >-
    Challenges 3d and 3e of Gossip Glomers count messages and measure latency. All nine nodes are linked, but they
    pass messages on only along the shaded tree. So a broadcast takes eight messages between nodes, and a read none.
  zh: Gossip Glomers 的挑战 3d 和 3e 既数消息，也量延迟。九个节点两两相连，但只沿灰色标出的那棵树转发消息，所以每次广播只要八条节点间的消息，读取则一条也不用。
try:
  en: Choose the topology grid, then total. How many messages does an operation take now?
  zh: 把拓扑改成 grid，再改成 total。现在每次操作要多少条消息？
suggestion:
  set: { maelstrom.topology: grid }
  expect: [messagesPerOperation > 1.5 * before]
# The nodes have been told their neighbours by then.
opening: { time: 1ms, speed: 0.2 }
run:
  maelstrom:
    { workload: broadcast, example: flood, nodeCount: 9, timeLimit: 10s, rate: 5, latency: 100ms, topology: tree4 }
