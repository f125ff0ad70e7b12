id: message-otlp-900-simulated
title: { en: 'otlp-900, simulated', zh: otlp-900（模拟） }
parts:
  clients:
    is: clients
    calls: { web-lb/GET /product/:id: 58.667%, web-lb/GET /orders/:user: 31.111%, web-lb/POST /checkout: 10.222% }
    rate: 5.2/s
    arrivals: constant
  web:
    is: service
    endpoints:
      GET /product/:id:
        - { work: { min: 2.3ms, p25: 6.79ms, p50: 9.25ms, p99: 38.6ms, max: 60.7ms } }
        - parallel:
            - { call: 'catalog/GET /products/{id}' }
            - { call: pricing/GET /price/:id }
            - { call: pricing/GET /shipping/:id }
      GET /orders/:user: [{ work: 7.94ms }, { call: orders/GET /users/:user/orders }]
      POST /checkout: [{ work: 10.5ms }, { call: pricing/GET /price/:id }, { call: orders/POST /orders }]
    count: 2
    workers: unlimited
    blocking: false
  catalog:
    is: service
    endpoints:
      GET /products/{id}:
        - { work: { min: 501us, p50: 1.22ms, p75: 3.04ms, p99: 11.1ms, max: 17.3ms } }
        - { call: redis }
        - { call: postgresql/SELECT pg_sleep (catalog), share: 0.239 }
        - { call: redis, share: 0.239 }
    workers: unlimited
    blocking: false
    pool: 5
  redis:
    is: cache
    work: { min: 299us, p25: 558us, p50: 1.59ms, p90: 6.03ms, p99: 13.4ms, p99.6: 18.4ms, p99.7: 32.1ms, max: 41.7ms }
    workers: unlimited
  pricing:
    is: service
    endpoints:
      GET /price/:id: [{ work: { min: 86.6ms, p50: 129ms, p99: 170ms, max: 179ms } }]
      GET /shipping/:id: [{ work: { min: 63ms, p50: 159ms, p75: 202ms, p99: 246ms, max: 259ms } }]
      POST /charge: [{ work: { min: 412ms, p50: 632ms, max: 810ms } }]
    workers: unlimited
    blocking: false
  orders:
    is: service
    endpoints:
      GET /users/:user/orders:
        - { work: 4.66ms }
        - { call: postgresql/SELECT orders (orders) }
        - { call: postgresql/SELECT items (orders) }
        - { call: postgresql/SELECT items (orders) }
        - { call: postgresql/SELECT items (orders), share: 0.793 }
        - { call: postgresql/SELECT items (orders), share: 0.575 }
        - { call: postgresql/SELECT items (orders), share: 0.4 }
        - { call: postgresql/SELECT items (orders), share: 0.221 }
      POST /orders:
        - { work: 7.46ms }
        - { call: postgresql/BEGIN (orders), hold: true }
        - { call: postgresql/INSERT purchases (orders), hold: true }
        - { call: pricing/POST /charge }
        - { call: postgresql/COMMIT (orders) }
    workers: unlimited
    blocking: false
    pool: 5
  postgresql:
    is: database
    endpoints:
      SELECT orders (orders): [{ work: { min: 126ms, p50: 168ms, p99: 219ms, max: 227ms } }]
      SELECT items (orders): [{ work: { min: 83.2ms, p50: 148ms, p75: 181ms, p99: 209ms, max: 226ms } }]
      BEGIN (orders):
        - work: { min: 325us, p25: 723us, p50: 1.47ms, p90: 9.05ms, p97: 12.7ms, p98: 27.9ms, max: 36.9ms }
      INSERT purchases (orders): [{ work: { min: 83ms, p50: 125ms, max: 166ms } }]
      SELECT pg_sleep (catalog): [{ work: { min: 171ms, p50: 251ms, p99: 331ms, max: 352ms } }]
      COMMIT (orders):
        - work: { min: 507us, p50: 1.77ms, p75: 4.91ms, p90: 9.38ms, p98: 13.5ms, p99: 19.8ms, max: 19.8ms }
    connections: unlimited
  web-lb:
    is: balancer
    policy: round-robin
    retries: 1
    retryOn: [refused, reset]
    retryAt: untried
    retryBudget: 0
    retriesMax: 0
    calls: web
links:
  pairs:
    - { ends: [clients, web-lb], latency: 10us }
    - { ends: [web, catalog], latency: 16.64us }
    - { ends: [catalog, redis], latency: 10us }
    - { ends: [web, pricing], latency: 10us }
    - { ends: [web, orders], latency: 13.056us }
    - { ends: [orders, postgresql], latency: 10us }
    - { ends: [orders, pricing], latency: 257.024us }
    - { ends: [catalog, postgresql], latency: 10us }
    - { ends: [web-lb, web], latency: 10us }
until: 173s
watch:
  en: Each host has the role that the recording shows. Rates, sizes and times are estimated from it.
  zh: 每台主机的角色与记录中相同，速率、大小和耗时都根据记录估算。
try:
  {
    en: 'Cut a link or crash a host, and see what would have happened.',
    zh: 切断一条链路，或者让一台主机崩溃，看看当时会发生什么。,
  }
recorded:
  requestsPerS: 5.2
  workers:
    - { name: web.workers, atLeast: 3, held: 444ms, error: 0.05 }
    - { name: web.cores, held: 10.2ms, error: 0.05 }
    - { name: catalog.workers, atLeast: 2, held: 37.3ms, error: 0.16 }
    - { name: catalog.cores, held: 1.31ms, error: 0.1 }
    - { name: catalog.pool, atLeast: 2, held: 34.2ms, error: 0.17 }
    - { name: redis.workers, atLeast: 1, held: 1.85ms, error: 0.11 }
    - { name: pricing.workers, atLeast: 4, held: 240ms, error: 0.04 }
    - { name: pricing.cores, held: 240ms, error: 0.04 }
    - { name: orders.workers, atLeast: 6, held: 312ms, error: 0.08 }
    - { name: orders.cores, held: 2.21ms, error: 0.1 }
    - { name: orders.pool, atLeast: 5, held: 311ms, error: 0.08 }
    - { name: postgresql.connections, held: 345ms, error: 0.07 }
  endpoints:
    - name: postgresql/SELECT items (orders)
      recorded:
        {
          count: 1117,
          failed: 0,
          p50: 146ms,
          p99: 207ms,
          curve: 85.3ms 92.2ms 97.9ms 115ms 146ms 178ms 195ms 201ms 207ms 223ms,
        }
      simulated:
        {
          count: 1103,
          failed: 0,
          p50: 148ms,
          p99: 212ms,
          curve: 84.4ms 89.6ms 95.6ms 116ms 148ms 181ms 192ms 198ms 212ms 226ms,
        }
    - name: pricing/GET /price/:id
      recorded:
        {
          count: 620,
          failed: 0,
          p50: 125ms,
          p99: 163ms,
          curve: 84.6ms 88ms 92.5ms 107ms 125ms 145ms 156ms 160ms 163ms 171ms,
        }
      simulated:
        {
          count: 620,
          failed: 0,
          p50: 129ms,
          p99: 171ms,
          curve: 87.5ms 90.5ms 94.9ms 108ms 129ms 140ms 150ms 157ms 171ms 179ms,
        }
    - name: web/GET /product/:id
      recorded:
        {
          count: 528,
          failed: 0,
          p50: 191ms,
          p99: 334ms,
          curve: 99.1ms 118ms 127ms 154ms 191ms 235ms 271ms 302ms 334ms 359ms,
        }
      simulated:
        {
          count: 527,
          failed: 0,
          p50: 194ms,
          p99: 324ms,
          curve: 104ms 119ms 133ms 154ms 194ms 232ms 276ms 296ms 324ms 375ms,
        }
    - name: catalog/GET /products/{id}
      recorded:
        {
          count: 528,
          failed: 0,
          p50: 5ms,
          p99: 325ms,
          curve: 1.06ms 1.2ms 1.33ms 2.14ms 5ms 15.3ms 263ms 296ms 325ms 351ms,
        }
      simulated:
        {
          count: 527,
          failed: 0,
          p50: 5.87ms,
          p99: 312ms,
          curve: 1.1ms 1.4ms 1.68ms 3.04ms 5.87ms 18.2ms 262ms 283ms 312ms 351ms,
        }
    - name: pricing/GET /shipping/:id
      recorded:
        {
          count: 528,
          failed: 0,
          p50: 156ms,
          p99: 241ms,
          curve: 64900us 71.1ms 82.6ms 113ms 156ms 198ms 221ms 235ms 241ms 250ms,
        }
      simulated:
        {
          count: 527,
          failed: 0,
          p50: 156ms,
          p99: 243ms,
          curve: 65100us 73ms 82.2ms 111ms 156ms 201ms 218ms 227ms 243ms 259ms,
        }
    - name: web/GET /orders/:user
      recorded:
        {
          count: 280,
          failed: 0,
          p50: 749ms,
          p99: 1.2s,
          curve: 352ms 414ms 460ms 564ms 749ms 974ms 1.06s 1.11s 1.2s 1.21s,
        }
      simulated:
        {
          count: 279,
          failed: 0,
          p50: 758ms,
          p99: 1.14s,
          curve: 422ms 506ms 566ms 658ms 758ms 861ms 960ms 1.01s 1.14s 1.29s,
        }
    - name: orders/GET /users/:user/orders
      recorded:
        {
          count: 280,
          failed: 0,
          p50: 743ms,
          p99: 1.2s,
          curve: 346ms 408ms 452ms 556ms 743ms 960ms 1.06s 1.11s 1.2s 1.21s,
        }
      simulated:
        {
          count: 279,
          failed: 0,
          p50: 750ms,
          p99: 1.13s,
          curve: 416ms 502ms 557ms 650ms 750ms 855ms 952ms 1s 1.13s 1.28s,
        }
    - name: postgresql/SELECT orders (orders)
      recorded:
        {
          count: 280,
          failed: 0,
          p50: 163ms,
          p99: 213ms,
          curve: 124ms 129ms 132ms 146ms 163ms 186ms 201ms 204ms 213ms 221ms,
        }
      simulated:
        {
          count: 279,
          failed: 0,
          p50: 168ms,
          p99: 217ms,
          curve: 127ms 131ms 136ms 148ms 168ms 181ms 193ms 202ms 217ms 227ms,
        }
    - name: postgresql/SELECT pg_sleep (catalog)
      recorded:
        {
          count: 126,
          failed: 0,
          p50: 244ms,
          p99: 321ms,
          curve: 171ms 173ms 180ms 209ms 244ms 274ms 310ms 316ms 321ms 342ms,
        }
      simulated:
        {
          count: 126,
          failed: 0,
          p50: 252ms,
          p99: 323ms,
          curve: 173ms 179ms 189ms 215ms 252ms 271ms 293ms 305ms 323ms 349ms,
        }
    - name: web/POST /checkout
      recorded:
        { count: 92, failed: 0, p50: 901ms, p99: 1.1s, curve: 691ms 706ms 732ms 801ms 901ms 1s 1.05s 1.09s 1.1s 1.1s }
      simulated:
        {
          count: 92,
          failed: 0,
          p50: 892ms,
          p99: 1.12s,
          curve: 663ms 692ms 724ms 792ms 892ms 991ms 1.06s 1.08s 1.12s 1.13s,
        }
    - name: pricing/POST /charge
      recorded:
        {
          count: 92,
          failed: 0,
          p50: 626ms,
          p99: 801ms,
          curve: 407ms 435ms 455ms 515ms 626ms 736ms 779ms 796ms 801ms 801ms,
        }
      simulated:
        {
          count: 92,
          failed: 0,
          p50: 624ms,
          p99: 806ms,
          curve: 418ms 432ms 453ms 515ms 624ms 722ms 775ms 793ms 806ms 810ms,
        }
    - name: orders/POST /orders
      recorded:
        {
          count: 92,
          failed: 0,
          p50: 764ms,
          p99: 962ms,
          curve: 537ms 570ms 588ms 662ms 764ms 876ms 915ms 927ms 962ms 962ms,
        }
      simulated:
        {
          count: 92,
          failed: 0,
          p50: 762ms,
          p99: 969ms,
          curve: 530ms 563ms 587ms 655ms 762ms 859ms 916ms 941ms 969ms 1s,
        }
  compared:
    - from: clients
      to: web
      recorded: { rate: 5.2/s, latency: 445ms }
      simulated: { rate: 5.2/s, latency: 447ms }
    - from: web
      to: catalog
      recorded: { rate: 3.05/s, latency: 67ms }
      simulated: { rate: 3/s, latency: 76.7ms }
    - from: catalog
      to: redis
      recorded: { rate: 3.78/s, latency: 2.55ms }
      simulated: { rate: 3.7/s, latency: 2.48ms }
    - from: web
      to: pricing
      recorded: { rate: 6.63/s, latency: 142ms }
      simulated: { rate: 6.43/s, latency: 135ms }
    - from: web
      to: orders
      recorded: { rate: 2.15/s, latency: 760ms }
      simulated: { rate: 2.2/s, latency: 760ms }
    - from: orders
      to: postgresql
      recorded: { rate: 9.67/s, latency: 133ms }
      simulated: { rate: 9.93/s, latency: 136ms }
    - from: orders
      to: pricing
      recorded: { rate: 0.532/s, latency: 624ms }
      simulated: { rate: 0.441/s, latency: 667ms }
    - from: catalog
      to: postgresql
      recorded: { rate: 0.728/s, latency: 244ms }
      simulated: { rate: 0.852/s, latency: 250ms }
  guessed: [sampling]
