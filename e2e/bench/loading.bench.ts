/** A first visit over a slow link. Writes build/bench-loading.md. */
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { test, type Page } from 'playwright/test';
import { portOf } from '../../workers/cli/commands/serve/serve.ts';
import { median } from '../../workers/dev/bench/support/measure.ts';
import { goal, table, type Cell } from '../../workers/dev/bench/support/table.ts';
import { inFreshPage } from './pages.ts';

const SCENARIOS = ['routing-abilene', 'raft-election', 'balance-unequal', 'broker-partitions'];
const ROUNDS = 3;
/** 1.6 Mbit/s, and the round trip (ms). */
const BYTES_PER_MS = 200;
const ROUND_TRIP = 150;
/** Responses take turns on the link in pieces of this size (bytes). */
const PIECE = 3_000;
/** Until there is something to read, and until the network is drawn (ms). */
const GOALS = { words: 1_000, picture: 2_500 };

const types: { readonly [ending: string]: string } = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

/** Serves the built page as a static host does. The browser's own throttling would leave the worker's requests out. */
function slowServer(): Server {
  const packed = new Map<string, Buffer>();
  let linkFreeAt = 0;
  return createServer(async ({ url = '/' }, response) => {
    const file = path.join('dist', path.normalize(url === '/' ? '/index.html' : url));
    if (!existsSync(file)) return void response.writeHead(404).end();
    const roundTrip = delay(ROUND_TRIP);
    const body = packed.get(file) ?? gzipSync(readFileSync(file));
    packed.set(file, body);
    await roundTrip;
    response.writeHead(200, {
      'content-type': types[path.extname(file)] ?? 'application/json',
      'content-encoding': 'gzip',
      'cache-control': 'max-age=600',
    });
    for (let at = 0; at < body.length && !response.destroyed; at += PIECE) {
      const piece = body.subarray(at, at + PIECE);
      linkFreeAt = Math.max(linkFreeAt, performance.now()) + piece.length / BYTES_PER_MS;
      await delay(linkFreeAt - performance.now());
      response.write(piece);
    }
    response.end();
  });
}

async function visit(page: Page, scenario: string): Promise<typeof GOALS> {
  await page.goto(`#/${scenario}`, { waitUntil: 'commit' });
  const drawn = await page.waitForFunction(() => document.querySelector('[data-node]') && performance.now());
  const words = await page.evaluate(() => performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? NaN);
  return { words, picture: Number(await drawn.jsonValue()) };
}

test('the first words and the first picture at 1.6 Mbit/s and 150 ms', async ({ browser }) => {
  const server = slowServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const rows: Cell[][] = [];
  for (const scenario of SCENARIOS) {
    const visits: (typeof GOALS)[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      visits.push(await inFreshPage(browser, `http://127.0.0.1:${portOf(server)}/`, (page) => visit(page, scenario)));
    }
    const cellsOf = (moment: keyof typeof GOALS): Cell[] => {
      const time = median(visits.map((each) => each[moment]));
      return [time, goal(`≤ ${GOALS[moment]}`, time <= GOALS[moment])];
    };
    rows.push([scenario, ...cellsOf('words'), ...cellsOf('picture')]);
  }
  server.close();
  const times = table(['scenario', 'first words, ms', 'goal', 'first picture, ms', 'goal'], rows);
  mkdirSync('build', { recursive: true });
  writeFileSync('build/bench-loading.md', `## A first visit at 1.6 Mbit/s and 150 ms\n\n${times}\n`);
});
