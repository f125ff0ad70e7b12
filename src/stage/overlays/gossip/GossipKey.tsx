import type { ReactNode } from 'react';
import { useText } from '../../../base/i18n/text.ts';
import type { Frame, Session } from '../../../run/state/types.ts';
import { KeyEntry } from '../../legend/KeyEntry.tsx';
import { useOnStage } from '../../legend/useOnStage.tsx';
import './gossip.css';

const rings = ['doubted', 'gone'] as const;

function marksIn({ nodes }: Frame): readonly string[] {
  const views = nodes.flatMap(({ up, processes }) => (up ? processes.map(({ view }) => view) : []));
  // Nodes with queues are frames, between which no arrows are drawn.
  const hasArrows = views.some(({ gossip }) => gossip?.from) && !views.some(({ queues }) => queues);
  return [
    ...(hasArrows ? ['from'] : []),
    ...rings.filter((ring) => views.some(({ gossip }) => gossip?.[ring]?.length)),
  ];
}

/** The legend of the gossip arrows and rings. */
export function GossipKey({ session }: { readonly session: Session }): ReactNode {
  const text = useText();
  const onStage = useOnStage(session, marksIn);
  return (['from', ...rings] as const)
    .filter((mark) => onStage.includes(mark))
    .map((mark) => (
      <KeyEntry key={mark} name={text(`gossip.key.${mark}`)} className="gossip">
        {mark === 'from' ? (
          <path d="M1 0H15M11 -4L15 0L11 4" />
        ) : (
          <circle className={mark} cx="8" r="5.5" pathLength="100" strokeDasharray="65 35" />
        )}
      </KeyEntry>
    ));
}
