import {
  useEffect,
  useEffectEvent,
  useRef,
  useState,
  type ComponentProps,
  type ReactNode,
  type RefObject,
} from 'react';

type ButtonProps = ComponentProps<'button'> & {
  /** The popover's accessible name. */
  readonly name: string;
  readonly renderPopover: (close: () => void) => ReactNode;
};

export function PopoverButton({ name, renderPopover, ...attributes }: ButtonProps): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = (): void => setOpen(false);
  return (
    <>
      <button
        ref={button}
        type="button"
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
        {...attributes}
      />
      {isOpen ? (
        <Popover name={name} anchor={button} close={close}>
          {renderPopover(close)}
        </Popover>
      ) : null}
    </>
  );
}

type Props = {
  readonly name: string;
  /** The popover opens below this element, if there is room. */
  readonly anchor: RefObject<HTMLElement | null>;
  readonly close: () => void;
  readonly children: ReactNode;
};

/** A popover above the sheet, or at the bottom of a phone. Esc or a press outside closes it. */
function Popover({ name, anchor, close, children }: Props): ReactNode {
  const panel = useRef<HTMLDialogElement>(null);
  const leave = useEffectEvent(() => {
    // A field commits its value on blur, but not on unmount.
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
    const chosen = element.querySelector<HTMLElement>('[aria-pressed=true]');
    (chosen ?? element.querySelector<HTMLElement>('button, select, input'))?.focus();
    const leaveOnPress = ({ target }: PointerEvent): void => {
      if (target instanceof Node && !element.contains(target) && !opener.contains(target)) leave();
    };
    const leaveOnEscape = (event: KeyboardEvent): void => {
      event.stopPropagation();
      if (event.key === 'Escape') leave();
    };
    const listening = new AbortController();
    document.addEventListener('pointerdown', leaveOnPress, { signal: listening.signal, capture: true });
    element.addEventListener('keydown', leaveOnEscape, { signal: listening.signal });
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
