import { useEffect, useRef, type ReactNode } from 'react';

type Props = { readonly className: string; readonly submit: () => Promise<void>; readonly children: ReactNode };

/** A form opens far from the button that opens it: it takes the focus, and gives it back when it closes. */
export function PacketForm({ className, submit, children }: Props): ReactNode {
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => {
    const opener = document.activeElement;
    // Focus the form, not its first field: a phone would cover the form with its keyboard.
    form.current?.focus();
    return () => {
      if (opener instanceof HTMLElement && document.activeElement?.contains(opener)) {
        opener.focus({ preventScroll: true });
      }
    };
  }, []);
  return (
    <form
      ref={form}
      tabIndex={-1}
      className={className}
      onSubmit={(event) => {
        event.preventDefault();
        void submit();
      }}
    >
      {children}
    </form>
  );
}
