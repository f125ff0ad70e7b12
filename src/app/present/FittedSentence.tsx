import { useEffect, useRef, type ReactNode } from 'react';

/** The letters of a long sentence shrink through these shares of their size, so that the picture keeps its own. */
const SHARES = [1, 0.86, 0.72];

/** What still overflows can be scrolled, and only then is a tab stop. */
function fit(box: HTMLElement): void {
  const fits = SHARES.some((share) => {
    box.style.setProperty('--share', String(share));
    return box.scrollHeight <= box.clientHeight + 1;
  });
  if (!fits) box.tabIndex = 0;
  else if (box !== document.activeElement) box.removeAttribute('tabindex');
}

export function FittedSentence({ children }: { readonly children: ReactNode }): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const box = element.current!;
    const words = new MutationObserver(() => fit(box));
    const room = new ResizeObserver(() => fit(box));
    words.observe(box, { childList: true, characterData: true, subtree: true });
    room.observe(box.parentElement!);
    return () => [words, room].forEach((observer) => observer.disconnect());
  }, []);
  return (
    <div ref={element} className="sentence" aria-live="polite">
      <p>{children}</p>
    </div>
  );
}
