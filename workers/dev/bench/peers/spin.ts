/** `netsplit explore` beside the verifier that Spin generates. Generating and compiling the verifier is not timed. */
import { table } from '../support/table.ts';
import model from './commit.pml?raw';
import { atMost, cpuTime, inFolder, netsplit, succeeds } from './programs.ts';

const MANAGERS = 7;
const ROUNDS = 5;
export const EXPLORE_COMMIT = ['explore', 'commit-count', '--set', `managers=${MANAGERS}`, '--json'];

export function benchSpin(): string {
  if (!succeeds(['spin', '-V']) || !succeeds(['gcc', '--version'])) return 'Spin is not installed (Debian: spin, gcc).';
  return inFolder((folder) => {
    folder.write('commit.pml', model);
    folder.output(['spin', `-DN=${MANAGERS}`, '-a', 'commit.pml']);
    folder.output(['gcc', '-O2', '-DSAFETY', '-DNOREDUCE', 'pan.c', '-o', 'pan']);
    const [peer, ours] = folder.race([['./pan'], netsplit(...EXPLORE_COMMIT)], ROUNDS, cpuTime);
    const { states } = JSON.parse(ours!.output) as { readonly states: number };
    return table(
      ['program', 'states', 'seconds', 'times as long', 'goal'],
      [
        ["Spin's verifier", Number(/(\d+) states, stored/.exec(peer!.output)?.[1]), peer!.seconds, 1],
        ['explore', states, ours!.seconds, ours!.ratio, atMost(3, ours!.ratio)],
      ],
    );
  });
}
