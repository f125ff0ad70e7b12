import { useEffect, useEffectEvent, useRef, type ReactNode, type RefObject } from 'react';

type Props = {
  readonly name: string;
  /** It hangs below this, as far as there is room. */
  readonly anchor: RefObject<HTMLElement | null>;
  readonly close: () => void;
  readonly children: ReactNode;
};

/** Something to choose from, over the sheet; on a phone it comes from below. Esc and a press elsewhere close it. */
export function Popover({ name, anchor, close, children }: Props): ReactNode {
  const panel = useRef<HTMLDialogElement>(null);
  const leave = useEffectEvent(() => {
    // A field hands over what was typed when it loses the focus, but not when it is removed.
    anchor.current?.focus();
    close();
  });
  useEffect(() => {
    const [element, opener] = [panel.current, anchor.current];
    if (!element || !opener) return;
    element.showPopover();
    const from = opener.getBoundingClientRect();
    const { width, height } = element.getBoundingClientRect();
    element.style.left = `${Math.max(8, Math.min(from.left, innerWidth - width - 8))}px`;
    element.style.top = `${Math.max(8, Math.min(from.bottom + 6, innerHeight - height - 8))}px`;
    (
      element.querySelector<HTMLElement>('[aria-pressed=true]') ??
      element.querySelector<HTMLElement>('button, select, input')
    )?.focus();
    const listening = new AbortController();
    document.addEventListener(
      'pointerdown',
      ({ target }) => {
        if (target instanceof Node && !element.contains(target) && !opener.contains(target)) leave();
      },
      { signal: listening.signal, capture: true },
    );
    element.addEventListener(
      'keydown',
      (event) => {
        event.stopPropagation();
        if (event.key === 'Escape') leave();
      },
      { signal: listening.signal },
    );
    return () => {
      listening.abort();
      const inside = element.contains(document.activeElement);
      element.hidePopover();
      if (inside) opener.focus();
    };
  }, [anchor]);
  return (
    <dialog ref={panel} popover="manual" aria-label={name} className="drawpopover">
      {children}
    </dialog>
  );
}
