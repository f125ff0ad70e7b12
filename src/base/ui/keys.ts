/** The display of shortcuts, and which keys a focused control handles itself. */

const apple = /Mac|iPhone|iPad/.test(globalThis.navigator?.platform ?? '');

const appleSigns = { command: '⌘', shift: '⇧' } as const;
const otherSigns = { command: 'Ctrl+', shift: 'Shift+' } as const;

/** A key as it is printed on the keyboard in use: `⇧⌘Z`, or `Ctrl+Shift+Z`. */
export function keyName(key: string, ...modifiers: readonly ('command' | 'shift')[]): string {
  const signs = apple ? appleSigns : otherSigns;
  const order = apple ? (['shift', 'command'] as const) : (['command', 'shift'] as const);
  return (
    order
      .filter((modifier) => modifiers.includes(modifier))
      .map((modifier) => signs[modifier])
      .join('') + key
  );
}

/** `keyName` for a shortcut in Mac notation, such as `⇧⌘Z`. */
export function printed(keys: string): string {
  const modifiers = [
    keys.includes('⌘') ? ['command' as const] : [],
    keys.includes('⇧') ? ['shift' as const] : [],
  ].flat();
  return keyName(keys.replaceAll(/[⌘⇧]/g, ''), ...modifiers);
}

const written: { readonly [key: string]: string } = {
  ' ': 'Space',
  ArrowRight: '→',
  ArrowLeft: '←',
  Delete: '⌫',
  Backspace: '⌫',
};

/** A key press in the notation of the command list. Symbols already include their Shift. */
export function writtenAs({
  key,
  shiftKey,
  metaKey,
  ctrlKey,
}: Pick<KeyboardEvent, 'key' | 'shiftKey' | 'metaKey' | 'ctrlKey'>): string {
  const shift = shiftKey && (key.startsWith('Arrow') || /^\p{L}$/u.test(key)) ? '⇧' : '';
  return `${shift}${metaKey || ctrlKey ? '⌘' : ''}${written[key] ?? (key.length === 1 ? key.toUpperCase() : key)}`;
}

/** Text inputs, which handle keys and undo themselves. */
const TEXT = 'input:not([type=range], [type=checkbox]), textarea, [contenteditable], .codeeditor';

/** Menus, dialogs and popovers. */
const OPENED = '[role=menu], dialog, [popover]';

/**
 * Controls that handle arrows, Home, End and letters themselves. The rail intercepts its own keys, and a switch needs
 * only Space.
 */
const OWN_KEYS = `${TEXT}, ${OPENED}, select, [role=tablist], [role=listbox]`;

/** Whether an event's target is inside an element that matches the selector. */
export function isWithin(target: EventTarget | null, selector: string): boolean {
  return (
    target !== null && 'closest' in target && typeof target.closest === 'function' && target.closest(selector) !== null
  );
}

/** Whether the focused element handles keys itself, so that the page's shortcuts are off. */
export function keepsKeys(target: EventTarget | null): boolean {
  return isWithin(target, OWN_KEYS);
}

/**
 * Whether Space starts playback at this focus. Text fields and popups always keep Space. A control focused by keyboard
 * keeps it too; a clicked control does not.
 */
export function leavesSpace(target: EventTarget | null, clicked: boolean): boolean {
  if (isWithin(target, `${TEXT}, ${OPENED}`)) return false;
  return clicked || !isWithin(target, `${OWN_KEYS}, button, summary, [type=checkbox]`);
}

/** Whether the focus is in a text input, which has its own undo. */
export function isText(target: EventTarget | null): boolean {
  return isWithin(target, TEXT);
}
