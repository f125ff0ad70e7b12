/** What the answers about a system cost, beside release 1.2.0, whose `build/netsplit.js` `NETSPLIT_EARLIER` names. */
import path from 'node:path';
import { listRows } from '../../../analysis/weak-spots/report/rows.ts';
import type { WeakSpots } from '../../../core/contract/weak-spots.ts';
import { goal, table, type Cell } from '../support/table.ts';
import { atMost, cpuTime, inFolder, netsplit, type Command, type Folder } from './programs.ts';
import tickets from './tickets.yaml?raw';

/** Instances, a database, a cache, zones, a third party and deploys. */
const FAILURES = `failures:
  - { crash: api, every: 30d, for: 10min }
  - { crash: db, every: 90d, for: 1h }
  - { crash: redis, every: 90d, for: 15min }
  - { crash: [a, b], every: 1y, for: 2h }
  - { crash: stripe, every: 90d, for: 30min }
  - { rolling-restart: api, every: 1d }
`;

/** A design that misses its expectations is no failure of the benchmark. */
const IGNORE_VERDICT = `process.on('exit', (status) => status === 1 && (process.exitCode = 0));`;

/** Pretends a terminal, and ends the program when every failure has a result. */
const END_AT_WHOLE_TABLE = `process.env.TERM = 'xterm';
process.stderr.isTTY = true;
process.stderr.write = (text) => text.includes('longer trials: ') && process.exit(0);`;

const importing = (file: string, [node, ...args]: Command): Command => [node, '--import', `./${file}`, ...args];

function measure(folder: Folder, command: Command) {
  let output = '';
  const seconds = cpuTime(() => void (output = folder.output(importing('verdict.js', command)))) / 1e9;
  return { seconds, output };
}

/** The parts and regions that have a row. */
function listHarmed(output: string): string {
  const rows = listRows((JSON.parse(output) as WeakSpots).spots).filter(({ id, worst }) => id !== worst.id);
  return String(rows.map(({ id }) => id).sort());
}

function compare(folder: Folder, earlier: string): Cell[][] {
  folder.write('tickets.yaml', tickets);
  folder.write('failures.yaml', tickets + FAILURES);
  folder.write('verdict.js', IGNORE_VERDICT);
  folder.write('whole-table.js', END_AT_WHOLE_TABLE);
  const search = ['weak-spots', 'tickets.yaml', '--json'];
  const old = measure(folder, [process.execPath, path.resolve(earlier), ...search]);
  const now = measure(folder, netsplit(...search));
  const first = measure(folder, importing('whole-table.js', netsplit(...search)));
  const availability = measure(folder, netsplit('availability', 'failures.yaml'));
  const row = (work: string, seconds: number, beside: number, most: number): Cell[] => [
    work,
    seconds,
    seconds / beside,
    atMost(most, seconds / beside),
  ];
  return [
    ['weak-spots of 1.2.0', old.seconds, 1],
    row('weak-spots', now.seconds, old.seconds, 0.4),
    ['its rows', undefined, undefined, goal('the same parts', listHarmed(old.output) === listHarmed(now.output))],
    row('until every failure has a first result', first.seconds, old.seconds, 0.15),
    row('availability, beside weak-spots', availability.seconds, now.seconds, 1.5),
  ];
}

export function benchAnswers(): string {
  const earlier = process.env['NETSPLIT_EARLIER'];
  if (!earlier) return 'NETSPLIT_EARLIER names no `build/netsplit.js` of an earlier release.';
  return inFolder((folder) => table(['work', 'seconds', 'times as long', 'goal'], compare(folder, earlier)));
}
