/**
 * This build beside an earlier one: `NETSPLIT_EARLIER` names the `build/netsplit.js` of its checkout. Both do the work
 * that is also compared with peers, so a ratio to a peer changes by the same factor.
 */
import path from 'node:path';
import { pairs } from '../support/many.ts';
import { median } from '../support/measure.ts';
import { table, type Cell } from '../support/table.ts';
import eight from './eight-parts.yaml?raw';
import five from './five-parts.yaml?raw';
import { lossyStream } from './ns-3.ts';
import { atMost, Folder, netsplit, type Command, type Cost } from './programs.ts';
import { balancedRequests, system } from './simpy.ts';
import { EXPLORE_COMMIT } from './spin.ts';
import tickets from './tickets.yaml?raw';
import { WRITE_CAPTURE } from './tshark.ts';

const ROUNDS = Number(process.env['NETSPLIT_BENCH_ROUNDS'] ?? 5);

/** Pretends a terminal, and ends the program when it shows a row above its line of progress. */
const END_AT_FIRST_ROW = `process.env.TERM = 'xterm';
process.stderr.isTTY = true;
process.stderr.write = (text) => /\\n\\d+ of \\d+ failures/.test(text) && process.exit(0);`;

/** No command computes charts, so this program makes the page's tape from the sources of a checkout. */
const writeTapeProgram = (root: string): string => `
import { Tape } from ${JSON.stringify(`${root}/workers/core/tape/tape.ts`)};
import { KeyframeStore } from ${JSON.stringify(`${root}/workers/core/tape/keyframes.ts`)};
import { patternsDefinition } from ${JSON.stringify(`${root}/workers/protocols/messaging/patterns/definition.ts`)};
const scenario = ${JSON.stringify(pairs(2))};
const tape = Tape.start({ scenario, seed: 1, registry: [patternsDefinition], interventions: [] }, new KeyframeStore(4e6));
while (tape.events < 200_000) if (!tape.advance()) throw new Error('The run has ended');`;

/** `args` are those of Node, for the checkout in `root`. */
type Work = {
  readonly name: string;
  readonly args: (root: string) => readonly string[];
  readonly most: number;
};

function command(name: string, line: string, most = 1): Work {
  return { name, most, args: (root) => [path.join(root, 'build/netsplit.js'), ...line.split(' ')] };
}

function firstRow(file: string): Work {
  const work = command(`weak-spots ${file}: the first row`, `weak-spots ${file}`);
  return { ...work, args: (root) => ['--import', './first-row.js', ...work.args(root)] };
}

function prepareWork(folder: Folder): Work[] {
  folder.write('balance.json', JSON.stringify(balancedRequests()));
  folder.write('tcp.json', JSON.stringify(lossyStream()));
  folder.write('system.yaml', system(4, 1000));
  folder.write('five.yaml', five);
  folder.write('eight.yaml', eight);
  folder.write('first-row.js', END_AT_FIRST_ROW);
  folder.output(netsplit(...WRITE_CAPTURE));
  let bundles = 0;
  const bundleTape = (root: string): string[] => {
    const file = `tape-${++bundles}.js`;
    folder.write('tape.js', writeTapeProgram(root));
    folder.output([path.resolve('node_modules/.bin/rolldown'), 'tape.js', '--file', file]);
    return [file];
  };
  return [
    { name: 'messages between two nodes, with charts', args: bundleTape, most: 0.7 },
    command('try broker-rebalance', 'try broker-rebalance', 0.85),
    command("SimPy's balancer", 'run balance.json --json'),
    command("SimPy's system, 30 s", 'run system.yaml --json --no-digest'),
    command("tshark's capture", 'run http.pcapng --events 10'),
    command("ns-3's stream", 'run tcp.json --json'),
    command("Spin's commit", EXPLORE_COMMIT.join(' ')),
    firstRow('five.yaml'),
    firstRow('eight.yaml'),
  ];
}

async function compare(folder: Folder, roots: readonly string[], work: Work): Promise<Cell[]> {
  const lines = roots.map((root): Command => [process.execPath, ...work.args(root)]);
  const rounds: Cost[][] = [];
  while (rounds.length < ROUNDS) rounds.push(await folder.costsTogether(lines));
  const medians = (figure: keyof Cost) => roots.map((_, at) => median(rounds.map((costs) => costs[at]![figure])));
  const ratio = median(rounds.map(([old, now]) => now!.seconds / old!.seconds));
  return [work.name, ...medians('seconds'), ratio, ...medians('megabytes'), atMost(work.most, ratio)];
}

async function compareAll(prepare: (folder: Folder) => readonly Work[]): Promise<string> {
  const earlier = process.env['NETSPLIT_EARLIER'];
  if (!earlier) return 'NETSPLIT_EARLIER names no `build/netsplit.js` of an earlier release.';
  const roots = [path.resolve(earlier, '../..'), path.resolve()];
  const folder = new Folder();
  try {
    const rows = [];
    for (const work of prepare(folder)) rows.push(await compare(folder, roots, work));
    return table(
      ['work', 'earlier, seconds', 'now, seconds', 'times as long', 'earlier, peak MB', 'now, peak MB', 'goal'],
      rows,
    );
  } finally {
    folder.remove();
  }
}

export const benchRelease = (): Promise<string> => compareAll(prepareWork);

/** One seed has too few requests for the design's expectations, so `run` adds a second, unless a seed is named. */
export function benchOrdinaryRun(): Promise<string> {
  return compareAll((folder) => {
    folder.write('tickets.yaml', tickets);
    return ['run tickets.yaml', 'run tickets.yaml --seed 1'].map((line) => command(line, line, 0.65));
  });
}
