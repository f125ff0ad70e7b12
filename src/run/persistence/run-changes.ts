/** What follows when a run is stored. The first picture only reads runs, so it does without this. */
const changes = new EventTarget();

/** Tells the gallery that runs were added, renamed or deleted. */
export function announceRuns(): void {
  changes.dispatchEvent(new Event('change'));
}

/** @returns a function that unsubscribes */
export function onRunsChanged(listener: () => void): () => void {
  changes.addEventListener('change', listener);
  return () => changes.removeEventListener('change', listener);
}

let hasAsked = false;

/**
 * Asks the browser not to clear the storage when the disk runs low. Firefox prompts the user, so this is called only
 * once there is work to lose.
 */
export function askForPersistence(): void {
  // `navigator.storage` is undefined on a page that is served over plain HTTP.
  if (!hasAsked) navigator.storage?.persist?.().catch(() => {});
  hasAsked = true;
}
