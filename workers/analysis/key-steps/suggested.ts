/** Starts the runs of a scenario without a page: for the command line, and for tests. */
import type { Suggestion } from '../../core/model/presentation/suggestion.ts';
import { KeyframeStore } from '../../core/tape/keyframes.ts';
import { Tape, type Pausable } from '../../core/tape/tape.ts';
import { applySuggestion } from '../answer/suggestion.ts';
import type { Runnable } from '../runs/run.ts';

/** The scenario's run with a suggestion, or its runs A and B. @throws InputError where the suggestion does not fit */
export function* startSuggested(run: Runnable, suggestion: Suggestion): Pausable<Tape[]> {
  const { changed } = yield* applySuggestion(run, suggestion, 0);
  return changed.map((each) =>
    Tape.start({ ...each, seed: each.scenario.seed, folds: 'metrics' }, new KeyframeStore()),
  );
}
