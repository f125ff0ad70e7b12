/**
 * `sweep --limit`, alone or beside the earlier release whose `build/netsplit.js` `NETSPLIT_EARLIER` names. `shop.yaml`
 * was fitted to traces, and `tickets.yaml` has expectations of its own. Each search runs once.
 */
import path from 'node:path';
import { table, type Cell } from '../support/table.ts';
import { atMost, cpuTime, inFolder, netsplit, type Command, type Folder } from './programs.ts';
import shop from './shop.yaml?raw';
import tickets from './tickets.yaml?raw';

const SHOP_SECONDS_MAX = 17;
const TICKETS_RATIO_MAX = 0.25;

function timeSearch(folder: Folder, program: Command, file: string) {
  let output = '';
  const seconds = cpuTime(() => void (output = folder.output([...program, 'sweep', file, '--limit', '--json']))) / 1e9;
  const { limit, runs } = JSON.parse(output) as { limit: { throughputPerS: number }; runs: readonly unknown[] };
  return { seconds, cells: [limit.throughputPerS, runs.length, seconds] };
}

function compareTickets(folder: Folder): Cell[][] {
  const earlier = process.env['NETSPLIT_EARLIER'];
  const now = timeSearch(folder, netsplit(), 'tickets.yaml');
  if (!earlier) return [['tickets.yaml', ...now.cells]];
  const old = timeSearch(folder, [process.execPath, path.resolve(earlier)], 'tickets.yaml');
  const ratio = now.seconds / old.seconds;
  return [
    ['tickets.yaml, earlier release', ...old.cells, 1],
    ['tickets.yaml', ...now.cells, ratio, atMost(TICKETS_RATIO_MAX, ratio)],
  ];
}

export function benchLimit(): string {
  return inFolder((folder) => {
    folder.write('shop.yaml', shop);
    folder.write('tickets.yaml', tickets);
    const { seconds, cells } = timeSearch(folder, netsplit(), 'shop.yaml');
    return table(
      ['system', 'requests a second', 'runs', 'seconds', 'times as long', 'goal'],
      [...compareTickets(folder), ['shop.yaml', ...cells, undefined, atMost(SHOP_SECONDS_MAX, seconds)]],
    );
  });
}
