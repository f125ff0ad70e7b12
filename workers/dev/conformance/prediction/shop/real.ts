/** The shop in a network namespace of its own: k6 asks it, and OpenTelemetry's auto-instrumentation reports to Jaeger. */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { chmodSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { inLab, inTurn, ip, type Lab } from '../../lab.ts';
import { installCondaPackages, installNpmPackages } from '../../programs.ts';
import { POSTGRESQL } from '../real.ts';
import { LOADS, THREADS, type Shop } from './cases.ts';
import { packDownload } from './download.ts';

/** As k6 reports them, in requests a second and ms. */
export type Figures = { readonly [name in 'rate' | 'p50' | 'p99' | 'count' | 'failed']: number };

export type Measured = {
  readonly saturation: number;
  readonly loads: readonly Figures[];
  readonly downloads: { readonly low: string; readonly high: string };
};

const FOLDER = resolve('workers/dev/conformance/prediction/shop');
const PORTS = { web: 5101, orders: 5102, pricing: 5103 };
const SECONDS = 80;
const TRACES = 500;

const installPrograms = (): string => installCondaPackages('jaeger', 'k6');
const installPackages = (): string =>
  installNpmPackages('shop', ['express', 'pg', '@opentelemetry/api', '@opentelemetry/auto-instrumentations-node']);

/** This Jaeger is older than its receiver for OTLP. The detectors of clouds would ask for their metadata. */
const TRACING = {
  OTEL_METRICS_EXPORTER: 'none',
  OTEL_LOGS_EXPORTER: 'none',
  OTEL_EXPORTER_ZIPKIN_ENDPOINT: 'http://127.0.0.1:9411/api/v2/spans',
  OTEL_NODE_RESOURCE_DETECTORS: 'env,host,process,serviceinstance',
  OTEL_BSP_SCHEDULE_DELAY: '2000',
};

const inside = ({ namespaces }: Lab, command: readonly string[]): string[] =>
  ['netns', 'exec', namespaces[0]!, 'nice', '-n', '-10'].concat(command);

async function run(lab: Lab, command: readonly string[]): Promise<string> {
  return (await promisify(execFile)('ip', inside(lab, command), { cwd: lab.folder, maxBuffer: 1e9 })).stdout;
}

/** Starts a server in a process group of its own. */
function serve(lab: Lab, command: readonly string[], env: object = {}, cwd = lab.folder): void {
  const options = { cwd, env: { ...process.env, ...env }, detached: true };
  lab.children.push(spawn('ip', inside(lab, command), { ...options, stdio: ['ignore', 'ignore', 'inherit'] }));
}

async function startPostgresql(lab: Lab): Promise<void> {
  const programs = join(POSTGRESQL, readdirSync(POSTGRESQL).at(-1)!, 'bin');
  // PostgreSQL refuses to run as root.
  const asOwner = ['setpriv', '--reuid=postgres', '--regid=postgres', '--clear-groups'];
  chmodSync(lab.folder, 0o777);
  await run(lab, [...asOwner, join(programs, 'initdb'), '--no-sync', '--auth=trust', 'data']);
  serve(lab, [
    ...asOwner,
    join(programs, 'postgres'),
    '-D',
    'data',
    '-h',
    '127.0.0.1',
    '-k',
    '',
    '-c',
    'log_min_messages=fatal',
  ]);
}

function commandOf({ stack, size }: Shop, role: string, port: number): readonly string[] {
  if (stack === 'Express') {
    return ['node', '--require', '@opentelemetry/auto-instrumentations-node/register', join(FOLDER, 'shop.cjs')];
  }
  const isSync = stack === 'Flask, sync workers' && role === 'orders';
  const workers = isSync ? `--workers=${size}` : `--threads=${THREADS}`;
  const options = [`--bind=127.0.0.1:${port}`, `--pythonpath=${FOLDER}`, '--log-level=error'];
  return ['opentelemetry-instrument', 'gunicorn', workers, ...options, 'shop:app'];
}

async function startShop(lab: Lab, shop: Shop): Promise<void> {
  await ip(['link set lo up'], lab.namespaces[0]);
  await startPostgresql(lab);
  const jaeger = [join(installPrograms(), 'jaeger-all-in-one'), '--collector.zipkin.host-port=127.0.0.1:9411'];
  serve(lab, [...jaeger, '--log-level=error'], { JAEGER_DISABLED: 'true' });
  for (const [role, port] of Object.entries(PORTS)) {
    const tracing = { ...TRACING, OTEL_TRACES_EXPORTER: shop.stack === 'Express' ? 'zipkin' : 'zipkin_json' };
    const env = { ...tracing, OTEL_SERVICE_NAME: role, PORT: port, POOL: shop.size, PYTHONDONTWRITEBYTECODE: 1 };
    serve(lab, commandOf(shop, role, port), env, installPackages());
  }
  const patiently = ['--silent', '--fail', '--retry', '60', '--retry-delay', '1', '--retry-all-errors'];
  await run(lab, ['curl', ...patiently, '--request', 'POST', `http://127.0.0.1:${PORTS.web}/checkout`]);
}

async function measure(lab: Lab, load: string, seconds = SECONDS): Promise<Figures> {
  const k6 = [join(installPrograms(), 'k6'), 'run', '--quiet', '--no-usage-report', '--address=127.0.0.1:6565'];
  return JSON.parse(await run(lab, [...k6, '-e', load, '-e', `SECONDS=${seconds}`, join(FOLDER, 'load.k6')]));
}

/** The latest traces that began after a time (ms). */
async function download(lab: Lab, since: number): Promise<string> {
  await sleep(2 * Number(TRACING.OTEL_BSP_SCHEDULE_DELAY));
  const query = `service=web&start=${1000 * since}&end=${1000 * Date.now()}&limit=${TRACES}`;
  return run(lab, ['curl', '--silent', '--fail', `http://127.0.0.1:16686/api/traces?${query}`]);
}

export async function runShop(shop: Shop, slot: number): Promise<Measured> {
  const { low, high, ...figures } = await inLab(`shop${slot}`, 1, async (lab) => {
    try {
      await inTurn(() => startShop(lab, shop));
      await measure(lab, 'RATE=5', 5);
      const { rate: saturation } = await measure(lab, `USERS=${4 * shop.size}`);
      const [loads, downloads]: [Figures[], string[]] = [[], []];
      for (const load of LOADS) {
        const since = Date.now();
        loads.push(await measure(lab, `RATE=${load * saturation}`));
        downloads.push(await download(lab, since));
      }
      return { saturation, loads, low: downloads[0]!, high: downloads.at(-1)! };
    } finally {
      // The workers of gunicorn and of PostgreSQL would outlive their parents.
      for (const { pid, exitCode } of lab.children) if (exitCode === null) process.kill(-pid!, 'SIGKILL');
    }
  });
  return { ...figures, downloads: { low: await packDownload(low), high: await packDownload(high) } };
}

/** @throws where the packages of Python are not installed: docs/fidelity.md names them */
export function listVersions(): string {
  const output = (program: string, ...args: string[]): string => execFileSync(program, args, { encoding: 'utf8' });
  const versionIn = (text: string): string => /\d+\.[\w.]+/.exec(text)![0];
  const ofPython = (name: string): string =>
    output('python3', '-c', `import importlib.metadata as all; print(all.version("${name}"))`);
  const manifest = join(installPackages(), 'node_modules/@opentelemetry/auto-instrumentations-node/package.json');
  return [
    `Jaeger ${versionIn(output(join(installPrograms(), 'jaeger-all-in-one'), 'version'))}`,
    `k6 ${versionIn(output(join(installPrograms(), 'k6'), 'version'))}`,
    `auto-instrumentations-node ${JSON.parse(readFileSync(manifest, 'utf8')).version}`,
    ...['gunicorn', 'opentelemetry-distro'].map((name) => `${name} ${versionIn(ofPython(name))}`),
  ].join(', ');
}
