/** The inline field that edits a node's name or a link's cost. */
import { translate } from '../../base/i18n/text.ts';
import type { Selection } from '../../run/state/types.ts';
import type { StageContext } from './context.ts';
import { pointAt, type Point } from '../layout/geometry.ts';
import { renaming } from '../editor/rename.ts';
import './name-field.css';

/** The field's position and initial value. `there` resolves once its node or link is on the sheet. */
export type FieldTarget = { readonly at: Point; readonly value: string; readonly there: Promise<void> };

/** A longer name would not fit anywhere. */
const NAME_LENGTH_MAX = 60;

/** The longest delay of the mouse events that browsers emulate after a tap (ms). */
const AFTER_TAP = 400;

/** Opens the field over its target. Enter or a click elsewhere commits the text, and Esc cancels. */
export function openField(
  context: StageContext,
  target: Selection,
  coming: FieldTarget | null = writtenAt(context, target),
): void {
  if (!coming) return;
  const { at, value, there } = coming;
  const field = document.createElement('input');
  field.className = `sheetfield ${target.kind}`;
  field.value = value;
  field.maxLength = NAME_LENGTH_MAX;
  field.inputMode = target.kind === 'node' ? 'text' : 'decimal';
  field.autocomplete = 'off';
  field.setAttribute('aria-label', translate(target.kind === 'node' ? 'stage.name' : 'stage.cost'));
  field.style.transform = `translate(${at.x.toFixed(1)}px, ${at.y.toFixed(1)}px) translate(-50%, -50%)`;
  let open = true;
  const close = (): void => {
    if (!open) return;
    open = false;
    const focused = document.activeElement === field;
    field.remove();
    // Return the keyboard focus to the edited node or link.
    if (focused) void there.then(() => focusWhenDrawn(context, target));
  };
  const take = (): void => {
    const typed = field.value.trim();
    if (!open) return;
    if (typed !== value && !isWritten(target, typed)) {
      field.setAttribute('aria-invalid', 'true');
      return;
    }
    close();
    if (typed !== value) void there.then(() => write(context, target, typed));
  };
  field.addEventListener('keydown', (event) => {
    event.stopPropagation();
    if (event.isComposing) return;
    if (event.key === 'Enter') take();
    if (event.key === 'Escape') close();
  });
  field.addEventListener('input', () => field.removeAttribute('aria-invalid'));
  field.addEventListener('blur', () => {
    take();
    close();
  });
  // Browsers emulate a mouse press after a tap, which would take the focus from the field.
  const opened = performance.now();
  context.root.addEventListener(
    'mousedown',
    (event) => {
      if (event.target !== field && performance.now() - opened < AFTER_TAP) event.preventDefault();
    },
    { capture: true, once: true, signal: context.closed },
  );
  context.root.append(field);
  field.focus({ preventScroll: true });
  field.select();
}

/** A name or a cost can be typed before its node or link is drawn. By then the next field may have the focus. */
function focusWhenDrawn({ session, root, scene, focusOn }: StageContext, target: Selection): void {
  const give = (): void => {
    if (!(target.kind === 'node' ? scene().node(target.id) : scene().link(target.id))) return;
    stop();
    if (document.activeElement?.contains(root)) focusOn(target);
  };
  const stop = session.player.onFrame(give);
  give();
}

function writtenAt({ scene, appearance }: StageContext, { kind, id }: Selection): FieldTarget | null {
  const there = Promise.resolve();
  const node = kind === 'node' ? scene().node(id) : undefined;
  if (node) return { at: node.box, value: node.spec.label, there };
  const link = kind === 'link' ? scene().link(id) : undefined;
  const cost = appearance.linkAt(id)?.state.directions[0].cost;
  return link && cost !== undefined ? { at: pointAt(link.curve, 0.5), value: String(cost), there } : null;
}

/** Validates the input: any name is accepted, and a cost must be a number. */
function isWritten({ kind }: Selection, typed: string): boolean {
  return typed !== '' && (kind === 'node' || costIn(typed) !== null);
}

function costIn(typed: string): number | null {
  const cost = Number(typed.replace(',', '.'));
  return Number.isFinite(cost) && cost >= 0 ? cost : null;
}

function write({ session, act }: StageContext, { kind, id }: Selection, typed: string): void {
  const cost = costIn(typed);
  if (kind === 'link' && cost !== null) act({ kind: 'set-link', link: id, set: { cost } });
  const edit = kind === 'node' ? renaming(session.store.getState(), id, typed) : null;
  if (edit) void session.edit(edit);
}
