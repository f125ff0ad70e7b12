import { useSyncExternalStore } from 'react';
import type { CourseLesson } from '../../../workers/core/model/presentation/lesson.ts';

/** What the URL hash refers to: the gallery, a built-in scenario, a share link, or a file opened in this browser. */
export type Route =
  | { readonly kind: 'gallery' }
  | { readonly kind: 'scenario'; readonly id: string; /** A lesson of the course. */ readonly lesson?: string }
  /** A share link. Older links to a side-by-side comparison also contain a link to the second run (`beside`). */
  | { readonly kind: 'link'; readonly id: string; readonly link: string; readonly beside?: string }
  | { readonly kind: 'file' };

/** The scenario that opens when the URL names none: routing on a real network, Abilene. */
export const FIRST_SCENARIO = 'routing-abilene';

/**
 * The URL hash that earlier releases used for every opened file. It opens the newest stored file, or else the gallery.
 */
export const FILE_HASH = '#/file';

/** The URL hash of an opened file. The hash does not contain the file, but names a record in this browser's storage. */
export function fileHash(id: string): string {
  return `${FILE_HASH}/${encodeURIComponent(id)}`;
}

/** The URL hash of the gallery, scrolled to the course. */
export const COURSE_HASH = '#/course';

/** The URL hash of a lesson: `#/SCENARIO?lesson=ID`. */
export function lessonHash({ id, scenario }: Pick<CourseLesson, 'id' | 'scenario'>): string {
  return `${scenarioHash(scenario)}?lesson=${encodeURIComponent(id)}`;
}

export function scenarioHash(id: string): string {
  return `#/${encodeURIComponent(id)}`;
}

/** Puts the default scenario into an empty URL, so that the URL can be bookmarked and shared. */
export function nameFirstRoute(): void {
  if (location.hash === '' || location.hash === '#') history.replaceState('first', '', scenarioHash(FIRST_SCENARIO));
}

/** Whether the page was opened without a URL hash. This is stored in `history.state`, so it survives a reload. */
export function isFirstRoute(): boolean {
  return history.state === 'first';
}

export function forgetFirstRoute(): void {
  if (isFirstRoute()) history.replaceState(null, '');
}

/** @param hash the URL from `#` on, still percent-encoded, like `location.hash` */
export function parseRoute(hash: string): Route {
  if (hash === '' || hash === '#') return { kind: 'scenario', id: FIRST_SCENARIO };
  if (hash === FILE_HASH || hash.startsWith(`${FILE_HASH}/`)) return { kind: 'file' };
  const [written = '', query] = normalizeHash(hash).replace(/^#\/?/, '').split('?', 2);
  if ((written === '' || hash === COURSE_HASH) && query === undefined) return { kind: 'gallery' };
  const id = decoded(written);
  if (query === undefined) return { kind: 'scenario', id };
  const asked = new URLSearchParams(query);
  const lesson = asked.get('lesson');
  if (lesson !== null) return { kind: 'scenario', id, lesson };
  const second = asked.get('b');
  return { kind: 'link', id, link: hash, ...(second !== null && { beside: `${scenarioHash(id)}?r=${second}` }) };
}

function decoded(written: string): string {
  try {
    return decodeURIComponent(written);
  } catch {
    // Malformed percent-encoding: keep the text as it is. It will match no scenario.
    return written;
  }
}

/** Rewrites the old URL parameter `story=` to `lesson=`, so that a lesson's progress is stored under one URL only. */
export function normalizeHash(hash: string): string {
  return hash.replace(/([?&])story=/, '$1lesson=');
}

function subscribe(changed: () => void): () => void {
  window.addEventListener('hashchange', changed);
  return () => window.removeEventListener('hashchange', changed);
}

/** A URL hash without the options `paused` and `at`, which affect how a run opens but do not identify the run. */
export function withoutStartOptions(hash: string): string {
  return hash.replace(/\?(.*)/, (_, query: string) => {
    const others = query.split('&').filter((option) => !/^(paused|at)(=|$)/.test(option));
    return others.length === 0 ? '' : `?${others.join('&')}`;
  });
}

/** The normalised URL hash of the page. It is the key under which runs and drafts are stored. */
export function currentHash(): string {
  return normalizeHash(withoutStartOptions(location.hash));
}

/** A hook that returns `currentHash()`, and re-renders the component when the hash changes. */
export function useHash(): string {
  return useSyncExternalStore(subscribe, currentHash);
}
