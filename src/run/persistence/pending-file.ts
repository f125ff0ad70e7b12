/**
 * The file that is being opened, from the click on Open until its run is stored. That takes seconds for a large file,
 * and a reload meanwhile opens the file again.
 */
import { del, get, set } from 'idb-keyval';
import type { OpenFileRequest } from '../../../workers/service/contract.ts';
import { storeIn } from './database.ts';

/** A file at its address. */
export type OpenedFile = { readonly hash: string; readonly request: OpenFileRequest };

const store = storeIn('netsplit-pending', 'files');

/** One key for all files, so that openings that were given up do not pile up. */
const KEY = 'file';

export async function storePendingFile(file: OpenedFile): Promise<void> {
  await set(KEY, file, store);
}

export async function pendingFileAt(hash: string): Promise<OpenedFile | null> {
  const file = await get<OpenedFile>(KEY, store);
  return file?.hash === hash ? file : null;
}

export async function deletePendingFile(hash: string): Promise<void> {
  if (await pendingFileAt(hash)) await del(KEY, store);
}
