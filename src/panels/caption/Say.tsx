import { useEffect, useRef, type ReactNode } from 'react';

/**
 * The words of the caption. Where they are too many for their room they scroll, and only then the keyboard stops at
 * them.
 */
export function Say({ children }: { readonly children: ReactNode }): ReactNode {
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
