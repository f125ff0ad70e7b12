/** `netsplit run` beside AsyncFlow, a simulator of services in Python, on a balancer and two servers. */
import { goal, table, type Cell } from '../support/table.ts';
import { atMost, cpuTime, findPython, inFolder, netsplit, type Folder, type Timed } from './programs.ts';
import model from './two-servers.py?raw';

const RATE = 500;
const LENGTHS = [
  { seconds: 60, rounds: 3, most: 0.35 },
  { seconds: 600, rounds: 1, most: 0.14 },
] as const;

/** The two programs draw different arrivals, and Netsplit rounds a percentile up to the end of its class. */
const TOLERANCE = 0.1;

const twoServers = (seconds: number): string => `parts:
  users: { is: clients, rate: ${RATE}/s, calls: lb }
  lb: { is: balancer, policy: round-robin, calls: api }
  api: { is: service, count: 2, workers: 4, work: 10ms, distribution: constant }
until: ${seconds}s
`;

type Results = { readonly done: number; readonly delayMeanMs: number; readonly delayP99Ms: number };

function resultsOf({ output }: Timed): number[] {
  const printed = JSON.parse(output) as Results & { readonly headline?: Results };
  const { done, delayMeanMs, delayP99Ms } = printed.headline ?? printed;
  return [done, delayMeanMs, delayP99Ms];
}

function compare(folder: Folder, python: string, { seconds, rounds, most }: (typeof LENGTHS)[number]): Cell[][] {
  folder.write('system.yaml', twoServers(seconds));
  const [peer, own] = folder.race(
    [[python, 'two-servers.py', `${seconds}`], netsplit('run', 'system.yaml', '--json', '--no-digest')],
    rounds,
    cpuTime,
  );
  const [theirs, ours] = [resultsOf(peer!), resultsOf(own!)];
  const agrees = ours.every((value, at) => Math.abs(value / theirs[at]! - 1) <= TOLERANCE);
  return [
    [`AsyncFlow, ${seconds} s`, ...theirs, peer!.seconds, 1, goal(`results within ${100 * TOLERANCE}%`, agrees)],
    ['run --no-digest', ...ours, own!.seconds, own!.ratio, atMost(most, own!.ratio)],
  ];
}

export function benchAsyncFlow(): string {
  const python = findPython('asyncflow');
  if (python === undefined) return 'AsyncFlow is not installed (PyPI: asyncflow-sim 0.1.1, for Python 3.12).';
  return inFolder((folder) => {
    folder.write('two-servers.py', model);
    return table(
      ['program', 'requests', 'mean delay, ms', 'p99, ms', 'seconds', 'times as long', 'goal'],
      LENGTHS.flatMap((length) => compare(folder, python, length)),
    );
  });
}
