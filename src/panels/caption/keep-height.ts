/**
 * Notes the caption's height while it shows the opening, which is shown whole: it keeps that height afterwards, or the
 * stage would jump.
 * @returns an end to it
 */
export function keepHeight(caption: HTMLElement | null): (() => void) | undefined {
  if (!caption) return undefined;
  const observer = new ResizeObserver(() => caption.style.setProperty('--opening-h', `${caption.offsetHeight}px`));
  observer.observe(caption);
  return () => observer.disconnect();
}
