import type { NodeId } from '../../../workers/core/model/topology.ts';
import { translate } from '../../base/i18n/text.ts';
import type { StageContext } from './context.ts';
import { isControl, placeOf } from '../gestures/press.ts';
import { hitTest } from './hit-test.ts';
import { readingOrder } from './focus-order.ts';
import { addLink } from './edits.ts';

/** Draws a link without a drag: from this node to the next one that is clicked, or is focused on Enter. */
export function beginLink(context: StageContext, from: NodeId): void {
  const { root, focus } = context;
  const { over } = context.picture;
  const listening = new AbortController();
  const options = { signal: listening.signal, capture: true };
  const start = context.scene().node(from);
  if (!start || context.closed.aborted) return;
  context.closed.addEventListener('abort', () => listening.abort(), { signal: listening.signal });
  over.tip(
    { x: start.box.x, y: start.box.y + start.box.halfHeight },
    translate('stage.join', { node: start.spec.label }),
    translate('stage.join.how'),
  );
  const end = (to: NodeId | null): void => {
    listening.abort();
    over.tip(null);
    if (to !== null && to !== from) addLink(context, from, to);
  };
  const mine = (event: Event): void => {
    event.preventDefault();
    event.stopPropagation();
  };
  const endByClick = (event: PointerEvent): void => {
    if (isControl(event.target)) return;
    mine(event);
    const element = document.elementFromPoint(event.clientX, event.clientY);
    const thing = hitTest(context, element, placeOf(root, event), true);
    end(thing?.kind === 'node' ? thing.id : null);
  };
  const endByKey = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    mine(event);
    end(event.key === 'Enter' && focus.target?.kind === 'node' ? focus.target.id : null);
  };
  /** Until the link has its other end, Tab goes round the nodes instead of leaving the stage. */
  const goRound = (event: KeyboardEvent): void => {
    const frame = context.frame();
    if (event.key !== 'Tab' || !frame) return;
    mine(event);
    const order = readingOrder(context.scene(), frame);
    const at = order.findIndex(({ spec }) => spec.id === focus.target?.id);
    const next = order.at((at + (event.shiftKey ? -1 : 1)) % order.length);
    if (next) focus.give({ kind: 'node', id: next.spec.id });
  };
  root.addEventListener('pointerdown', (event) => isControl(event.target) || mine(event), options);
  root.addEventListener('pointerup', endByClick, options);
  root.addEventListener('keydown', goRound, options);
  document.addEventListener('keydown', endByKey, options);
}
