/** Plays a case through a real proxy. Clients, proxy and servers talk over Unix sockets in a temporary folder. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, get, type OutgoingHttpHeaders, type ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { REFUSED, type Picks, type Traffic } from './cases.ts';

export type Sockets = { readonly folder: string; readonly front: string; readonly servers: readonly string[] };

export type Proxy = {
  readonly program: string;
  argumentsFor(configFile: string): string[];
  config(traffic: Traffic, sockets: Sockets): string;
  headers?(request: number): OutgoingHttpHeaders;
};

type Arrival = { readonly server: number; readonly response?: ServerResponse };

const START_POLL_MS = 5;
/** A proxy creates its socket file a moment before it listens, and frees a server a moment after its answer. */
const SETTLE_MS = 5;

async function ask(socketPath: string, headers: OutgoingHttpHeaders): Promise<void> {
  const [response] = await once(get({ socketPath, headers, agent: false }), 'response');
  await text(response);
  await sleep(SETTLE_MS);
}

/** No clock decides the order: a request is sent when its predecessor has arrived and all due answers are in. */
async function play(proxy: Proxy, traffic: Traffic, front: string, nextArrival: () => Promise<Arrival>) {
  const sent: (Arrival & { readonly answered: Promise<void> })[] = [];
  for (const request of traffic.holds.keys()) {
    const arrival = nextArrival();
    const answered = ask(front, proxy.headers?.(request) ?? {});
    const refusal = answered.then(() => ({ server: REFUSED }));
    sent.push({ ...(await Promise.race([arrival, refusal])), answered });
    const isLast = request === traffic.holds.length - 1;
    const due = sent.filter((_, earlier) => isLast || traffic.holds[earlier] === request - earlier);
    for (const { response } of due) response?.end();
    await Promise.all(due.map((one) => one.answered));
  }
  return sent.map(({ server }) => server);
}

export async function picksOf(proxy: Proxy, traffic: Traffic): Promise<Picks> {
  const folder = mkdtempSync(path.join(tmpdir(), 'netsplit-'));
  const front = path.join(folder, 'front');
  const sockets = traffic.weights.map((_, server) => path.join(folder, `server${server}`));
  const configFile = path.join(folder, 'config');
  writeFileSync(configFile, proxy.config(traffic, { folder, front, servers: sockets }));

  let onArrival: (arrival: Arrival) => void;
  const servers = sockets.map((socket, server) =>
    createServer((_, response) => onArrival({ server, response })).listen(socket),
  );
  const child = spawn(proxy.program, proxy.argumentsFor(configFile), { stdio: ['ignore', 'ignore', 'inherit'] });
  const exited = once(child, 'exit');
  try {
    while (!existsSync(front) && child.exitCode === null) await sleep(START_POLL_MS);
    await sleep(SETTLE_MS);
    return await play(proxy, traffic, front, () => new Promise((resolve) => (onArrival = resolve)));
  } finally {
    child.kill();
    await exited;
    for (const server of servers) server.close();
    rmSync(folder, { recursive: true });
  }
}
