import type { ReactNode } from 'react';
import { useText } from '../../../base/i18n/text.ts';

/** The legend of a search's lines, at the foot of the stage. */
export function SearchKey(): ReactNode {
  const text = useText();
  return (
    <div className="searchkey" role="note" aria-label={text('stage.key')}>
      {(['shortest', 'best', 'trying'] as const).map((way) => (
        <span key={way}>
          <svg width="34" height="12" aria-hidden="true">
            {way === 'trying' ? (
              <g className="tried">
                <path className="arrow" d="M1 6H24" />
                <path className="arrowhead" d="M34 6L22 0V12z" />
              </g>
            ) : (
              <g className={`ln ${way}`}>
                <path className="net" d="M2 6H33" />
              </g>
            )}
          </svg>
          {text(`search.key.${way}`)}
        </span>
      ))}
    </div>
  );
}
