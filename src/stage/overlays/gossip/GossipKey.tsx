import { useEffect, useState, type ReactNode } from 'react';
import { useText } from '../../../base/i18n/text.ts';
import { useRuns } from '../../../run/state/runs.ts';
import type { Session } from '../../../run/state/types.ts';
import './gossip.css';

const rings = ['doubted', 'gone'] as const;
type Ring = (typeof rings)[number];

function viewsOf({ player }: Session) {
  return player.frame()?.nodes.flatMap(({ processes }) => processes.map(({ view }) => view)) ?? [];
}

/** The rings that a run on the page has shown so far. They come and go, and their entries stay. */
function useRingsSeen(session: Session): readonly Ring[] {
  const runs = useRuns(session);
  const [seen, setSeen] = useState<readonly Ring[]>([]);
  useEffect(() => {
    if (seen.length === rings.length) return undefined;
    const look = (): void => {
      const views = runs.flatMap((run) => viewsOf(run.session));
      const now = rings.filter((ring) => seen.includes(ring) || views.some(({ gossip }) => gossip?.[ring]));
      if (now.length > seen.length) setSeen(now);
    };
    look();
    const stops = runs.map((run) => run.session.player.onFrame(look));
    return () => stops.forEach((stop) => stop());
  }, [runs, seen]);
  return seen;
}

/** What arrows between nodes and rings around them mean. */
export function GossipKey({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const statuses = useRingsSeen(session);
  // Nodes with queues are frames, between which no arrows are drawn.
  const hasArrows = !viewsOf(session).some(({ queues }) => queues);
  return (
    <>
      {hasArrows ? (
        <span>
          <svg className="ig gossip" width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
            <path d="M-7 0H7M3 -4L7 0L3 4" />
          </svg>
          {text('gossip.key.from')}
        </span>
      ) : null}
      {statuses.map((status) => (
        <span key={status}>
          <svg className="ig gossip" width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
            <circle className={status} r="5.5" pathLength="100" strokeDasharray="65 35" transform="rotate(-90)" />
          </svg>
          {text(`gossip.key.${status}`)}
        </span>
      ))}
    </>
  );
}
