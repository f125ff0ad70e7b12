/** A sweep of 10 loads × 3 policies × 5 seeds of 2,000 requests, from the command's start to its exit. */
import { availableParallelism } from 'node:os';
import { table } from '../support/table.ts';
import { atMost, inFolder, netsplit } from './programs.ts';

const SECONDS_MAX = 15;
const COMMAND =
  'sweep balance-two-choices --vary load=50%..95%:5% --vary policy=random,round-robin,least-connections ' +
  '--seeds 1..5 --set requests=2000 --until 60s --json';

export function benchSweep(): string {
  return inFolder((folder) => {
    const { seconds, output } = folder.race([netsplit(...COMMAND.split(' '))], 1)[0]!;
    const runs = output.match(/"seed":/g)?.length;
    return table(
      ['runs', 'cores', 'seconds', 'goal'],
      [[runs, availableParallelism(), seconds, atMost(SECONDS_MAX, seconds)]],
    );
  });
}
