/** Challenges of Gossip Glomers with a node in JavaScript, from the command's start to its exit. */
import { nodes } from '../testing/maelstrom-nodes.ts';
import { atMost, inFolder, netsplit, summaryIn } from './peers/programs.ts';
import { table, type Cell } from './support/table.ts';

const SECONDS_MAX = 10;
const SEEDS = 100;
const SEEDS_PER_SECOND_MIN = 5;

export function benchMaelstrom(): string {
  return inFolder((folder) => {
    const row = (challenge: string, code: string, seeds: number, secondsMax: number): readonly Cell[] => {
      folder.write('node.js', code);
      const flags = ['--challenge', challenge, '--bin', 'node.js', '--seeds', `1..${seeds}`, '--json'];
      const { seconds, output } = folder.race([netsplit('maelstrom', 'test', ...flags)], 1)[0]!;
      return [challenge, seeds, summaryIn(output).events, seconds, seeds / seconds, atMost(secondsMax, seconds)];
    };
    return table(
      ['challenge', 'seeds', 'events of the first', 'seconds', 'seeds a second', 'goal (s)'],
      [row('3d', nodes.star, 1, SECONDS_MAX), row('3c', nodes.retry, SEEDS, SEEDS / SEEDS_PER_SECOND_MIN)],
    );
  });
}
