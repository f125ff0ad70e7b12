import { useCallback, type ReactNode } from 'react';
import type { BranchId, Problem, RecordingExtras } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { ProblemLine } from '../../base/ui/ProblemLine.tsx';
import { useAsync } from '../../run/state/useAsync.ts';
import { linkWith } from '../../run/saving/link.ts';
import { saveWith } from '../../run/saving/save.ts';
import type { LessonState } from '../../run/state/lesson.ts';
import type { Session } from '../../run/state/types.ts';
import { LinkField } from '../share/LinkField.tsx';
import { SaveButtons } from '../share/SaveButtons.tsx';

const FAILED: Problem = { key: 'open.failed', args: {} };

type Props = { readonly session: Session; readonly home: BranchId; readonly lesson: LessonState };

function resultOf(
  { content, progress: { mode: _mode, source: _source, score: _score, ...progress } }: LessonState,
  home: BranchId,
): RecordingExtras {
  return { scenarioOf: home, lesson: content, progress };
}

/** A result as a link and as a file. */
export function HandOver({ session, home, lesson }: Props): ReactNode {
  const text = useText();
  const makeLink = useCallback(
    () => linkWith(session, -1, resultOf(lesson, home)).catch(() => FAILED),
    [session, lesson, home],
  );
  const address = useAsync(session, makeLink);
  const hasNoLink = typeof address === 'object';
  return (
    <>
      {hasNoLink ? null : <LinkField address={address ?? ''} />}
      {address === null ? <p>{text('lesson.link.too-long')}</p> : null}
      {address === FAILED ? <ProblemLine problem={FAILED} /> : null}
      <SaveButtons recording={() => saveWith(session, -1, resultOf(lesson, home), 'result')} primary={hasNoLink} />
    </>
  );
}
