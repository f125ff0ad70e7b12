import type { ReactNode } from 'react';

const UNBROKEN = /(\b[a-zA-Z]{1,16}-\w{1,2}|\d[\d.,]* (?:[nµm]?s|min|[kMG]?(?:B|bit))(?:\/s)?)\b/;

/** Keeps "5 ms" and "shop-b" on one line. A no-break space or hyphen would not be found by a search for the text. */
export function keepUnits(text: string): ReactNode {
  return text.split(UNBROKEN).map((piece, at) =>
    at % 2 === 0 ? (
      piece
    ) : (
      <data key={at} value={piece} style={{ whiteSpace: 'nowrap' }}>
        {piece}
      </data>
    ),
  );
}
