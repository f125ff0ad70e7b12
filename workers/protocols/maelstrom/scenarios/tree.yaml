id: maelstrom-tree
title:
  en: 'Maelstrom broadcast: a tree or a full mesh'
  zh: Maelstrom 广播：树形还是全连接
watch:
  en: >-
    Challenges 3d and 3e of Gossip Glomers count messages. All nine nodes are linked, but they pass numbers on only
    along the shaded tree: eight messages for each broadcast.
  zh: Gossip Glomers 的挑战 3d 和 3e 要数消息。九个节点两两相连，但只沿灰色标出的那棵树转发数字，每次广播只要八条消息。
try:
  en: How many messages does it take if every node passes each number to all the others?
  zh: 如果每个节点都把数字转发给其他所有节点，要用多少条消息？
suggestion:
  label: { en: Pass numbers on to everyone, zh: 转发给所有节点 }
  set: { maelstrom.topology: total }
  answer:
    en: '{serverMessages} instead of {before.serverMessages}. Most of them bring a node a number that it already has.'
    zh: '{serverMessages} 条，而不是 {before.serverMessages} 条。其中大多数送去的，都是对方已经有的数字。'
  figures:
    - { name: serverMessages, label: { en: Messages between nodes, zh: 节点间消息 } }
    - { name: messagesPerOperation, label: { en: Per operation, zh: 每次操作的消息 } }
  expect: [{ kind: check, invariant: maelstrom.valid, violated: false }, serverMessages > 2 * before]
# The nodes have been told their neighbours by then.
opening: { time: 1ms, speed: 0.2 }
run:
  maelstrom:
    { workload: broadcast, example: flood, nodeCount: 9, timeLimit: 10s, rate: 5, latency: 100ms, topology: tree4 }
