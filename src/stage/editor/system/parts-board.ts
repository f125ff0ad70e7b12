/** The parts of a system as items to select, copy, rename and remove. */
import { GRID, type Point } from '../../../../workers/analysis/diagram/boxes.ts';
import type { Card } from '../../../../workers/analysis/diagram/layout.ts';
import { nameInRegion } from '../../../../workers/core/util/names.ts';
import type { JsonObject } from '../../../../workers/core/util/json.ts';
import type { ShortForm } from '../../../../workers/service/contract.ts';
import { translate } from '../../../base/i18n/text.ts';
import { recordPartPositions } from '../../../run/state/part-moves.ts';
import { findCopyOffset, type Board } from '../../gestures/board.ts';
import { isTaken, nameCopies, partsOf, withCopies, without } from './document.ts';
import type { Editing } from './editing.ts';
import { listNodes } from './faults.ts';

/** The cards of these parts, and those in these regions. */
export function listCards({ store }: Editing, names: readonly string[]): Card[] {
  return store.getState().cards.filter(({ part, region }) => names.some((name) => name === part || name === region));
}

export function partsBoard(editing: Editing): Board {
  const { session, store } = editing;
  const form = () => store.getState().form!;
  return {
    session,
    all: () => [...partsOf(form().document).keys()],
    selected: () => store.getState().selected.filter((name) => isTaken(form().document, name)),
    select(names) {
      editing.select(names);
      focus(names);
    },
    nodesOf(names) {
      const frame = session.player.frame();
      const onCards = listCards(editing, names).flatMap((card) => listNodes(session, form(), frame, card));
      // A region also has control planes, which no card shows.
      return frame?.nodes.filter((node) => onCards.includes(node) || names.includes(node.spec.region ?? '')) ?? [];
    },
    targetOf: (name) => (partsOf(form().document).has(name) ? { part: name } : { region: name }),
    copy: (names) => copy(editing, form(), names),
    remove: (names) => editing.change((before, now) => without(before, names, now)),
    placeCuts: (links) => links.map((link) => ({ link })),
  };
}

/** The part or region whose button this element is in. */
export function nameAt(target: EventTarget | null): string | undefined {
  return target instanceof Element ? target.closest<HTMLElement>('.partsheet [data-item]')?.dataset['item'] : undefined;
}

/** Keys go to the focus, so it moves to a selected part, or to the sheet while none is drawn. */
function focus(names: readonly string[]): void {
  const buttons = [document.activeElement, ...document.querySelectorAll('.partsheet [data-item]')];
  const next = buttons.find((each) => names.includes(nameAt(each) ?? '')) ?? document.querySelector('.partsheet');
  if (next instanceof HTMLElement) next.focus({ preventScroll: true });
}

function copy(editing: Editing, source: ShortForm, names: readonly string[]): (at?: Point) => void {
  const { session } = editing;
  const cards = listCards(editing, names);
  return (at) =>
    editing.change((before, _form, selection) => {
      const copies = nameCopies(before, [...names, ...cards.flatMap(({ part }) => part || [])]);
      const idOf = ({ part, region }: Card) => nameInRegion(copies.get(part) ?? '', copies.get(region ?? '') ?? region);
      // A cut part keeps its name, and with it its position: a new one is a move, which Undo takes back.
      const wasCut = [...copies].every(([name, copied]) => name === copied);
      const others = wasCut && !at ? [] : editing.store.getState().cards;
      const by = findCopyOffset(cards, others, { x: 0, y: GRID }, at);
      const moved = Object.fromEntries(cards.map((card) => [idOf(card), [card.x + by.x, card.y + by.y] as const]));
      if (wasCut && at) recordPartPositions(session, { ...session.store.getState().partPositions, ...moved });
      editing.pinCards(moved);
      selection.names = [...copies.values()];
      focus(selection.names);
      return withCopies(before, source.document, copies, source);
    }, source.text);
}

export function findNameProblem(document: JsonObject, name: string): string | undefined {
  if (!/^[\p{L}\p{N}][\p{L}\p{N}_.-]{0,59}$/u.test(name)) return translate('system.name.letters');
  return isTaken(document, name) ? translate('system.name.taken', { name }) : undefined;
}
