import { useCallback, type ReactNode } from 'react';
import type { BranchId, RecordingExtras } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { useAnswer } from '../../base/util/useAnswer.ts';
import { linkWith } from '../../run/saving/link.ts';
import { saveWith } from '../../run/saving/save.ts';
import type { LessonState } from '../../run/state/lesson.ts';
import type { Session } from '../../run/state/types.ts';
import { LinkField } from '../share/LinkField.tsx';
import { SaveButtons } from '../share/SaveButtons.tsx';

type Props = { readonly session: Session; readonly home: BranchId; readonly lesson: LessonState };

function resultOf(
  { content, progress: { mode: _mode, source: _source, ...progress } }: LessonState,
  home: BranchId,
): RecordingExtras {
  return { scenarioOf: home, lesson: content, progress };
}

/** A result as a link and as a file. */
export function HandOver({ session, home, lesson }: Props): ReactNode {
  const text = useText();
  const makeLink = useCallback(() => linkWith(session, -1, resultOf(lesson, home)), [session, lesson, home]);
  const address = useAnswer(makeLink);
  return (
    <>
      {address === null ? <p>{text('lesson.link.too-long')}</p> : <LinkField address={address ?? ''} />}
      <SaveButtons
        recording={() => saveWith(session, -1, resultOf(lesson, home), 'result')}
        primary={address === null}
      />
    </>
  );
}
