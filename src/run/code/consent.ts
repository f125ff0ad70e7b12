/** The code that the user has written or has agreed to run. The device remembers each source by its SHA-256. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

const STORAGE_KEY = 'netsplit.agreed';
/** Every saved draft is one. For a source that has been forgotten, the user is asked again. */
const REMEMBERED_MAX = 5_000;

/** For a browser that refuses storage. */
const agreedOnPage = new Set<string>();

const digestOf = (code: string): string => bytesToHex(sha256(utf8ToBytes(code)));

function stored(): readonly string[] {
  try {
    return localStorage.getItem(STORAGE_KEY)?.split(' ') ?? [];
  } catch {
    return [];
  }
}

export function agreeTo(code: string): void {
  const digest = digestOf(code);
  agreedOnPage.add(digest);
  const digests = [...stored().filter((other) => other !== digest), digest].slice(-REMEMBERED_MAX);
  try {
    localStorage.setItem(STORAGE_KEY, digests.join(' '));
  } catch {
    // That storage is refused is told when the run is to be kept.
  }
}

export function isAgreedTo(code: string): boolean {
  const digest = digestOf(code);
  if (!agreedOnPage.has(digest) && stored().includes(digest)) agreeTo(code);
  return agreedOnPage.has(digest);
}
