// The services of orders-plain.yaml and orders-confirms.yaml. Work is sleep.
const { randomUUID } = require('node:crypto');
const { appendFileSync, existsSync } = require('node:fs');
const { createServer } = require('node:http');
const { createRequire } = require('node:module');
const { setTimeout: sleep } = require('node:timers/promises');
const { connect } = require('amqplib');

const [node = '', model, packages] = process.argv.slice(2);
const hasConfirms = model === 'orders-confirms';
const RETRIES = hasConfirms ? 3 : 0;

/** @type {(worker: string, ms: number) => number} */
const work = (worker, ms) => ms * (existsSync(`${worker}.slow`) ? 10 : 1);
/** @type {(file: string, id: string) => void} */
const log = (file, id) => appendFileSync(file, `${id} ${Date.now()}\n`);
const ignore = () => {};

/** @param {(channel: import('amqplib').ConfirmChannel) => unknown} use gets the channel of each new connection */
async function stayConnected(use) {
  /** @param {import('amqplib').ChannelModel} connection */
  const setup = async (connection) => {
    const channel = await (hasConfirms ? connection.createConfirmChannel() : connection.createChannel());
    await channel.on('error', ignore).assertQueue('orders');
    await use(/** @type {import('amqplib').ConfirmChannel} */ (channel));
  };
  const recovery = { initialDelay: 2000, factor: 1, jitter: 0, setup };
  (await connect('amqp://bus', { noDelay: true, recovery })).on('error', ignore);
}

async function web() {
  /** @type {import('amqplib').ConfirmChannel} */
  let channel;
  await stayConnected((opened) => (channel = opened));
  /** @type {(id: string) => Promise<boolean>} */
  const publish = (id) =>
    new Promise((resolve) => {
      log('published', id);
      channel.sendToQueue('orders', Buffer.from(id), { persistent: true }, (error) => resolve(!error));
    }).catch(() => false);
  const order = async () => {
    await sleep(work(node, 20));
    const confirmed = publish(randomUUID());
    return !hasConfirms || Promise.race([confirmed, sleep(1000, false)]);
  };
  createServer(({ url }, response) => {
    if (url === '/health') response.end();
    else void order().then((isDone) => response.writeHead(isDone ? 200 : 500).end());
  }).listen(80);
}

async function billing() {
  const { Pool } = createRequire(`${packages}/`)('pg');
  const db = new Pool({ host: 'db', user: 'postgres' }).on('error', ignore);
  /** @type {(id: string, retries: number) => Promise<void>} */
  const handle = async (id, retries) => {
    try {
      await sleep(work(node, 30));
      await db.query('SELECT pg_sleep($1)', [work('db', 10) / 1000]);
      log('handled', id);
    } catch {
      if (retries > 0) await sleep(1000).then(() => handle(id, retries - 1));
    }
  };
  await stayConnected(async (channel) => {
    await channel.prefetch(4);
    await channel.consume('orders', (message) => {
      if (!message) return;
      handle(String(message.content), RETRIES)
        .then(() => channel.ack(message))
        .catch(ignore);
    });
  });
}

void (node.startsWith('web') ? web() : billing());
