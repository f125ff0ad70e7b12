title: Product pages behind a cache
parts:
  visitors:
    is: clients
    rate: [{ at: 0s, rate: 40/s }, { at: 20s, rate: 40/s }, { at: 70s, rate: 120/s }]
    keys: 20000
    skew: 0.9
    timeout: 2s
    calls: edge
  edge: { is: cache, count: 2, size: 2000, ttl: 20s, hashing: consistent, timeout: 1500ms, calls: lb }
  lb: { is: balancer, policy: least-connections, retries: 1, calls: render }
  render:
    is: service
    count: { min: 2, max: 20, target: 30%, startup: 10s }
    workers: 2
    timeout: 500ms
    steps: [{ work: { p50: 25ms, p99: 90ms } }, db]
  db: { is: database, count: 2, connections: 100, work: 5ms, failover: 20s, readFrom: any }
failures:
  - { crash: edge, every: 30d, for: 10min }
  - { crash: db, every: 90d, for: 1h }
  - { rolling-update: render, every: 1d }
expect: [reliability >= 99.9%, delayP99Ms < 500]
until: 90s
