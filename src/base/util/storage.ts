/**
 * Reads or writes `localStorage` or `sessionStorage`.
 * @returns null if the browser refuses storage, storage is full, or an entry cannot be parsed
 */
export function tryStorage<Value>(use: () => Value): Value | null {
  try {
    return use();
  } catch {
    return null;
  }
}
