# netsplit weak-spots examples/three-zones.yaml
title: A shop in three zones
parts:
  users: { is: clients, rate: 60/s, writes: 10%, timeout: 1500ms, retries: 2, calls: lb }
  lb: { is: balancer, count: 3, region: [a, b, c], calls: shop, timeout: 1s, retries: 1, retryBudget: 100% }
  shop:
    is: service
    count: 3
    region: [a, b, c]
    workers: 8
    backOff: 200ms
    steps:
      - work: 10ms
      - { call: redis, timeout: 20ms, otherwise: { call: db, timeout: 200ms, retries: 6 } }
  redis: { is: cache, count: 3, region: [a, b, c], ttl: 60s }
  # The retries outlast the failover. With the 30 s of many real products, they do not.
  db: { is: database, count: 3, region: [a, b, c], connections: 50, work: 5ms, failover: 1s }
overdueAfter: 3s
expect: [reliability >= 99.9%]
