/** The code that the user has written or has agreed to run. The device remembers each source by its SHA-256. */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

const STORAGE_KEY = 'netsplit.agreed';
/** The most sources that are remembered; every saved draft counts. For a forgotten source, the user is asked again. */
const REMEMBERED_MAX = 5_000;

/** A fallback in memory, for a browser that refuses storage. */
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
    // Refused storage is reported when the run is autosaved.
  }
}

export function isAgreedTo(code: string): boolean {
  const digest = digestOf(code);
  if (!agreedOnPage.has(digest) && stored().includes(digest)) agreeTo(code);
  return agreedOnPage.has(digest);
}
