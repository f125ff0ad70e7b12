/** Remembers which source code the user has written or has agreed to run, as SHA-256 hashes in `localStorage`. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { tryStorage } from '../../base/util/storage.ts';

const STORAGE_KEY = 'netsplit.agreed';
/**
 * The maximum number of remembered hashes; each saved draft adds one. Once a hash is evicted, the user is asked again.
 */
const REMEMBERED_MAX = 5_000;

/**
 * The hashes of the code that the user has agreed to run since this page was loaded; the fallback if the browser
 * refuses `localStorage`.
 */
const agreedOnPage = new Set<string>();

const digestOf = (code: string): string => bytesToHex(sha256(utf8ToBytes(code)));

function stored(): readonly string[] {
  return tryStorage(() => localStorage.getItem(STORAGE_KEY))?.split(' ') ?? [];
}

export function agreeTo(code: string): void {
  const digest = digestOf(code);
  agreedOnPage.add(digest);
  const digests = [...stored().filter((other) => other !== digest), digest].slice(-REMEMBERED_MAX);
  // If the browser refuses storage, autosave warns the user of that.
  tryStorage(() => localStorage.setItem(STORAGE_KEY, digests.join(' ')));
}

export function isAgreedTo(code: string): boolean {
  const digest = digestOf(code);
  if (!agreedOnPage.has(digest) && stored().includes(digest)) agreeTo(code);
  return agreedOnPage.has(digest);
}
