/** What the list of weak spots shows in the diagram. */
import { wrapName, type Call, type Card } from '../../../../workers/analysis/diagram/layout.ts';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import { kindOf } from './document.ts';

/** `figure` stands on the card or the arrow, and `note` below the card. */
export type Mark = { readonly severity?: number; readonly figure?: string; readonly note?: string | undefined };

export type Marks = {
  readonly ofPart: (part: string, nodes: readonly string[]) => Mark;
  readonly ofCall: (call: Call, links: readonly string[]) => Mark;
  /** The open failure: the parts from those who suffer to the cause, and the parts that have failed. */
  readonly path: readonly string[];
  readonly failed: readonly string[];
};

export function isOnPath(path: readonly string[], from: string, to: string): boolean {
  return path.includes(from) && path.includes(to) && Math.abs(path.indexOf(from) - path.indexOf(to)) === 1;
}

/** The part that calls the end of the path, if it has workers. */
export function findWaiting(path: readonly string[], { document, kinds }: ShortForm): string | undefined {
  return path
    .slice(1)
    .slice(-2, -1)
    .find((part) => kindOf(document, part, kinds)?.settings['workers']);
}

/** Enlarges a card. The cards to its right, above it and below it give way, so none comes closer to another. */
function enlarge(cards: readonly Card[], id: string, width: number, height: number): Card[] {
  const own = cards.find((card) => card.id === id)!;
  return cards.map((card) => {
    if (card === own) {
      return { ...card, y: card.y - height / 2, width: card.width + width, height: card.height + height };
    }
    const x = card.x > own.x + own.width ? card.x + width : card.x;
    const side = Number(card.y >= own.y + own.height) - Number(card.y + card.height <= own.y);
    return { ...card, x, y: card.y + (side * height) / 2 };
  });
}

/** Makes room for the figures of the open failure, for the calls that wait, and for the cause. */
export function makeRoom(cards: readonly Card[], { path, failed }: Marks, form: ShortForm): readonly Card[] {
  const enlarged = cards.reduce((all, { id, part, width }) => {
    if (part === findWaiting(path, form)) {
      return enlarge(all, id, Math.max(0, 140 - width), 40 + 20 * wrapName(part).length);
    }
    return part === path[0] || failed.includes(part)
      ? enlarge(all, id, Math.max(0, 120 - width), 20 * wrapName(part).length)
      : all;
  }, cards);
  const [end, start] = [-1, -2].map((at) => enlarged.find(({ part }) => part === path.at(at)));
  if (!start || !end || end.x <= start.x + start.width) return enlarged;
  const missing = Math.max(0, start.x + start.width + 130 - end.x);
  return enlarged.map((card) => (card.x >= end.x ? { ...card, x: card.x + missing } : card));
}
