/** Hooks into the phases of the first page load. */

function whenThere(root: HTMLElement, selector: string): Promise<void> {
  return new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (!root.querySelector(selector)) return;
      observer.disconnect();
      resolve();
    });
    observer.observe(root, { childList: true, subtree: true, attributeFilter: ['data-idle'] });
  });
}

/** The splash text of `index.html` stays until the app has rendered its own content. */
export async function removeSplash(root: HTMLElement): Promise<void> {
  await whenThere(root, ':scope > * > *');
  document.getElementById('splash')?.remove();
}

/** Resolves when the first screen has loaded, so that other downloads do not compete with it for bandwidth. */
export async function whenLoaded(root: HTMLElement): Promise<void> {
  await whenThere(root, "main[data-idle='true']");
  await new Promise((resolve) => (globalThis.requestIdleCallback ?? setTimeout)(resolve));
}
