/**
 * A reader who scrolls past the frame must not zoom the network instead. So wheel and fingers belong to the host page
 * until the frame is clicked or tabbed into, and again when the focus has left it.
 * @returns removes the listeners
 */
export function leaveScrollingToHost(root: HTMLElement): () => void {
  const listening = new AbortController();
  const options = { capture: true, passive: true, signal: listening.signal };
  const setUsed = (isUsed: boolean): void => void root.toggleAttribute('data-used', isUsed);
  const withhold = (event: Event): void => {
    if (!root.hasAttribute('data-used')) event.stopPropagation();
  };
  for (const type of ['wheel', 'touchstart', 'touchmove']) addEventListener(type, withhold, options);
  // A finger that scrolls ends with `pointercancel` instead.
  for (const type of ['pointerup', 'click', 'keyup']) addEventListener(type, () => setUsed(true), options);
  addEventListener('blur', () => setUsed(false), { signal: listening.signal });
  return () => listening.abort();
}
