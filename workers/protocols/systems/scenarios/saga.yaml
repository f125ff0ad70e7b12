id: system-saga
family: system
title:
  en: 'Saga: the card is charged, and then the stock runs out'
  zh: Saga：钱已经扣了，库存却不够
watch:
  en: 'orders charges the card at pay, and then reserves the goods at stock, which refuses 10% of the orders. orders then undoes the charge with a call to refund.'
  zh: 'orders 先调用 pay 扣款，再调用 stock 预留商品，而 stock 会拒绝 10% 的订单。这时 orders 调用 refund，把钱退回去。'
try:
  en: 'Each order that fails gets its refund. If refund crashes, do the customers still get their money back?'
  zh: '每个失败的订单都退了款。如果 refund 崩溃，顾客还能拿回自己的钱吗？'
suggestion:
  label: { en: 'Crash refund', zh: '让 refund 崩溃' }
  at: 4850ms
  do: [{ crash: refund }]
  answer:
    en: 'No: {stepsNotUndone} customers have paid for nothing. A saga has no rollback. Its undo is one more call, and can fail like any other.'
    zh: '不能：{stepsNotUndone} 位顾客付了钱，却什么也没得到。Saga 没有回滚，撤销只是又一次调用，同样可能失败。'
  figures:
    - { name: stepsUndone, label: { en: 'Charges refunded', zh: '已退回的扣款' } }
    - { name: stepsNotUndone, label: { en: 'Charges not refunded', zh: '没有退回的扣款' } }
  expect: [stepsNotUndone > before, stepsUndone < before]
parts:
  users: { is: clients, rate: 10/s, arrivals: constant, requests: 80, calls: orders, writes: 100% }
  orders: { is: service, steps: [{ call: pay, undo: refund }, { call: stock }] }
  pay: { is: service, work: 20ms }
  stock: { is: service, work: 10ms, errors: 10% }
  refund: { is: service, work: 20ms }
links: { latency: 5ms }
until: 9s
opening: { time: 4800ms, speed: 0.1 }
