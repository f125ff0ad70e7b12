/** `netsplit run` beside the same model in SimPy: four servers at 80 % load, the better of two choices. */
import { DAY, SECOND } from '../../../core/model/time.ts';
import { balanceScenario } from '../../../protocols/balancing/scenarios/build.ts';
import { table } from '../support/table.ts';
import model from './balance.py?raw';
import { atMost, inFolder, netsplit, succeeds, summaryIn } from './programs.ts';

const REQUESTS = 30_000;
const RATE = 32;
const SERVICE_MEAN_S = 0.1;
const ROUNDS = 5;
const words = { title: 'SimPy', watch: '', try: '' };

function scenario() {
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

export function benchSimPy(): string {
  const python = ['python3', '/usr/bin/python3'].find((program) => succeeds([program, '-c', 'import simpy']));
  if (python === undefined) return 'SimPy is not installed (Debian: python3-simpy3).';
  return inFolder((folder) => {
    folder.write('balance.py', model);
    folder.write('balance.json', JSON.stringify(scenario()));
    const run = netsplit('run', 'balance.json', '--json');
    const [peer, whole, metrics] = folder.race(
      [[python, 'balance.py', `${REQUESTS}`, `${RATE}`, `${SERVICE_MEAN_S}`], run, [...run, '--no-digest']],
      ROUNDS,
    );
    const theirs = (JSON.parse(peer!.output) as { readonly latencyMeanMs: number }).latencyMeanMs;
    const ours = summaryIn(whole!.output).metrics['latencyMeanMs'];
    return table(
      ['program', 'mean latency, ms', 'seconds', 'times as long', 'goal'],
      [
        ['SimPy', theirs, peer!.seconds, 1],
        ['run: checks, metrics, digest', ours, whole!.seconds, whole!.ratio, atMost(3, whole!.ratio)],
        ['run --no-digest', ours, metrics!.seconds, metrics!.ratio, atMost(1, metrics!.ratio)],
      ],
    );
  });
}
