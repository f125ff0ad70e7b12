import type { ReactNode } from 'react';
import { useText } from '../../../base/i18n/text.ts';
import type { Session } from '../../../run/state/types.ts';
import './gossip.css';

/** What arrows between nodes and rings around them mean. */
export function GossipKey({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const views = session.player.frame()?.nodes.flatMap(({ processes }) => processes) ?? [];
  const statuses = (['doubted', 'gone'] as const).filter((status) => views.some(({ view }) => view.hearsay?.[status]));
  // Nodes with queues are frames, between which no arrows are drawn.
  const hasArrows = !views.some(({ view }) => view.queues);
  return (
    <>
      {hasArrows ? (
        <span>
          <svg className="ig hearsay" width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
            <path d="M-7 0H7M3 -4L7 0L3 4" />
          </svg>
          {text('hearsay.key.from')}
        </span>
      ) : null}
      {statuses.map((status) => (
        <span key={status}>
          <svg className="ig hearsay" width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
            <circle className={status} r="5.5" pathLength="100" strokeDasharray="65 35" transform="rotate(-90)" />
          </svg>
          {text(`hearsay.key.${status}`)}
        </span>
      ))}
    </>
  );
}
