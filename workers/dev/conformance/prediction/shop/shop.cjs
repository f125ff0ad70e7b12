// A shop in Express: `node shop.cjs`, with OTEL_SERVICE_NAME as the role. It knows nothing of tracing. Work is sleep.
const { createRequire } = require('node:module');
const { setTimeout: sleep } = require('node:timers/promises');

const { OTEL_SERVICE_NAME: role, PORT, POOL } = process.env;
const load = createRequire(`${process.cwd()}/`);
const app = load('express')();

/** @type {(least: number, most: number) => number} */
const between = (least, most) => least + Math.random() * (most - least);

/** @param {string} url */
async function call(url, method = 'GET') {
  const response = await fetch(url, { method });
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return response.text();
}

/** @param {string} route the method and the path @param {(id: string) => Promise<unknown>} handle */
function serve(route, handle) {
  const [method = '', path] = route.split(' ');
  /** @type {(request: { params: { id: string } }, response: { end(text: string): void }) => Promise<void>} */
  const answer = (request, response) => handle(request.params.id).then(() => response.end('ok'));
  app[method.toLowerCase()](path, answer);
}

const [ORDERS, PRICING] = ['http://127.0.0.1:5102', 'http://127.0.0.1:5103'];

if (role === 'web') {
  serve('GET /product/:id', (id) => Promise.all([call(`${PRICING}/price/${id}`), call(`${PRICING}/shipping/${id}`)]));
  serve('GET /orders/:id', (id) => call(`${ORDERS}/users/${id}/orders`));
  serve('POST /checkout', () => call(`${ORDERS}/orders`, 'POST'));
}

if (role === 'pricing') {
  serve('GET /price/:id', () => sleep(between(60, 140)));
  serve('GET /shipping/:id', () => sleep(between(40, 200)));
  serve('POST /charge', () => sleep(between(300, 700)));
}

if (role === 'orders') {
  const pool = new (load('pg').Pool)({ host: '127.0.0.1', user: 'postgres', max: Number(POOL) });
  serve('GET /users/:id/orders', async (id) => {
    await pool.query('SELECT 1 AS orders FROM pg_sleep($1)', [between(0.1, 0.2)]);
    for (let order = 0; order <= Number(id) % 4; order++) {
      await pool.query('SELECT 1 AS items FROM pg_sleep($1)', [between(0.06, 0.16)]);
    }
  });
  serve('POST /orders', async () => {
    const connection = await pool.connect();
    try {
      await connection.query('BEGIN');
      await connection.query('SELECT 1 AS stock FROM pg_sleep($1)', [between(0.06, 0.14)]);
      await call(`${PRICING}/charge`, 'POST');
      await connection.query('COMMIT');
    } finally {
      connection.release();
    }
  });
}

app.listen(Number(PORT), '127.0.0.1');
