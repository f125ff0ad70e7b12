/** Drafts as the page kept them before they were part of a run's record: code by the device, YAML by the tab. */

/** Gives the draft at an address, once. */
export function takeReleasedDraft(hash: string, isCode: boolean): string | null {
  const key = `netsplit.draft${hash}`;
  try {
    const storage = isCode ? localStorage : sessionStorage;
    const text = storage.getItem(key);
    storage.removeItem(key);
    return text;
  } catch {
    // Storage is refused.
    return null;
  }
}
