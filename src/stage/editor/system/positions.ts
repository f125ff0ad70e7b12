/** Where the cards of a system stand. Their positions belong to the view, so a move changes no run. */
import type { Point } from '../../../../workers/analysis/diagram/boxes.ts';
import { listCalls, separate, type Card, type SystemGraph } from '../../../../workers/analysis/diagram/layout.ts';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import { recordPartPositions } from '../../../run/state/part-moves.ts';
import { listEnds, partsOf, regionsOf, regionsOfPart } from './document.ts';
import type { Editing } from './editing.ts';

/** A part is in the regions of its instances; while nothing runs, in those that the document names. */
export function graphOf({ document, instances }: ShortForm): SystemGraph {
  const parts = [...partsOf(document).keys()].map((name) => {
    const own = instances.filter(({ part }) => part === name);
    const regions = own.length > 0 ? own.flatMap(({ region }) => region ?? []) : regionsOfPart(document, name);
    return { name, count: own.length, regions: [...new Set(regions)] };
  });
  const calls = [...partsOf(document)].flatMap(([name, part]) => listCalls(name, (kind) => listEnds(part, kind)));
  return { parts, regions: regionsOf(document), calls };
}

export function shiftCards(cards: readonly Card[], ids: readonly string[], by: Point): Card[] {
  return cards.map((card) => (ids.includes(card.id) ? { ...card, x: card.x + by.x, y: card.y + by.y } : card));
}

/** Moves some cards in one undo step. The others stay, and a card that would cover one goes beside it. */
export function moveParts({ session, store }: Editing, ids: readonly string[], by: Point): void {
  const shifted = shiftCards(store.getState().cards, ids, by);
  const placed = separate(shifted.sort((a, b) => Number(ids.includes(a.id)) - Number(ids.includes(b.id))));
  if (placed) recordPartPositions(session, Object.fromEntries(placed.map(({ id, x, y }) => [id, [x, y]])));
}
