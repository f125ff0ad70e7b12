import { use, type ReactNode } from 'react';
import type { FollowQuery } from '../../../workers/service/contract.ts';
import { useText } from '../../base/i18n/text.ts';
import { startFollowing } from '../../run/actions/requests.ts';
import { CompareContext } from '../../run/session/compare-context.ts';
import type { Session } from '../../run/state/types.ts';

type Props = { readonly session: Session; readonly query: FollowQuery };

export function FollowButton({ session, query }: Props): ReactNode {
  const text = useText();
  const { pair } = use(CompareContext);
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
      {text(`follow.${'example' in query ? query.example : 'harmed'}`)}
    </button>
  );
}
