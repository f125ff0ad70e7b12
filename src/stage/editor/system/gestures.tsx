/** What the pointer and the keys do in a system's diagram. */
import type { ComponentProps, KeyboardEvent, PointerEvent } from 'react';
import { GRID, isNear, snap, type Box, type Point } from '../../../../workers/analysis/diagram/boxes.ts';
import { listFrames, type Card } from '../../../../workers/analysis/diagram/layout.ts';
import { preferences } from '../../../base/preferences/preferences.ts';
import { isWithin } from '../../../base/ui/keys.ts';
import { arrowBetween, connected, inRegions, partsOf, regionsOfPart, without } from './document.ts';
import type { Editing } from './editing.ts';
import { crashOrRestart, listNodes } from './faults.ts';
import { add, DRAGGED_KIND } from './Palette.tsx';
import { moveParts } from './positions.ts';
import { ZOOM_STEP, type Camera } from './useCamera.tsx';

export type Sheet = { readonly editing: Editing; readonly camera: Camera; readonly cards: readonly Card[] };

/** A press that moves less is a click (px). */
const DRAG_MIN = 5;
const KEY_STEP = 2 * GRID;

/** Handles the keys that have an action. `⌘` stands for Ctrl too. */
export function onKeys(actions: { readonly [key: string]: () => void }): (event: KeyboardEvent) => void {
  return (event) => {
    const key = `${event.ctrlKey || event.metaKey ? '⌘' : ''}${event.key}`;
    if (!actions[key] || event.altKey || (key.length === 1 && !preferences.getState().singleKeys)) return;
    actions[key]();
    event.preventDefault();
    event.stopPropagation();
  };
}

function findAt(cards: readonly Card[], point: Point) {
  const isHit = (box: Box): boolean => isNear(box, { ...point, width: 0, height: 0 }, 0);
  return { part: cards.find(isHit)?.part || undefined, region: listFrames(cards).find(isHit)?.region };
}

/** A card that is dropped on another is connected to it, and one that is dropped in another region goes into it. */
function dropCard({ editing, cards }: Sheet, card: Card, at: Point, by: Point): void {
  const { document, kinds } = editing.store.getState().form!;
  const { part, region } = findAt(cards, at);
  if (part && arrowBetween(document, card.part, part, kinds)) {
    editing.change((before) => connected(before, card.part, part, kinds));
  } else if (region && region !== card.region) {
    const others = regionsOfPart(document, card.part).filter((each) => each !== card.region && each !== region);
    editing.change((before) => inRegions(before, card.part, [...others, region]));
  } else moveParts(editing, [card.id], by);
}

function beginDrag(sheet: Sheet, press: PointerEvent, ids: readonly string[], card?: Card): void {
  const { editing, camera } = sheet;
  const [from, listening] = [camera.locate(press), new AbortController()];
  const options = { signal: listening.signal, capture: true };
  const end = (): void => {
    listening.abort();
    editing.store.setState({ drag: null });
  };
  const move = (event: MouseEvent): void => {
    const [{ x, y }, { drag }] = [camera.locate(event), editing.store.getState()];
    const by = { x: snap(x - from.x), y: snap(y - from.y) };
    if (drag ? by.x === drag.by.x && by.y === drag.by.y : camera.k * Math.hypot(x - from.x, y - from.y) < DRAG_MIN) {
      return;
    }
    camera.hold();
    editing.store.setState({ drag: { ids, by } });
  };
  const drop = (event: MouseEvent): void => {
    const { drag } = editing.store.getState();
    end();
    if (drag && card) dropCard(sheet, card, camera.locate(event), drag.by);
    else if (drag) moveParts(editing, ids, drag.by);
  };
  addEventListener('pointermove', move, options);
  addEventListener('pointerup', drop, options);
  addEventListener('pointercancel', end, options);
  addEventListener('keydown', ({ key }) => key === 'Escape' && end(), options);
}

/** The handlers of a part's card, or without `card` of a region's name. */
export function handlePart(sheet: Sheet, name: string, card?: Card): ComponentProps<'button'> {
  const { editing, camera, cards } = sheet;
  const [{ selected, form }, { session }] = [editing.store.getState(), editing];
  const own = card ? [card] : cards.filter(({ region }) => region === name);
  const ids = own.map(({ id }) => id);
  const nudge = (x: number, y: number) => () => {
    camera.hold();
    moveParts(editing, ids, { x: x * KEY_STEP, y: y * KEY_STEP });
  };
  const remove = (): void => {
    document.activeElement?.closest('section')?.focus();
    editing.change((before, { kinds }) => without(before, selected.includes(name) ? selected : [name], kinds));
  };
  return {
    'aria-pressed': selected.includes(name),
    onPointerDown: (event) => event.button === 0 && beginDrag(sheet, event, ids, card),
    onPointerEnter: () => editing.store.setState({ pointed: card?.part ?? null }),
    onPointerLeave: () => editing.store.setState({ pointed: null }),
    onClick(event) {
      const others = event.shiftKey || event.ctrlKey || event.metaKey ? selected.filter((each) => each !== name) : [];
      editing.select(others.length > 0 && selected.includes(name) ? others : [...others, name]);
    },
    onKeyDown: onKeys({
      Delete: remove,
      Backspace: remove,
      k: () =>
        void crashOrRestart(
          session,
          own.flatMap((each) => listNodes(form!, session.player.frame(), each)),
        ),
      ArrowLeft: nudge(-1, 0),
      ArrowRight: nudge(1, 0),
      ArrowUp: nudge(0, -1),
      ArrowDown: nudge(0, 1),
    }),
  };
}

export function handleSheet({ editing, camera, cards }: Sheet): ComponentProps<'section'> {
  return {
    onClick: ({ target }) => isWithin(target, 'button, [role=button]') || editing.select([]),
    onFocus({ target, currentTarget }) {
      if (!isNear(target.getBoundingClientRect(), currentTarget.getBoundingClientRect(), 0)) camera.fit();
    },
    onDragOver: (event) => event.dataTransfer.types.includes(DRAGGED_KIND) && event.preventDefault(),
    onDrop(event) {
      const [kind, point] = [event.dataTransfer.getData(DRAGGED_KIND), camera.locate(event)];
      if (!kind) return;
      event.preventDefault();
      event.stopPropagation();
      const { part, region } = findAt(cards, point);
      add(editing, kind, part ? { on: part } : { on: region, point });
    },
    onKeyDown: onKeys({
      Escape: () => editing.select([]),
      '⌘a': () => editing.select([...partsOf(editing.store.getState().form!.document).keys()]),
      0: camera.fit,
      z: () => camera.zoomBy(ZOOM_STEP),
      Z: () => camera.zoomBy(1 / ZOOM_STEP),
    }),
  };
}
