/**
 * Keeps a file in IndexedDB from the click on "Open" until its run is saved. That takes seconds for a large file, and a
 * reload during that time opens the file again.
 */
import { del, get, set } from 'idb-keyval';
import type { OpenFileRequest } from '../../../workers/service/contract.ts';
import { storeIn } from './database.ts';
import { restoreFile, storeFile } from './stored-file.ts';

/** An opened file, and the URL hash under which its run is shown. */
export type OpenedFile = { readonly hash: string; readonly request: OpenFileRequest };

const store = storeIn('netsplit-pending', 'files');

/** All files share one key, so that files whose opening was abandoned do not pile up. */
const KEY = 'file';

function withBytes({ hash, request }: OpenedFile, bytes: OpenFileRequest['bytes']): OpenedFile {
  return { hash, request: { ...request, bytes } };
}

export async function storePendingFile(file: OpenedFile): Promise<void> {
  const { bytes } = file.request;
  if ('blob' in bytes) await storeFile(bytes, (stored) => set(KEY, withBytes(file, stored), store));
  else await set(KEY, file, store);
}

export async function pendingFileAt(hash: string): Promise<OpenedFile | null> {
  const file = await get<OpenedFile>(KEY, store);
  if (file?.hash !== hash) return null;
  const { bytes } = file.request;
  return 'blob' in bytes ? withBytes(file, restoreFile(bytes)) : file;
}

export async function deletePendingFile(hash: string): Promise<void> {
  if (await pendingFileAt(hash)) await del(KEY, store);
}
