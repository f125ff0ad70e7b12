import { useEffect, useRef, useState, type KeyboardEvent, type ReactNode, type RefObject } from 'react';
import { Icon, type IconName } from './icons.tsx';
import { followTyping, type TypeaheadState } from './typeahead.ts';

export type MenuItem = {
  readonly id: string;
  readonly name: string;
  /** A description, shown below the item's name. */
  readonly about?: string;
  readonly icon?: IconName;
  readonly shortcut?: string;
  /** Whether the item changes the run, and so has the colour of interventions. */
  readonly isIntervention?: boolean;
  readonly disabled?: boolean;
  /** Whether a separator is drawn above the item. */
  readonly separated?: boolean;
  /** The heading of the group that begins with this item. */
  readonly heading?: string;
  /** Whether the item is the current one of several choices. */
  readonly checked?: boolean;
  /** Several items can be checked at once. */
  readonly isCheckbox?: boolean;
  /** A submenu, which takes the menu's place. */
  readonly items?: readonly MenuItem[];
  readonly onSelect?: () => void;
};

export type MenuProps = {
  /** The menu's accessible name and first line. */
  readonly title: string;
  readonly items: readonly MenuItem[];
  /** The position of the menu's corner in the window (px). The menu is shifted to stay fully visible. */
  readonly at: { readonly x: number; readonly y: number };
  readonly close: () => void;
  /** An item's effect can be previewed while it is pointed at or focused. */
  readonly preview?: (item: MenuItem | null) => void;
};

/** A menu at a place, open as long as it is mounted. */
export function MenuList(props: MenuProps): ReactNode {
  const [opened, open] = useState<string | null>(null);
  const parent = props.items.find(({ id }) => id === opened);
  const submenu = parent?.items && { title: parent.name, items: parent.items };
  return <Level key={opened} {...props} {...submenu} open={open} />;
}

type LevelProps = MenuProps & { readonly open: (submenu: string | null) => void };

/** A menu or one of its submenus. Arrows, Home, End and typing move; Esc and a click outside close. */
function Level({ title, items, at, close, preview, open }: LevelProps): ReactNode {
  const list = usePopover(at, close);
  const typed = useRef<TypeaheadState>({ text: '', time: 0 });

  const onKeyDown = (event: KeyboardEvent): void => {
    const element = list.current;
    if (!element) return;
    event.stopPropagation();
    const buttons = buttonsOf(element);
    const now = buttons.findIndex((button) => button === document.activeElement);
    const focus = (index: number): void => {
      event.preventDefault();
      buttons.at(index % buttons.length)?.focus();
    };
    if (event.key === 'ArrowDown') focus(now + 1);
    else if (event.key === 'ArrowUp') focus(now - 1);
    else if (event.key === 'ArrowRight' && buttons[now]?.ariaHasPopup) buttons[now].click();
    else if (event.key === 'ArrowLeft') open(null);
    else if (event.key === 'Home') focus(0);
    else if (event.key === 'End') focus(-1);
    else if (event.key === 'Escape' || event.key === 'Tab') {
      event.preventDefault();
      close();
    } else if (event.key.length === 1 && event.key !== ' ') {
      const names = buttons.map((button) => button.dataset['name'] ?? '');
      const { next, found } = followTyping(typed.current, event.key, event.timeStamp, names, now);
      typed.current = next;
      if (found !== null) focus(found);
    }
  };

  return (
    <div
      ref={list}
      popover="manual"
      className={items.some(({ about }) => about !== undefined) ? 'menu wide' : 'menu'}
      role="menu"
      tabIndex={0}
      aria-label={title}
      onKeyDown={onKeyDown}
      onPointerLeave={() => preview?.(null)}
    >
      <div className="mt" role="presentation">
        {title}
      </div>
      {items.map((item) => (
        <Row key={item.id} item={item} close={close} preview={preview} open={open} />
      ))}
    </div>
  );
}

/** Shows the menu at its place and gives it the focus; a press outside closes it. */
function usePopover({ x, y }: MenuProps['at'], close: () => void): RefObject<HTMLDivElement | null> {
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = list.current;
    if (!element) return;
    const opener = document.activeElement;
    element.showPopover();
    place(element, x, y);
    firstOf(element)?.focus();
    return () => {
      element.hidePopover();
      // Focus returns to the menu's opener, unless the chosen item has already moved it elsewhere.
      const lost = document.activeElement === document.body;
      if (lost && (opener instanceof HTMLElement || opener instanceof SVGElement)) opener.focus();
    };
  }, [x, y]);

  // Close manually: an automatic popover that opens during a press closes again on release.
  useEffect(() => {
    const closeOutside = (event: PointerEvent): void => {
      if (event.target instanceof Node && !list.current?.contains(event.target)) close();
    };
    document.addEventListener('pointerdown', closeOutside, true);
    return () => document.removeEventListener('pointerdown', closeOutside, true);
  }, [close]);
  return list;
}

type RowProps = Pick<LevelProps, 'close' | 'open'> & {
  readonly item: MenuItem;
  readonly preview: MenuProps['preview'];
};

function Row({ item, close, preview, open }: RowProps): ReactNode {
  return (
    <>
      {item.separated ? <hr /> : null}
      {item.heading === undefined ? null : (
        <div className="mt" role="presentation">
          {item.heading}
        </div>
      )}
      <button
        type="button"
        role={item.checked === undefined ? 'menuitem' : item.isCheckbox ? 'menuitemcheckbox' : 'menuitemradio'}
        aria-checked={item.checked}
        aria-haspopup={item.items && 'menu'}
        tabIndex={-1}
        className={item.isIntervention ? 'hand' : undefined}
        disabled={item.disabled}
        data-name={item.name}
        onPointerEnter={() => preview?.(item)}
        onFocus={() => preview?.(item)}
        onClick={({ detail }) => {
          // Ignore the second click of a double click on the menu's opener.
          if (detail > 1) return;
          if (item.items) open(item.id);
          else close();
          item.onSelect?.();
        }}
      >
        {item.icon ? <Icon name={item.icon} /> : null}
        <span>
          {item.name}
          {item.about === undefined ? null : <small>{item.about}</small>}
        </span>
        {item.checked ? <Icon name="check" size={14} /> : null}
        {item.items ? <Icon name="right" size={14} /> : null}
        {item.shortcut ? <kbd aria-hidden="true">{item.shortcut}</kbd> : null}
      </button>
    </>
  );
}

/** The item to focus first: the checked one if all items are choices, otherwise the first. */
function firstOf(element: HTMLElement): HTMLButtonElement | undefined {
  const buttons = buttonsOf(element);
  const isChoice = buttons.every((button) => button.hasAttribute('aria-checked'));
  return (
    (isChoice ? buttons.find((button) => button.getAttribute('aria-checked') === 'true') : undefined) ?? buttons[0]
  );
}

function buttonsOf(element: HTMLElement): HTMLButtonElement[] {
  return [...element.querySelectorAll<HTMLButtonElement>('button:not([disabled])')];
}

/** Distance kept from the window's edge (px). */
const MARGIN = 8;

function place(element: HTMLElement, x: number, y: number): void {
  const { width, height } = element.getBoundingClientRect();
  element.style.left = `${Math.max(MARGIN, Math.min(x, window.innerWidth - width - MARGIN))}px`;
  element.style.top = `${Math.max(MARGIN, Math.min(y, window.innerHeight - height - MARGIN))}px`;
}
