import type { ReactNode } from 'react';
import { useText } from '../base/i18n/text.ts';

/** The key's line for the ring around a node. */
export function RingKey(): ReactNode {
  const text = useText();
  return (
    <span>
      <svg className="ig node" width="16" height="16" viewBox="-8 -8 16 16" aria-hidden="true">
        <circle className="timer-rail" r="6.5" />
        <path className="timer" d="M0 6.5A6.5 6.5 0 1 1 0 -6.5" />
        <circle className="disc" r="3.2" />
      </svg>
      {text('stage.key.ring')}
    </span>
  );
}
