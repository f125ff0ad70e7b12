/** What the pointer and the keys do in a system's diagram. */
import {
  useEffect,
  useEffectEvent,
  useState,
  type ComponentProps,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
} from 'react';
import { GRID, isNear, snap, type Box, type Point } from '../../../../workers/analysis/diagram/boxes.ts';
import { listFrames, type Card } from '../../../../workers/analysis/diagram/layout.ts';
import { preferences } from '../../../base/preferences/preferences.ts';
import type { Route } from '../../../../workers/analysis/diagram/routes.ts';
import { translate } from '../../../base/i18n/text.ts';
import { keepsKeys } from '../../../base/ui/keys.ts';
import { Menu } from '../../../base/ui/Menu.tsx';
import type { MenuProps } from '../../../base/ui/MenuList.tsx';
import { clickItem, groupOf } from '../../gestures/board.ts';
import { listenToCommands } from '../../gestures/commands.ts';
import { openInlineField } from '../../gestures/inline-field.ts';
import { isControl, listenToPresses, placeOf, type Gesture, type Surface } from '../../gestures/press.ts';
import { dragSelectionBox } from '../../gestures/selection-box.ts';
import { project, unproject } from '../../layout/transform.ts';
import { arrowBetween, connected, inRegions, regionsOfPart } from './document.ts';
import type { Editing } from './editing.ts';
import { arrowMenu, backgroundMenu, partMenu } from './menus.ts';
import { findNameProblem, listCards, nameAt, partsBoard } from './parts-board.ts';
import { add, DRAGGED_KIND } from './Palette.tsx';
import { moveParts } from './positions.ts';
import { ZOOM_STEP, type Camera } from './useCamera.tsx';
import { pointInWindow } from '../../../base/ui/scale.ts';

export type Sheet = {
  readonly editing: Editing;
  readonly camera: Camera;
  readonly cards: readonly Card[];
  readonly routes: readonly Route[];
};

export const arrowKey = ({ start, kind, end }: Route): string => `${start.id} ${kind} ${end.id}`;

const KEY_STEP = 2 * GRID;

/** Handles the keys that have an action. */
export function onKeys(actions: { readonly [key: string]: () => void }): (event: KeyboardEvent) => void {
  return (event) => {
    const { key, ctrlKey, metaKey, altKey } = event;
    if (!actions[key] || ctrlKey || metaKey || altKey || (key.length === 1 && !preferences.getState().singleKeys)) {
      return;
    }
    actions[key]();
    event.preventDefault();
    event.stopPropagation();
  };
}

function findAt(cards: readonly Card[], point: Point) {
  const isHit = (box: Box): boolean => isNear(box, { ...point, width: 0, height: 0 }, 0);
  return { part: cards.find(isHit)?.part || undefined, region: listFrames(cards).find(isHit)?.region };
}

/** A card that is dropped on another is connected to it, and one that is dropped in another region goes into it, unless it spans several. */
function dropCard({ editing, cards }: Sheet, card: Card, at: Point, by: Point): void {
  const { document, kinds } = editing.store.getState().form!;
  const { part, region } = findAt(cards, at);
  const own = regionsOfPart(document, card.part);
  if (part && arrowBetween(document, card.part, part, kinds)) {
    editing.change((before) => connected(before, card.part, part, kinds));
  } else if (region && (card.region === null ? own.length < 2 : region !== card.region)) {
    editing.change((before, form) => inRegions(before, card.part, [region], form));
  } else moveParts(editing, [card.id], by);
}

function listMoved(editing: Editing, name: string): string[] {
  return listCards(editing, groupOf(partsBoard(editing), name)).map(({ id }) => id);
}

function dragPart(sheet: Sheet, name: string, from: Point, press: PointerEvent): Gesture {
  const [{ editing, camera, cards }, board] = [sheet, partsBoard(sheet.editing)];
  const card = cards.find((each) => each.part === name);
  const ids = listMoved(editing, name);
  const offsetTo = ({ x, y }: Point) => ({ x: snap((x - from.x) / camera.k), y: snap((y - from.y) / camera.k) });
  const cancel = (): void => editing.store.setState({ drag: null });
  return {
    move(to) {
      const [by, { drag }] = [offsetTo(to), editing.store.getState()];
      if (by.x === drag?.by.x && by.y === drag.by.y) return;
      camera.hold();
      editing.store.setState({ drag: { ids, by } });
    },
    end(to, moved) {
      cancel();
      if (!moved) return clickItem(board, name, press);
      board.select(groupOf(board, name));
      if (card && ids.length === 1) dropCard(sheet, card, unproject(camera, to), offsetTo(to));
      else moveParts(editing, ids, offsetTo(to));
    },
    cancel,
  };
}

function openNameField(root: HTMLElement, editing: Editing, name: string): void {
  const buttons = [document.activeElement, ...root.querySelectorAll('[data-item]')];
  const { x, y, width, height } = buttons.find((each) => nameAt(each) === name)!.getBoundingClientRect();
  const field = openInlineField(root, {
    at: placeOf(root, { clientX: x + width / 2, clientY: y + height / 2 }),
    label: translate('stage.menu.rename'),
    value: name,
    commit(to) {
      const problem = findNameProblem(editing.store.getState().form!.document, to);
      if (!problem) editing.rename(name, to);
      return problem;
    },
    returnFocus: () => root.focus(),
  });
  Object.assign(field.style, { minWidth: `${width}px`, minHeight: `${height}px` });
}

type OpenMenu = Omit<MenuProps, 'close'>;
/** A part or a region by its name, an arrow, or the background. */
type Hit = string | Route | null;

function surfaceOf(root: HTMLElement, sheet: () => Sheet, show: (menu: OpenMenu) => void): Surface<Hit> {
  const { editing } = sheet();
  const board = partsBoard(editing);
  const centreOf = ({ x, y, width, height }: Card) => project(sheet().camera, { x: x + width / 2, y: y + height / 2 });
  const centres = () => sheet().cards.map((card) => [card.part || card.region!, centreOf(card)] as const);
  function menuOf(hit: Hit, point: Point) {
    if (typeof hit === 'string') return partMenu(editing, hit, () => openNameField(root, editing, hit));
    return hit ? arrowMenu(editing, hit) : backgroundMenu(editing, { on: findAt(sheet().cards, point).region, point });
  }
  function openMenu(hit: Hit, at: Point): void {
    if (typeof hit === 'string') board.select(groupOf(board, hit));
    show({ ...menuOf(hit, unproject(sheet().camera, at)), at: pointInWindow(root, at) });
  }
  return {
    root,
    hitTest({ target }) {
      const key = target instanceof SVGElement ? target.dataset['arrow'] : undefined;
      return nameAt(target) ?? sheet().routes.find((route) => arrowKey(route) === key) ?? null;
    },
    begin: (hit, at, press) =>
      typeof hit === 'string'
        ? dragPart(sheet(), hit, at, press)
        : dragSelectionBox(board, press, { root, centres, click: () => editing.select([], hit && arrowKey(hit)) }),
    doubleClick: (hit, at) => (typeof hit === 'string' ? openNameField(root, editing, hit) : openMenu(hit, at)),
    openMenu,
  };
}

/** @returns the context menu, while it is open */
export function useGestures(element: RefObject<HTMLElement | null>, sheet: Sheet): ReactNode {
  const [menu, show] = useState<OpenMenu | null>(null);
  const current = useEffectEvent(() => sheet);
  const { editing } = sheet;
  useEffect(() => {
    const [root, board, listening] = [element.current!, partsBoard(editing), new AbortController()];
    const targets = (): readonly string[] => {
      const focused = nameAt(document.activeElement);
      return focused === undefined ? board.selected() : groupOf(board, focused);
    };
    const surface = surfaceOf(root, () => current(), show);
    listenToPresses(surface, listening.signal);
    listenToCommands(board, { root, targets, rename: (name) => openNameField(root, editing, name) }, listening.signal);
    const deselect = (event: globalThis.KeyboardEvent): void => {
      if (event.key === 'Escape' && !event.defaultPrevented && !keepsKeys(event.target)) editing.select([]);
    };
    document.addEventListener('keydown', deselect, { signal: listening.signal });
    return () => listening.abort();
  }, [element, editing]);
  return menu ? <Menu {...menu} close={() => show(null)} /> : null;
}

/** The handlers of a part's card, or without `card` of a region's name. */
export function handlePart(
  { editing, camera }: Sheet,
  name: string,
  card?: Card,
): ComponentProps<'button'> & { 'data-item': string } {
  const nudge = (x: number, y: number) => () => {
    camera.hold();
    moveParts(editing, listMoved(editing, name), { x: x * KEY_STEP, y: y * KEY_STEP });
  };
  return {
    'data-item': name,
    'aria-pressed': editing.store.getState().selected.includes(name),
    onPointerEnter: () => editing.store.setState({ pointed: card?.part ?? null }),
    onPointerLeave: () => editing.store.setState({ pointed: null }),
    // Keys and assistive technology click without a pointer.
    onClick: (event) => event.detail === 0 && clickItem(partsBoard(editing), name, event),
    onKeyDown: onKeys({
      ArrowLeft: nudge(-1, 0),
      ArrowRight: nudge(1, 0),
      ArrowUp: nudge(0, -1),
      ArrowDown: nudge(0, 1),
    }),
  };
}

export function handleSheet({ editing, camera, cards }: Sheet): ComponentProps<'section'> {
  return {
    onFocus({ target, currentTarget }) {
      if (!isControl(target) && !isNear(target.getBoundingClientRect(), currentTarget.getBoundingClientRect(), 0)) {
        camera.fit();
      }
    },
    onDragOver: (event) => event.dataTransfer.types.includes(DRAGGED_KIND) && event.preventDefault(),
    onDrop(event) {
      const [kind, point] = [
        event.dataTransfer.getData(DRAGGED_KIND),
        unproject(camera, placeOf(event.currentTarget, event)),
      ];
      if (!kind) return;
      event.preventDefault();
      event.stopPropagation();
      const { part, region } = findAt(cards, point);
      camera.hold(point);
      add(editing, kind, part ? { on: part } : { on: region, point });
    },
    onKeyDown: onKeys({
      0: camera.fit,
      z: () => camera.zoomBy(ZOOM_STEP),
      Z: () => camera.zoomBy(1 / ZOOM_STEP),
    }),
  };
}
