import type { ReactNode } from 'react';

const AMOUNT = /(\d[\d.,]* (?:[nµm]?s|min|[kMG]?(?:B|bit))(?:\/s)?)\b/;

/** Keeps each number on one line with its unit. A no-break space would not be found by a search for the text. */
export function keepUnits(text: string): ReactNode {
  return text.split(AMOUNT).map((piece, at) =>
    at % 2 === 0 ? (
      piece
    ) : (
      <data key={at} value={piece} style={{ whiteSpace: 'nowrap' }}>
        {piece}
      </data>
    ),
  );
}
