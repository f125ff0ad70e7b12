/**
 * Stores files that the user has picked in IndexedDB. In a private window WebKit refuses every `Blob`, even of one
 * byte, but accepts the same bytes as an `ArrayBuffer`.
 */
import type { PickedFile } from '../../../workers/core/model/attachment.ts';

/** A file in IndexedDB. If the browser refused its `Blob`, `buffer` holds the bytes instead. */
type StoredFile = PickedFile & { readonly buffer?: ArrayBuffer };

/** Stores a file as a `Blob`. If the browser refuses that, reads the file into memory and stores an `ArrayBuffer`. */
export async function storeFile(file: PickedFile, store: (file: StoredFile) => Promise<void>): Promise<void> {
  try {
    await store(file);
  } catch (error) {
    const isFull = error instanceof DOMException && error.name === 'QuotaExceededError';
    if (isFull || !(file.blob instanceof Blob)) throw error;
    await store({ id: file.id, blob: { size: file.blob.size }, buffer: await file.blob.arrayBuffer() });
  }
}

export function restoreFile({ id, blob, buffer }: StoredFile): PickedFile {
  return { id, blob: buffer ? new Blob([buffer]) : blob };
}
