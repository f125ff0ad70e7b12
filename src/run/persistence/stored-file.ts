/**
 * Picked files in IndexedDB. In a private window WebKit refuses every `Blob`, even of one byte, but takes the same
 * bytes as an `ArrayBuffer`.
 */
import type { PickedFile } from '../../../workers/core/model/attachment.ts';

/** A file as it is read from storage. */
type StoredFile = PickedFile & { readonly buffer?: ArrayBuffer };

/** Stores a file as it is, or else by its bytes, which have to be read into memory for that. */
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
