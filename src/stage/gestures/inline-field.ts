import type { Point } from '../layout/geometry.ts';
import './inline-field.css';

/** A longer name would not fit anywhere. */
const LENGTH_MAX = 60;

/** The longest delay of the mouse events that browsers emulate after a tap (ms). */
const AFTER_TAP = 400;

type Options = {
  readonly at: Point;
  readonly label: string;
  readonly value: string;
  /** @returns why the text is refused, if it is */
  readonly commit: (typed: string) => string | undefined;
  readonly returnFocus: () => void;
};

/** Opens a field over an item. Enter or a click elsewhere commits the text, and Esc cancels. */
export function openInlineField(root: HTMLElement, { at, label, value, commit, returnFocus }: Options): HTMLElement {
  const field = document.createElement('input');
  Object.assign(field, {
    className: 'sheetfield',
    value,
    maxLength: LENGTH_MAX,
    autocomplete: 'off',
    ariaLabel: label,
  });
  field.style.transform = `translate(${at.x.toFixed(1)}px, ${at.y.toFixed(1)}px) translate(-50%, -50%)`;
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  const close = (): void => {
    listening.abort();
    const focused = document.activeElement === field;
    field.remove();
    if (focused) returnFocus();
  };
  const showProblem = (problem = ''): void => {
    field.ariaInvalid = problem ? 'true' : null;
    field.setCustomValidity(problem);
    field.reportValidity();
  };
  const take = (refused: (problem: string) => void): void => {
    const problem = field.value.trim() === value ? undefined : commit(field.value.trim());
    if (problem) refused(problem);
    else close();
  };
  field.addEventListener('keydown', (event) => {
    event.stopPropagation();
    if (event.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return;
    event.preventDefault();
    if (event.key === 'Enter') take(showProblem);
    else close();
  });
  field.addEventListener('input', () => showProblem());
  field.addEventListener('blur', () => take(close), options);
  root.addEventListener('pointerdown', ({ target }) => target === field || field.blur(), options);
  // Browsers emulate a mouse press after a tap, which would take the focus from the field.
  const opened = performance.now();
  root.addEventListener(
    'mousedown',
    (event) => performance.now() - opened < AFTER_TAP && event.preventDefault(),
    options,
  );
  root.append(field);
  field.focus({ preventScroll: true });
  field.select();
  return field;
}
