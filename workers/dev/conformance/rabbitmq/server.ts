/** One RabbitMQ node on loopback ports, with all its files in a temporary folder. It ends with this process. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Json } from '../../../core/util/json.ts';
import { installCondaPackages } from '../programs.ts';

export const RABBITMQ_VERSION = '4.2.5';
export const installRabbitmq = (): string => installCondaPackages(`rabbitmq-server=${RABBITMQ_VERSION}`);

const HOST = '127.0.0.1';
const START_POLL_MS = 200;
const ON_LOOPBACK = '-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}';
/** Keeps Erlang from spinning on idle cores. */
export const NO_SPINNING = '+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none';

type Ports = { readonly amqp: number; readonly http: number; readonly epmd: number; readonly cluster: number };

async function freePorts(): Promise<Ports> {
  const servers = Array.from({ length: 4 }, () => createServer().listen(0, HOST));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const [amqp, http, epmd, cluster] = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return { amqp: amqp!, http: http!, epmd: epmd!, cluster: cluster! };
}

export class Server {
  readonly #folder = mkdtempSync(join(tmpdir(), 'netsplit-'));
  readonly #programs: string;
  readonly #ports: Ports;
  #node: ChildProcess | undefined;

  static async start(programs: string): Promise<Server> {
    const server = new Server(programs, await freePorts());
    await server.#boot();
    return server;
  }

  private constructor(programs: string, ports: Ports) {
    this.#programs = programs;
    this.#ports = ports;
    const config = [
      `listeners.tcp.local = ${HOST}:${ports.amqp}`,
      `distribution.listener.interface = ${HOST}`,
      `management.tcp.ip = ${HOST}`,
      `management.tcp.port = ${ports.http}`,
      'management_agent.disable_metrics_collector = true',
    ];
    writeFileSync(join(this.#folder, 'rabbitmq.conf'), `${config.join('\n')}\n`);
    writeFileSync(join(this.#folder, 'enabled_plugins'), '[rabbitmq_management].');
    const epmd = this.#spawn('epmd', '-address', HOST, '-port', String(ports.epmd));
    process.once('SIGINT', () => process.exit(130));
    process.once('exit', () => {
      for (const child of [this.#node, epmd]) if (child?.exitCode === null) process.kill(-child.pid!, 'SIGKILL');
      rmSync(this.#folder, { recursive: true, maxRetries: 5 });
    });
  }

  urlOf(vhost: string): string {
    return `amqp://${HOST}:${this.#ports.amqp}/${encodeURIComponent(vhost)}`;
  }

  /** Calls the management API, as RabbitMQ's default user. */
  async ask(method: string, path: string, body?: Json): Promise<void> {
    const response = await fetch(`http://${HOST}:${this.#ports.http}/api/${path}`, {
      method,
      headers: { authorization: `Basic ${btoa('guest:guest')}`, 'content-type': 'application/json' },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`RabbitMQ answers ${method} ${path} with ${response.status}: ${text}`);
  }

  async restart(signal: 'SIGKILL' | 'SIGTERM'): Promise<void> {
    this.#node!.ref();
    const exited = once(this.#node!, 'exit');
    process.kill(Number(readFileSync(join(this.#folder, 'pid'), 'utf8')), signal);
    await exited;
    await this.#boot();
  }

  async #boot(): Promise<void> {
    const node = (this.#node = this.#spawn('rabbitmq-server'));
    const isReady = () =>
      this.ask('GET', 'health/checks/ready-to-serve-clients').then(
        () => true,
        () => false,
      );
    while (!(await isReady())) {
      if (node.exitCode !== null) throw new Error(`rabbitmq-server has ended with status ${node.exitCode}`);
      await sleep(START_POLL_MS);
    }
  }

  /** In a process group of its own, so that its children can be ended with it. */
  #spawn(program: string, ...options: string[]): ChildProcess {
    const inFolder = (name: string): string => join(this.#folder, name);
    const env = {
      PATH: `${this.#programs}:${process.env['PATH']}`,
      HOME: this.#folder,
      LANG: 'C.UTF-8',
      ERL_EPMD_PORT: String(this.#ports.epmd),
      RABBITMQ_NODENAME: 'rabbit@localhost',
      RABBITMQ_DIST_PORT: String(this.#ports.cluster),
      RABBITMQ_CONFIG_FILE: inFolder('rabbitmq.conf'),
      RABBITMQ_ENABLED_PLUGINS_FILE: inFolder('enabled_plugins'),
      RABBITMQ_MNESIA_BASE: inFolder('data'),
      RABBITMQ_LOG_BASE: inFolder('log'),
      RABBITMQ_PID_FILE: inFolder('pid'),
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: `${NO_SPINNING} ${ON_LOOPBACK}`,
    };
    const child = spawn(join(this.#programs, program), options, {
      env,
      cwd: this.#folder,
      stdio: 'ignore',
      detached: true,
    });
    child.unref();
    return child;
  }
}
