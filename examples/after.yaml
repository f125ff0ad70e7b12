parts:
  users: { is: clients, rate: 50/s, calls: lb, timeout: 1s }
  lb: { is: balancer, like: nginx, calls: api }
  api: { is: service, count: 3, steps: [{ work: 10ms }, db, { call: ads, optional: true, timeout: 100ms }] }
  db: { is: database, connections: 10, work: 20ms }
  ads: { is: service, work: 5ms }
