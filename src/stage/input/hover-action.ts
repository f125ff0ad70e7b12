/** The hover button: Cut on a link, Crash or Restart above a node. Keys and menus offer the same actions. */
import { select } from 'd3-selection';
import { translate } from '../../base/i18n/text.ts';
import { actionsOnLink, actionsOnNode, type OfferedAction } from '../../run/actions/actions.ts';
import type { Selection } from '../../run/state/types.ts';
import { distance, lengthOf, nearestOn, pointAt, type Point } from '../layout/geometry.ts';
import { SCISSORS } from '../paint/overlay.ts';
import { cutPosition } from '../scene/cuts.ts';
import { endsOf } from '../scene/link-appearance.ts';
import type { StageContext } from './context.ts';
import { groupOf } from '../gestures/board.ts';
import './hover-action.css';

/** Hover delay before the button appears (ms). */
const REST = 120;
/** The button never appears under the pointer, where it would take a click that was meant to select (px). */
const ALONG_LINK = 50;
const ABOVE = 24;
/** The button stays while the pointer is within this distance of it (px). */
const REACH = 70;

const BOLT = 'M9 1.5 3.5 9H8l-1 5.5L12.5 7H8z';
const ICONS: { readonly [id: string]: string } = { cut: SCISSORS, crash: BOLT };

type Offer = { readonly action: OfferedAction; readonly name: string; readonly place: Point };

function offerOnLink(context: StageContext, id: string, pointer: Point): Offer | null {
  const [mark, link] = [context.scene().link(id), context.picture.appearance.linkAt(id)];
  if (!mark || !link) return null;
  const { fraction } = nearestOn(mark.curve, pointer);
  const step = ALONG_LINK / Math.max(1, lengthOf(mark.curve));
  const hasRoom = 2 * step < Math.max(fraction, 1 - fraction);
  const at = hasRoom ? fraction + (fraction < 0.5 ? step : -step) : fraction;
  // A link that is cut has a button of its own, which restores it.
  const action = actionsOnLink(link, { position: cutPosition(at) }).find((each) => each.id === 'cut');
  const place = hasRoom ? pointAt(mark.curve, at) : { x: pointer.x, y: pointer.y - ABOVE };
  return action ? { action, name: endsOf(mark), place } : null;
}

function offerOnNode(context: StageContext, id: string): Offer | null {
  const [mark, node] = [context.scene().node(id), context.picture.appearance.nodeAt(id)];
  // On one of several selected nodes, the button would seem to act on all.
  if (!mark || !node || groupOf(context.board, id).length > 1) return null;
  const { x, y, halfHeight } = mark.box;
  return { action: actionsOnNode(node)[0]!, name: mark.spec.label, place: { x, y: y - halfHeight - ABOVE } };
}

export class HoverAction {
  readonly #context: StageContext;
  readonly #button: HTMLButtonElement;
  #shown: { readonly thing: Selection; readonly from: Point } | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(context: StageContext) {
    this.#context = context;
    this.#button = select(context.root).append('button').attr('type', 'button').attr('tabindex', -1).node()!;
    this.#button.className = 'hoveraction';
    this.hide();
  }

  contains(target: EventTarget | null): boolean {
    return target instanceof Node && this.#button.contains(target);
  }

  point(thing: Selection | null, at: Point): void {
    clearTimeout(this.#timer);
    const shown = this.#shown;
    const isOther = thing !== null && thing.kind !== 'packet' && thing.id !== shown?.thing.id;
    if (shown && !isOther && (distance(at, shown.from) < REACH || thing?.kind === 'node')) return;
    this.hide();
    if (thing && thing.kind !== 'packet') this.#timer = setTimeout(() => this.#show(thing, at), REST);
  }

  hide(): void {
    clearTimeout(this.#timer);
    this.#shown = null;
    this.#button.hidden = true;
  }

  remove(): void {
    this.hide();
    this.#button.remove();
  }

  #show(thing: Selection, pointer: Point): void {
    const context = this.#context;
    if (context.tool() !== 'select' || context.session.store.getState().info.fixed) return;
    const offer = thing.kind === 'link' ? offerOnLink(context, thing.id, pointer) : offerOnNode(context, thing.id);
    if (!offer) return;
    const { action, name, place } = offer;
    const [verb, icon] = [translate(`act.${action.id}`), ICONS[action.id]];
    const button = select(this.#button).text(verb).attr('aria-label', `${verb} ${name}`);
    if (icon) button.insert('svg', ':first-child').attr('viewBox', '0 0 16 16').append('path').attr('d', icon);
    button.style('left', `${place.x}px`).style('top', `${Math.max(ABOVE / 2, place.y)}px`);
    button.on('click', () => {
      this.hide();
      context.act(action.intervention, action.cuts);
    });
    this.#button.hidden = false;
    this.#shown = { thing, from: place };
  }
}
