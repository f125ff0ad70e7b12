import type { ReactNode } from 'react';
import { useText } from '../../../base/i18n/text.ts';
import './gossip.css';

/** What arrows between nodes and rings around them mean. */
export function GossipKey(): ReactNode {
  const text = useText();
  return (
    <>
      <span>
        <svg className="ig hearsay" width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
          <path d="M-7 0H7M3 -4L7 0L3 4" />
        </svg>
        {text('hearsay.key.from')}
      </span>
      {(['doubted', 'gone'] as const).map((status) => (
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
