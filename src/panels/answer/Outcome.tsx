import type { ReactNode } from 'react';
import { MICROSECOND } from '../../../workers/core/model/time.ts';
import type { Followed } from '../../../workers/service/contract.ts';
import { formatDuration } from '../../base/i18n/format.ts';
import { keepUnits } from '../../base/i18n/keep-units.tsx';
import { hasText, useLanguage, useText } from '../../base/i18n/text.ts';
import { appearanceOf } from '../../base/protocols/appearance.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';
import { plainRequest } from '../../run/interventions/sentences.ts';
import { findBranch, nextBranch } from '../../run/state/branches.ts';
import { longNames } from '../../run/state/session-names.ts';
import type { Session } from '../../run/state/types.ts';
import { keyStepText } from '../key-steps/key-step-text.ts';
import { RunLabel } from '../settings/RunLabel.tsx';
import { useFollowed } from '../follow/useFollowed.ts';
import { RepairButton } from './AnswerButtons.tsx';
import { DelayWaterfall } from '../follow/DelayWaterfall.tsx';
import { FollowButton } from '../follow/FollowButton.tsx';
import '../follow/follow.css';

type Props = { readonly session: Session; readonly followed: Followed };

/** The query by which the user chose an example to follow, such as the slowest. Undefined after a further action. */
function exampleOf({ store }: Session) {
  const { following, branch } = store.getState();
  const chosenBy = following && branch < following.since && following.chosenBy;
  return chosenBy && 'example' in chosenBy ? chosenBy : undefined;
}

export function FollowHeading({ session, followed: { sentBy } }: Props): ReactNode {
  const text = useText();
  const sent = sentBy?.do;
  const request =
    sent?.kind === 'request' && appearanceOf(sent.process)?.requestText?.(sent.request, longNames(session).node);
  const { example, from = 0, to = 0 } = exampleOf(session) ?? {};
  // An example such as the slowest, and a bare verb such as `publish`, may have a question of their own.
  const exampleKey = `follow.question.${example}`;
  const question = text(hasText(exampleKey) ? exampleKey : 'follow.question', {
    from: formatDuration(from - (from % MICROSECOND)),
    to: formatDuration(to),
  });
  const verbKey = `follow.question.named.${plainRequest(request)}`;
  const stop = (): void =>
    session.store.setState(({ branches }) => ({ following: { unit: null, since: nextBranch(branches) } }));
  return (
    <div className="followheading">
      <h2>{request ? text(hasText(verbKey) ? verbKey : 'follow.question.named', { request }) : question}</h2>
      <IconButton
        icon="close"
        name={text('follow.stop')}
        onClick={({ currentTarget }) => {
          currentTarget.closest('section')?.focus();
          stop();
        }}
      />
    </div>
  );
}

/** Says what became of the followed request or message, and why. */
export function Outcome({ session, followed: { verdict, reasons } }: Props): ReactNode {
  const language = useLanguage();
  const sentences = reasons.map((reason) => keyStepText(reason, longNames(session)));
  return (
    <p className="answer" aria-live="polite">
      <RunLabel session={session} /> <b>{keepUnits(verdict[language])}</b>
      {keepUnits(['', ...sentences].join(language === 'en' ? ' ' : ''))}
    </p>
  );
}

/** How many requests a run has got before this one at the same instant. Their units all begin at one time. */
function countEarlier({ store }: Session, { sentBy }: Followed): number {
  const { branches, branch } = store.getState();
  const all = findBranch(branches, branch)?.interventions ?? [];
  const together = all.filter((each) => each.do.kind === 'request' && each.at.time === sentBy?.at.time);
  return together.findIndex(({ id }) => id === sentBy?.id);
}

/** The outcome of the same request in the run `beside`. */
export function OutcomeBeside({ session, followed, beside }: Props & { readonly beside: Session }): ReactNode {
  const other = useFollowed(beside);
  const isSame =
    other?.unit.since === followed.unit.since && countEarlier(beside, other) === countEarlier(session, followed);
  return isSame ? <Outcome session={beside} followed={other} /> : null;
}

/** A button for the next move (a repair, or a typical request after the slowest), and the delay's breakdown. */
export function FollowFooter({ session, followed: { spans } }: Props): ReactNode {
  const chosenBy = exampleOf(session);
  return (
    <>
      <div className="answerbuttons">
        {chosenBy?.example === 'slowest' ? (
          <FollowButton session={session} query={{ ...chosenBy, example: 'typical' }} />
        ) : (
          <RepairButton session={session} />
        )}
      </div>
      <DelayWaterfall spans={spans} title={<RunLabel session={session} />} />
    </>
  );
}
