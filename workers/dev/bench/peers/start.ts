/** How long the installed command line takes to start, beside an empty Node. */
import { table } from '../support/table.ts';
import { atMost, inFolder, netsplit } from './programs.ts';

const ROUNDS = 21;

export function benchStart(): string {
  return inFolder((folder) => {
    folder.write('empty.js', '');
    const [empty, version, list, run] = folder.race(
      [
        [process.execPath, 'empty.js'],
        netsplit('--version'),
        netsplit('list'),
        netsplit('run', 'balance', '--events', '1'),
      ],
      ROUNDS,
    );
    return table(
      ['command', 'seconds', 'times as long', 'goal'],
      [
        ['an empty Node', empty!.seconds, 1],
        ['--version', version!.seconds, version!.ratio, atMost(2, version!.ratio)],
        ['list', list!.seconds, list!.ratio, atMost(2, list!.ratio)],
        ['run, one event', run!.seconds, run!.ratio],
      ],
    );
  });
}
