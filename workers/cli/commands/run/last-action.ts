/** Plays a list of actions through the page's simulator, and asks it about the last. */
import type { Answered } from '../../../analysis/answer/answer.ts';
import type { AddressedIntervention } from '../../../core/model/intervention.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { InputError } from '../../../io/text/input-error.ts';
import { endAtAnswer, type Result } from '../../../service/contract.ts';
import { createSimulator } from '../../../service/simulator.ts';
import { CommandError } from '../../system/terminal.ts';
import { isSameAction } from '../../../core/model/same-action.ts';
import type { Context } from '../shared/context.ts';

/** How often the simulator is asked for its progress (ms). */
const INTERVAL = 200;

function valueOf<Value>(result: Result<Value>): Value {
  if (!result.ok) throw new InputError(result.problem.key as InputError['key'], result.problem.args);
  return result.value;
}

/** Applies the actions, and says what the last one changed. Of two side-by-side runs, this takes A, as `run` does. */
export async function answerLastAction(
  scenario: Scenario,
  actions: readonly AddressedIntervention[],
  { catalog, terminal }: Context,
) {
  if (actions.length === 0) throw new CommandError('the file of --with has no action');
  const simulator = createSimulator(catalog);
  const { run } = valueOf(await simulator.open({ scenario }));
  const showProgress = async (): Promise<void> => {
    const progress = await simulator.progress('answer');
    if (progress) terminal.progress?.(`Comparing both runs: ${Math.floor(100 * progress.fraction)}%`);
  };
  const timer = setInterval(() => void showProgress(), INTERVAL);
  try {
    terminal.progress?.('Running up to the last action');
    let branch = 0;
    for (const [index, action] of actions.entries()) {
      const previous = actions[index - 1];
      const continues = action.target && previous && isSameAction(previous, action);
      const made = await simulator.branch(run, branch, { kind: 'add', ...action, ...(continues && { continues }) });
      branch = valueOf(made).branch;
    }
    const answer = valueOf(await simulator.answer(run, branch, { kind: 'without' }))!;
    const answered: Answered = { results: [], measured: [], ...answer };
    terminal.progress?.('Finding the key steps, and what each part does alone');
    const sent = actions.filter((action) => action.do.kind === 'request').map(({ id }) => id);
    const followed = await simulator.follow(run, branch, { sent });
    const { steps } = followed ?? endAtAnswer((await simulator.keySteps(run, branch))!, [answer]);
    const alone = (await simulator.partsAlone(run, branch, answer)) ?? [];
    const { marks } = await simulator.index(run, branch);
    // The interventions of one entry of the file share its address.
    const last = actions.filter(({ at }) => at === actions.at(-1)!.at);
    const doesNothing = last.every(({ id }) => marks.find((mark) => mark.id === id)?.applied === false);
    return { answered, steps, followed, alone, isSuggested: answer.isSuggested, doesNothing };
  } finally {
    clearInterval(timer);
    await simulator.close(run);
  }
}
