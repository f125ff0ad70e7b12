import { useEffect, useRef, type ReactNode } from 'react';

/** The caption's text. Text that overflows can be scrolled, and only then is a tab stop. */
export function CaptionText({ children }: { readonly children: ReactNode }): ReactNode {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = box.current;
    if (!element) return;
    if (element.scrollHeight > element.clientHeight + 1) element.tabIndex = 0;
    else if (element !== document.activeElement) element.removeAttribute('tabindex');
  });
  return (
    <div ref={box} className="say">
      {children}
    </div>
  );
}
