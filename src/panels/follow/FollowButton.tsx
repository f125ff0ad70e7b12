import { use, type ReactNode } from 'react';
import type { FollowQuery } from '../../../workers/service/contract.ts';
import { hasText, useText } from '../../base/i18n/text.ts';
import { startFollowing } from '../../run/actions/requests.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import type { Session } from '../../run/state/types.ts';

/** `unit`: what is followed, such as `requests`, which the label may name. */
type Props = {
  readonly session: Session;
  readonly query: Extract<FollowQuery, { example: unknown }>;
  readonly unit?: string;
};

export function FollowButton({ session, query, unit }: Props): ReactNode {
  const text = useText();
  const { pair } = use(CompareContext);
  const named = `follow.${query.example}.${unit}`;
  return (
    <button
      type="button"
      className="btn"
      onClick={() => {
        // Move the focus to the card, because this button disappears with its answer or drawer.
        document.querySelector<HTMLElement>('.answercard')?.focus();
        pair?.focus(pair.runs[session === pair.runs[0] ? 0 : 1]);
        void startFollowing(session, query);
      }}
    >
      {text(hasText(named) ? named : `follow.${query.example}`)}
    </button>
  );
}
