import { spawnSync } from 'node:child_process';
import { installDebianPackage } from '../programs.ts';
import type { Random, Suite } from '../suite.ts';
import { anyOf, drawTimeout, generate, sometimes, type Outcome, type ProxyCase } from './cases.ts';
import { differences } from './compare.ts';
import { runProxy, type Proxy } from './proxy.ts';
import { simulate } from './simulate.ts';

const PROGRAM = '/usr/sbin/nginx';

const methods = [
  ...Array.from({ length: 4 }, () => ['', 'exact'] as const),
  ...Array.from({ length: 3 }, () => ['least_conn;', 'exact'] as const),
  ...Array.from({ length: 2 }, () => ['hash $arg_key;', 'exact'] as const),
  ['hash $arg_key consistent;', 'keys'],
  ['ip_hash;', 'keys'],
  ['random;', 'shares'],
  ['random two least_conn;', 'shares'],
] as const;

function drawServer(random: Random, server: number, [method, comparison]: (typeof methods)[number]): string {
  const takesBackups = method === '' || method === 'least_conn;';
  const roles = ['', '', '', '', '', 'down', takesBackups ? 'backup' : ''];
  return [
    `server SERVER${server}`,
    sometimes(random, 2, `weight=${1 + random(5)}`),
    sometimes(random, 2, `max_fails=${random(4)}`),
    random(5) === 0 ? '' : `fail_timeout=${1 + random(3)}s`,
    comparison === 'exact' ? sometimes(random, 4, `max_conns=${1 + random(2)}`) : '',
    server === 0 ? '' : anyOf(random, roles),
  ]
    .filter(Boolean)
    .join(' ');
}

function drawConfig(random: Random, servers: number, method: (typeof methods)[number]): string {
  const lines = Array.from({ length: servers }, (_, server) => `${drawServer(random, server, method)};`);
  const conditions = ['off', 'error', 'timeout', 'error timeout http_500', 'error timeout http_500 non_idempotent'];
  const retrying = [
    sometimes(random, 2, `proxy_next_upstream ${anyOf(random, conditions)};`),
    sometimes(random, 4, `proxy_next_upstream_tries ${1 + random(3)};`),
    sometimes(random, 5, `proxy_next_upstream_timeout ${100 + 200 * random(4)}ms;`),
  ];
  return `daemon off; master_process off; pid FOLDER/pid; error_log stderr emerg; events {}
http {
  access_log off;
  upstream pool { ${method[0]} ${lines.join(' ')} }
  server { listen FRONT; location / {
    proxy_pass http://pool; add_header X-Tried $upstream_addr always;
    proxy_connect_timeout ${drawTimeout(random)}; proxy_read_timeout ${drawTimeout(random)}; ${retrying.join(' ')}
  } }
}`;
}

const nginx: Proxy = {
  command: [PROGRAM, '-e', 'stderr', '-c'],
  // `fail_timeout` counts whole seconds of the wall clock.
  startTime: async () => performance.now() + 2000 - (Date.now() % 1000),
  // `ip_hash` reads the first three bytes of the client's address.
  optionsFor: (key) => ({ localAddress: `127.78.${key.replace('user-', '')}.1` }),
};

export const nginxSuite: Suite<ProxyCase, Outcome> = {
  name: 'nginx',
  compares:
    'every method, while servers are killed, lose power, hang, answer 500 or are slow, and return. For each request its status, its time and every server that it was sent to; for random methods and two hashes, [shares](#nginx-haproxy-and-envoy)',
  departures: {},
  parallel: 16,
  async prepare() {
    installDebianPackage('nginx', PROGRAM);
    const { stderr } = spawnSync(PROGRAM, ['-v'], { encoding: 'utf8' });
    return `nginx ${/[\d.]+/.exec(stderr)?.[0]}`;
  },
  generate(random) {
    const method = anyOf(random, methods);
    return generate(random, { program: 'nginx', comparison: method[1] }, (servers) =>
      drawConfig(random, servers, method),
    );
  },
  runReal: (given, slot) => runProxy(nginx, given, slot),
  simulate,
  differences,
};
