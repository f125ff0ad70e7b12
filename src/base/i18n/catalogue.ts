/**
 * All texts of the page: those of the general controls beside this file, and those that each feature, protocol and file
 * format keeps beside its own code (`text.en.ts`, `text.zh.ts`; every record that they export is taken).
 */
import { importWithRetry } from '../util/lazy-import.ts';
import { merged, type TextModule, type Texts } from './merged.ts';

const englishModules = import.meta.glob<TextModule>(['./en.ts', '/src/{app/shell,stage}/text.en.ts'], { eager: true });
/** What an algorithm says comes with the first scenario that runs it. */
const englishProtocols = import.meta.glob<TextModule>('/workers/protocols/**/text.en.ts');

type Loaders = { readonly [path: string]: () => Promise<TextModule> };

async function loaded(modules: Loaders): Promise<Texts> {
  return merged(await Promise.all(Object.values(modules).map(importWithRetry)));
}

/** What the first picture needs. */
export const english: Texts = merged(Object.values(englishModules));

/** What is said around it. */
export async function importDeferredUiTexts(): Promise<Texts> {
  return (await importWithRetry(() => import('./deferred-ui-texts.ts'))).deferredUiTexts;
}

/** All that the page says besides, in one piece. */
export async function importRemainingTexts(): Promise<Texts> {
  return (await importWithRetry(() => import('./remaining-texts.ts'))).remainingTexts;
}

/** The folder of a module: `/workers/protocols/routing/` of what stands in it. */
function folderOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/') + 1);
}

/** The texts of these protocols, and of the families that they belong to. */
export function importProtocolTexts(protocols: readonly string[]): Promise<Texts> {
  const paths = Object.keys(englishProtocols);
  const own = paths.filter((path) => protocols.includes(path.split('/').at(-2) ?? ''));
  const wanted = paths.filter((path) => own.some((other) => other.startsWith(folderOf(path))));
  return loaded(Object.fromEntries(wanted.map((path) => [path, englishProtocols[path]!])));
}

/** Loaded only when somebody reads Chinese, in one piece: the first screen stays small. */
export async function loadChinese(): Promise<Texts> {
  return (await importWithRetry(() => import('./chinese.ts'))).chinese;
}
