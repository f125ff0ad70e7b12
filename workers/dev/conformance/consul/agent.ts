/** One Consul agent, which listens and connects on loopback only, and whose HTTP API is a Unix socket. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Json } from '../../../core/util/json.ts';
import type { Case } from './cases.ts';

const HOST = '127.0.0.1';
export const POLL_MS = 250;

/** `network` is the process whose network namespace the agents share. */
export type Site = { readonly program: string; readonly folder: string; readonly network: number };
type Reply<Body> = { readonly body: Body; readonly index: string };

function configOf({ servers, instances, probeInterval }: Case, node: string, folder: string): Json {
  const nodes = [...servers, ...instances, 'app'];
  const portOf = (name: string): number => 8000 + 10 * nodes.indexOf(name);
  return {
    node_name: node,
    data_dir: join(folder, node),
    ...(servers.includes(node) && { server: true, bootstrap_expect: servers.length }),
    bind_addr: HOST,
    client_addr: HOST,
    addresses: { http: `unix://${join(folder, `${node}.sock`)}` },
    ports: { serf_lan: portOf(node), server: portOf(node) + 1, serf_wan: -1, dns: -1 },
    retry_join: servers.map((server) => `${HOST}:${portOf(server)}`),
    retry_interval: '1s',
    disable_update_check: true,
    enable_script_checks: true,
    performance: { raft_multiplier: 1 },
    gossip_lan: { probe_interval: `${probeInterval}s`, probe_timeout: `${probeInterval / 2}s` },
  };
}

export class Agent {
  readonly child: ChildProcess;
  readonly exited: Promise<unknown>;
  private readonly socketPath: string;

  constructor({ program, folder, network }: Site, given: Case, node: string) {
    const file = join(folder, `${node}.json`);
    writeFileSync(file, JSON.stringify(configOf(given, node, folder)));
    const command = ['setpriv', '--pdeathsig', 'KILL', program, 'agent', '-config-file', file];
    this.child = spawn('nsenter', ['--target', String(network), '--net', ...command], { stdio: 'ignore' });
    this.exited = once(this.child, 'exit');
    this.socketPath = join(folder, `${node}.sock`);
  }

  /** @returns null after an error; the body of "not found" is null */
  async call<Body>(method: string, path: string, sent?: Json, signal?: AbortSignal): Promise<Reply<Body> | null> {
    try {
      const call = request({ socketPath: this.socketPath, method, path: `/v1/${path}`, agent: false, signal });
      const [response] = await once(
        call.end(JSON.stringify(sent)).on('error', () => {}),
        'response',
      );
      const body = await text(response);
      if (response.statusCode !== 200 && response.statusCode !== 404) return null;
      const isEmpty = response.statusCode === 404 || body === '';
      return { body: JSON.parse(isEmpty ? 'null' : body), index: response.headers['x-consul-index'] };
    } catch {
      return null;
    }
  }
}

export async function until(what: string, holds: () => Promise<unknown> | boolean): Promise<void> {
  for (let tries = 0; !(await holds()); tries++) {
    if (tries * POLL_MS > 60_000) throw new Error(`Timed out waiting until ${what}`);
    await sleep(POLL_MS);
  }
}
