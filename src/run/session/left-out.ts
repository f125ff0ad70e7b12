/** Says which actions one of two side-by-side runs did not get. The first picture does without their words. */
import type { Intervention } from '../../../workers/core/model/intervention.ts';
import { actionText } from '../interventions/sentences.ts';
import { sessionNames } from '../state/session-names.ts';
import type { Session } from '../state/types.ts';

/** Only the focused run's problem is shown, so the other run's reason moves there. */
export function reportLeftOut(
  leftOut: readonly Intervention[],
  run: Session,
  runs: readonly Session[],
  focused: Session,
): void {
  const { store } = runs.find((each) => each !== run)!;
  const refusal = store.getState().problem;
  const because = refusal?.key.startsWith('scenario.') ? refusal : { key: 'beside.other-nodes', args: {} };
  const actions = [...new Set(leftOut.map((action) => actionText(action, sessionNames(run), leftOut)))].join(' · ');
  const args = { run: run === runs[0] ? 'B' : 'A', actions };
  if (because === refusal) store.setState({ problem: null });
  focused.store.setState({ problem: { key: 'beside.left-out', args, because } });
}
