/** A case on loopback: nginx before each service, a Node process for each instance, Redis and PostgreSQL. */
import { execFile, execFileSync, fork, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { Agent, createServer, get } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { Json } from '../../../core/util/json.ts';
import { inLab, inTurn, type Lab } from '../lab.ts';
import { installNpmPackages } from '../programs.ts';
import { quantile } from '../quantile.ts';
import { findKillTime, listArrivals, PHASES, SATURATING, type Arrival, type Case, type Service } from './cases.ts';
import { packSpans, type PackedSpans } from './packed-spans.ts';

export const NGINX = '/usr/sbin/nginx';
export const POSTGRESQL = '/usr/lib/postgresql';

/** Optimising the code of dozens of processes would take more of the processor than running it. */
const THRIFTY = ['--no-opt', '--single-threaded'];
const INSTRUMENTATIONS = ['', '-http', '-pg', '-ioredis'].map((name) => `instrumentation${name}`);
const TRACING = ['api', 'sdk-trace-node', 'resources', 'exporter-trace-otlp-http', ...INSTRUMENTATIONS];

/** @returns the folder with the packages that `service.cjs` loads */
export const installPackages = (): string =>
  installNpmPackages('tracing', ['pg', 'ioredis@5', ...TRACING.map((name) => `@opentelemetry/${name}`)]);

/** What `service.cjs` is told. */
export type Instance = {
  readonly service: Service;
  readonly id: string;
  readonly address: string;
  readonly proxies: { readonly [service: string]: string };
  readonly collector: string;
  readonly stores: string;
  readonly packages: string;
};

/** In ms, as the clients see it. */
export type Figures = { readonly p50: number; readonly p99: number; readonly failed: number };
export type Measured = {
  /** Requests a second. */
  readonly saturation: number;
  readonly phases: readonly Figures[];
  readonly spans: PackedSpans;
};

function writeNginxConfig(folder: string, instances: readonly Instance[], { services }: Case): string {
  const blocks = services.map(({ name, policy }) => {
    const own = instances.filter(({ service }) => service.name === name);
    const servers = own.map(({ address }) => `server ${address}:8080;`).join(' ');
    return `upstream ${name} { ${policy && `${policy};`} ${servers} keepalive 200; }
      server { listen ${own[0]!.proxies[name]}; location / { proxy_pass http://${name}; } }`;
  });
  const file = join(folder, 'nginx.conf');
  writeFileSync(
    file,
    `daemon off; master_process off; pid ${folder}/pid; error_log stderr emerg; events { worker_connections 4000; }
    http { access_log off; keepalive_timeout 1h; keepalive_requests 1000000;
      proxy_http_version 1.1; proxy_set_header Connection ""; ${blocks.join('\n')} }`,
  );
  return file;
}

/** Starts a server, and waits for the line in which it says that it is ready. */
async function startStore(lab: Lab, [program, ...args]: readonly string[], uid?: number): Promise<void> {
  const child = spawn(program!, args, { cwd: lab.folder, uid });
  lab.children.push(child);
  await new Promise((resolve, reject) => {
    const read = (line: Buffer): void => (/ready to accept/i.test(String(line)) ? resolve(null) : undefined);
    for (const output of [child.stdout, child.stderr]) output.on('data', read);
    child.on('exit', () => reject(new Error(`${program} has ended`)));
  });
}

async function startStores(lab: Lab, { services }: Case, address: string): Promise<void> {
  const steps = services.flatMap(({ endpoints }) => endpoints.flat());
  if (steps.some((step) => 'lookUp' in step)) {
    await startStore(lab, ['redis-server', '--bind', address, '--protected-mode', 'no']);
  }
  if (!steps.some((step) => 'query' in step)) return;
  const programs = join(POSTGRESQL, readdirSync(POSTGRESQL).at(-1)!, 'bin');
  // PostgreSQL refuses to run as root.
  const uid = Number(execFileSync('id', ['-u', 'postgres'], { encoding: 'utf8' }));
  const folder = join(lab.folder, 'postgresql');
  mkdirSync(folder);
  for (const path of [lab.folder, folder]) chmodSync(path, 0o777);
  const data = join(folder, 'data');
  await promisify(execFile)(join(programs, 'initdb'), ['--no-sync', '--auth=trust', data], { cwd: folder, uid });
  writeFileSync(join(data, 'pg_hba.conf'), 'host all all 127.0.0.0/8 trust\n');
  await startStore(lab, [join(programs, 'postgres'), '-D', data, '-h', address, '-k', folder], uid);
}

/** @returns whether the request has succeeded */
type Send = (endpoint: number) => Promise<boolean>;

/** The first and the last tenth are left out, in which the queues fill and empty. */
async function measureSaturation(send: Send, arrivals: readonly Arrival[]): Promise<number> {
  const ends: number[] = [];
  const waiting = arrivals.values();
  const beUser = async (): Promise<void> => {
    for (const { endpoint } of waiting) if (await send(endpoint)) ends.push(performance.now());
  };
  await Promise.all(Array.from({ length: SATURATING.users }, beUser));
  return Number(((800 * ends.length) / (quantile(ends, 0.9) - quantile(ends, 0.1))).toFixed(2));
}

async function measureLoad(send: Send, arrivals: readonly Arrival[]): Promise<Figures> {
  const delays: number[] = [];
  const request = async ({ ms, endpoint }: Arrival): Promise<void> => {
    await sleep(ms);
    const start = performance.now();
    if (await send(endpoint)) delays.push(Math.round(performance.now() - start));
  };
  await Promise.all(arrivals.map(request));
  return { p50: quantile(delays, 0.5), p99: quantile(delays, 0.99), failed: arrivals.length - delays.length };
}

async function startSystem(lab: Lab, given: Case, network: string): Promise<ReadonlyMap<string, ChildProcess>> {
  const proxies = Object.fromEntries(given.services.map(({ name }, at) => [name, `${network}.${1 + at}:8080`]));
  const shared = {
    proxies,
    collector: `http://${network}.9:4318/v1/traces`,
    stores: `${network}.8`,
    packages: installPackages(),
  };
  const instances = given.services.flatMap((service, at) =>
    Array.from({ length: service.instances }, (_, number): Instance => ({
      ...shared,
      service,
      id: `${service.name}-${number + 1}`,
      address: `${network}.${10 * (at + 1) + number}`,
    })),
  );
  await startStores(lab, given, shared.stores);
  lab.children.push(spawn(NGINX, ['-e', 'stderr', '-c', writeNginxConfig(lab.folder, instances, given)]));
  const processes = new Map<string, ChildProcess>();
  for (const instance of instances) {
    const child = fork('workers/dev/conformance/prediction/service.cjs', [JSON.stringify(instance)], {
      execArgv: THRIFTY,
    });
    lab.children.push(child);
    processes.set(instance.id, child);
    await once(child, 'message');
  }
  return processes;
}

export function runOnLoopback(given: Case, slot: number): Promise<Measured> {
  return inLab('prediction', 0, async (lab) => {
    const network = `127.${100 + (process.pid % 100)}.${slot}`;
    const exported: Json[] = [];
    const collector = createServer((request, response) => {
      void text(request).then((body) => (exported.push(JSON.parse(body)), response.end('{}')));
    }).listen(4318, `${network}.9`);
    const processes = await inTurn(() => startSystem(lab, given, network));
    const tellAll = (message: string) =>
      Promise.all([...processes.values()].map((child) => (child.send(message), once(child, 'message'))));
    const agent = new Agent({ keepAlive: true });
    const send: Send = (endpoint) =>
      new Promise((resolve) => {
        get(`http://${network}.1:8080/front${endpoint}`, { agent }, (response) => {
          response.resume().on('end', () => resolve(response.statusCode === 200));
        }).on('error', () => resolve(false));
      });
    await tellAll('stop');
    const saturation = await measureSaturation(send, listArrivals(given, 1, SATURATING.requests));
    const phases: Figures[] = [];
    for (const phase of PHASES) {
      const arrivals = listArrivals(given, phase.load * saturation, phase.requests);
      await tellAll(phase === PHASES[0] ? 'record' : 'stop');
      const kill = (): boolean => processes.get(`${given.killed}-1`)!.kill('SIGKILL');
      if ('kills' in phase) setTimeout(kill, findKillTime(arrivals));
      phases.push(await measureLoad(send, arrivals));
    }
    agent.destroy();
    collector.close().closeAllConnections();
    return { saturation, phases, spans: packSpans(exported) };
  });
}
