/**
 * Keeps the keyboard focus from falling to the body. When the focused element is removed (a deleted node, a closed
 * inspector), the focus goes to the nearest focusable panel around that element, or else to the network.
 * @param hadFocus whether anything had the focus before: a page that has just been loaded is read from its top
 * @returns a function that stops watching
 */
export function keepFocus(main: HTMLElement, hadFocus: boolean): () => void {
  let ancestors: readonly Element[] = [];
  const observer = new MutationObserver(() => {
    if (document.activeElement !== document.body || ancestors[0]?.isConnected) return;
    const panel = ancestors.find((element) => element.isConnected && element.hasAttribute('tabindex'));
    if (panel instanceof HTMLElement) panel.focus({ preventScroll: true });
    else focusNetwork(main);
  });
  const watch = (event: FocusEvent): void => {
    ancestors = event.composedPath().filter((target) => target instanceof Element);
    observer.disconnect();
    // Observe only the ancestors, not the subtree: the stage changes in every frame.
    for (const ancestor of ancestors.slice(1)) observer.observe(ancestor, { childList: true });
  };
  document.addEventListener('focusin', watch);
  // The link or button that opened the scenario is gone.
  if (hadFocus && document.activeElement === document.body) focusNetwork(main);
  return () => {
    document.removeEventListener('focusin', watch);
    observer.disconnect();
  };
}

/** Focuses the whole network, not a node: a second Delete must not remove a node that nobody has chosen. */
function focusNetwork(main: HTMLElement): void {
  const network = main.querySelector<HTMLElement>(':is(.stage:not(.two) > *, [data-focused="true"]) > .sheetview');
  if (!network) return;
  network.tabIndex = -1;
  network.focus({ preventScroll: true });
  network.addEventListener('blur', () => network.removeAttribute('tabindex'), { once: true });
}
