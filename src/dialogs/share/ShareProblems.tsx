import { useCallback, type ReactNode } from 'react';
import { useStore } from 'zustand';
import { runtimeKey } from '../../base/i18n/keys.ts';
import { useText } from '../../base/i18n/text.ts';
import { ProblemLine } from '../../base/ui/ProblemLine.tsx';
import { currentDraft } from '../../run/state/drafts.ts';
import { isAuthoring } from '../../run/state/lesson.ts';
import type { Session } from '../../run/state/types.ts';
import { useAsync } from '../../run/state/useAsync.ts';
import { withAuthorsRun } from '../../run/state/view-state.ts';

/** What the recipient would miss, or find broken: an editor's text that does not run, and the faults of a lesson. */
export function ShareProblems({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const { store, simulator } = session;
  const hasDraft = useStore(store, (state) => currentDraft(state) !== undefined);
  const planLesson = useCallback(async () => {
    const state = store.getState();
    const lesson = state.lesson?.content;
    if (!isAuthoring(state) || typeof lesson !== 'object') return null;
    const isPreview = state.lesson?.progress.mode === 'preview';
    const branch = (isPreview ? state.lesson?.home : undefined) ?? state.branch;
    return simulator.planLesson(state.info.run, branch, isPreview ? lesson : withAuthorsRun(lesson, state));
  }, [store, simulator]);
  const plan = useAsync(session, planLesson);
  const faults = (plan?.ok ? plan.value : []).flatMap(({ problem }, at) =>
    problem ? { step: at + 1, problem: text(runtimeKey(problem.key), problem.args) } : [],
  );
  return (
    <>
      {hasDraft ? <ProblemLine problem={{ key: 'share.draft', args: {} }} /> : null}
      {plan?.ok === false ? <ProblemLine problem={plan.problem} /> : null}
      {faults.map((args) => (
        <ProblemLine key={args.step} problem={{ key: 'share.step', args }} />
      ))}
    </>
  );
}
