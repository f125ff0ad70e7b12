/** `sweep --limit` on `shop.yaml`, a model of five services that was fitted to traces, with its real pools. It runs once. */
import { table } from '../support/table.ts';
import { atMost, cpuTime, inFolder, netsplit } from './programs.ts';
import model from './shop.yaml?raw';

const SECONDS_MAX = 17;

export function benchLimit(): string {
  return inFolder((folder) => {
    folder.write('shop.yaml', model);
    let output = '';
    const seconds =
      cpuTime(() => void (output = folder.output(netsplit('sweep', 'shop.yaml', '--limit', '--json')))) / 1e9;
    const { limit, runs } = JSON.parse(output) as { limit: { requestsPerS: number }; runs: readonly unknown[] };
    return table(
      ['limit, requests a second', 'runs', 'seconds', 'goal'],
      [[limit.requestsPerS, runs.length, seconds, atMost(SECONDS_MAX, seconds)]],
    );
  });
}
