/** `netsplit run` beside the same models in SimPy: four servers at 80 % load with two choices, and a system of parts. */
import { DAY, SECOND } from '../../../core/model/time.ts';
import { balanceScenario } from '../../../protocols/balancing/scenarios/build.ts';
import { table, type Cell } from '../support/table.ts';
import model from './balance.py?raw';
import systemModel from './system.py?raw';
import { atMost, cpuTime, findPython, inFolder, netsplit, summaryIn, type Timed } from './programs.ts';

const REQUESTS = 30_000;
const RATE = 32;
const SERVICE_MEAN_S = 0.1;
const ROUNDS = 3;
const words = { title: 'SimPy', watch: '', try: '' };

export function balancedRequests() {
  return balanceScenario({
    id: 'balance-bench',
    text: { en: words, zh: words },
    clients: 1,
    servers: 4,
    direction: { bandwidth: 0 },
    horizon: DAY,
    config: {
      arrivals: 'poisson',
      service: 'exponential',
      serviceMean: SERVICE_MEAN_S * SECOND,
      rate: RATE,
      requests: REQUESTS,
      policy: 'power-of-two',
    },
  });
}

/** A balancer, services with four workers each, and a database. */
export const system = (instances: number, rate: number, requests = REQUESTS): string => `parts:
  users: { is: clients, rate: ${rate}/s, calls: lb }
  lb: { is: balancer, policy: least-connections, calls: api }
  api: { is: service, count: ${instances}, workers: 4, work: 10ms, calls: db }
  db: { is: database, connections: ${rate / 50}, work: 10ms }
until: ${requests / rate}s
`;

function meanDelayOf({ output }: Timed): number {
  const printed = JSON.parse(output) as { delayMeanMs: number; headline?: { delayMeanMs: number } };
  return (printed.headline ?? printed).delayMeanMs;
}

function benchSystem(python: string): string {
  return inFolder((folder) => {
    folder.write('system.py', systemModel);
    folder.write('short.yaml', system(4, 1000));
    folder.write('long.yaml', system(4, 1000, 10 * REQUESTS));
    folder.write('large.yaml', system(50, 10_000));
    const run = (file: string) => netsplit('run', file, '--json', '--no-digest');
    const [peer, short, large] = folder.race(
      [[python, 'system.py', '30'], run('short.yaml'), run('large.yaml')],
      ROUNDS,
      cpuTime,
    );
    const [longPeer, long] = folder.race([[python, 'system.py', '300'], run('long.yaml')], 1, cpuTime);
    const row = (name: string, timed: Timed, most?: number, ratio = timed.ratio): Cell[] => [
      name,
      meanDelayOf(timed),
      timed.seconds,
      ratio,
      most && atMost(most, ratio),
    ];
    return table(
      ['system', 'mean delay, ms', 'seconds', 'times as long', 'goal'],
      [
        row('SimPy: 4 instances, 1,000/s, 30 s', peer!),
        row('run --no-digest', short!, 1.8),
        row('50 instances, 10,000/s, beside the row above', large!, 1.2, large!.seconds / short!.seconds),
        row('SimPy: 4 instances, 1,000/s, 300 s', longPeer!),
        row('run --no-digest', long!, 0.8),
      ],
    );
  });
}

function benchMemory(): string {
  return inFolder((folder) => {
    const [short = 0, long = 0] = [REQUESTS, 10 * REQUESTS].map((requests) => {
      folder.write('system.yaml', system(4, 1000, requests));
      return folder.peakMegabytes(netsplit('run', 'system.yaml', '--json', '--no-digest'));
    });
    return table(
      ['the system runs for', 'peak memory, MB', 'times as much', 'goal'],
      [
        ['30 s', short, 1],
        ['300 s', long, long / short, atMost(1.2, long / short)],
      ],
    );
  });
}

export function benchSimPy(): string {
  const python = findPython('simpy');
  if (python === undefined) return 'SimPy is not installed (Debian: python3-simpy3).';
  return [benchBalance(python), benchSystem(python), benchMemory()].join('\n\n');
}

function benchBalance(python: string): string {
  return inFolder((folder) => {
    folder.write('balance.py', model);
    folder.write('balance.json', JSON.stringify(balancedRequests()));
    const run = netsplit('run', 'balance.json', '--json');
    const [peer, whole, metrics] = folder.race(
      [[python, 'balance.py', `${REQUESTS}`, `${RATE}`, `${SERVICE_MEAN_S}`], run, [...run, '--no-digest']],
      ROUNDS,
      cpuTime,
    );
    const theirs = (JSON.parse(peer!.output) as { readonly latencyMeanMs: number }).latencyMeanMs;
    const ours = summaryIn(whole!.output).metrics['latencyMeanMs'];
    return table(
      ['program', 'mean latency, ms', 'seconds', 'times as long', 'goal'],
      [
        ['SimPy', theirs, peer!.seconds, 1],
        ['run', ours, whole!.seconds, whole!.ratio, atMost(3, whole!.ratio)],
        ['run --no-digest', ours, metrics!.seconds, metrics!.ratio, atMost(1.5, metrics!.ratio)],
      ],
    );
  });
}
