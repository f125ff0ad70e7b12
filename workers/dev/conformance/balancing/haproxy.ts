import { execFileSync } from 'node:child_process';
import { on } from 'node:events';
import { xxhash64 } from '../../../protocols/balancing/policies/xxhash64.ts';
import { installDebianPackage } from '../programs.ts';
import type { Random, Suite } from '../suite.ts';
import { anyOf, drawTimeout, generate, sometimes, TICK, type Outcome, type ProxyCase } from './cases.ts';
import { differences } from './compare.ts';
import { runProxy, type Proxy } from './proxy.ts';
import { simulate } from './simulate.ts';

const PROGRAM = '/usr/sbin/haproxy';

const algorithms = [
  ...Array.from({ length: 4 }, () => ['balance roundrobin', 'exact'] as const),
  ...Array.from({ length: 2 }, () => ['balance leastconn', 'exact'] as const),
  ...Array.from({ length: 2 }, () => ['balance source\n  http-request set-src req.hdr(address)', 'exact'] as const),
  ['balance static-rr', 'exact'],
  ['balance first', 'exact'],
  ['balance url_param key', 'keys'],
  ['balance url_param key\n  hash-type consistent', 'keys'],
  ['balance random(1)', 'shares'],
  ['balance random', 'shares'],
] as const;

function drawServers(random: Random, servers: number, isExact: boolean): readonly string[] {
  const [isWeighted, isLimited] = [random(2) === 0, isExact && random(3) === 0];
  return Array.from({ length: servers }, (_, server) => {
    // A ring has 16 points for each unit of weight, and needs many for even shares.
    const weight = (isWeighted ? 1 + random(4) : 1) * (isExact ? 1 : 20);
    const role = server === 0 ? '' : anyOf(random, ['', '', '', '', '', '', 'backup', 'backup', 'disabled']);
    return `server s${server} SERVER${server} weight ${weight} ${isLimited ? `maxconn ${1 + random(2)}` : ''} ${role}`;
  });
}

function drawConfig(random: Random, servers: number, [balance, comparison]: (typeof algorithms)[number]): string {
  // Each check comes about a millisecond later than the one before, so a shorter interval would drift into the faults.
  const checks = `default-server check inter ${Math.max(2, servers) * TICK}ms fall ${1 + random(3)} rise ${1 + random(3)}`;
  const conditions = [
    'none',
    'conn-failure empty-response',
    'conn-failure response-timeout 500',
    'all-retryable-errors',
  ];
  const lines = [
    balance,
    'option log-health-checks',
    `timeout connect ${drawTimeout(random)}`,
    `timeout server ${drawTimeout(random)}`,
    sometimes(random, 3, `timeout queue ${drawTimeout(random)}`),
    sometimes(random, 2, `retries ${random(4)}`),
    sometimes(random, 2, `option redispatch ${anyOf(random, ['', '', '1', '2'])}`),
    sometimes(random, 3, `retry-on ${anyOf(random, conditions)}`),
    sometimes(random, 3, 'option allbackups'),
    sometimes(random, 2, 'option httpchk GET /health'),
    random(5) === 0 ? '' : checks,
    ...drawServers(random, servers, comparison === 'exact'),
  ];
  return `global\n  nbthread 1\n  maxconn 500\nlisten pool\n  mode http\n  bind FRONT\n  timeout client 1m\n  ${lines.filter(Boolean).join('\n  ')}\n`;
}

/** A multiple of every sum of weights up to 22. */
const TABLE_SIZES = 232_792_560n;

/** `balance source` takes the client's address as the hash. So each key gets the address that is its hash in Netsplit. */
function addressFor(key: string): string {
  const [high, low] = xxhash64(key);
  const hash = Number(((BigInt(high) << 32n) | BigInt(low)) % TABLE_SIZES);
  return [24, 16, 8, 0].map((bits) => (hash >>> bits) & 255).join('.');
}

const haproxy: Proxy = {
  command: [PROGRAM, '-db', '-f'],
  // The time begins with the first check of the first server.
  async startTime({ config }, output) {
    if (!config.includes(' check ')) return performance.now() + 1000;
    for await (const [line] of on(output, 'line')) if (line.includes('Health check for server pool/s0')) break;
    return performance.now();
  },
  optionsFor: (key) => ({ headers: { address: addressFor(key) } }),
  changeIn(line) {
    const [, server, state] = /Server pool\/s(\d) is (UP|DOWN)/.exec(line) ?? [];
    return server === undefined ? null : { server: Number(server), up: state === 'UP' };
  },
};

export const haproxySuite: Suite<ProxyCase, Outcome> = {
  name: 'haproxy',
  compares:
    'every algorithm, with the same faults. For each request its status, its time and the server that answered, and when checks take a server out and back; for random algorithms and hashes of the key, [shares](#nginx-haproxy-and-envoy)',
  departures: {
    'haproxy-queue':
      'when a server fails while requests wait for `maxconn`, HAProxy may give out the free places in another order',
  },
  parallel: 16,
  async prepare() {
    installDebianPackage('haproxy', PROGRAM);
    return `HAProxy ${/[\d.]+/.exec(execFileSync(PROGRAM, ['-v'], { encoding: 'utf8' }))?.[0]}`;
  },
  generate(random) {
    const algorithm = anyOf(random, algorithms);
    return generate(random, { program: 'haproxy', comparison: algorithm[1] }, (servers) =>
      drawConfig(random, servers, algorithm),
    );
  },
  runReal: (given, slot) => runProxy(haproxy, given, slot),
  simulate,
  differences,
};
