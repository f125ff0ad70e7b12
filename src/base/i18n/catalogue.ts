/**
 * Finds the texts. Each folder keeps its own beside its code, and exports them as `texts`. The name and the place of a
 * file decide when the file is loaded:
 *
 * - `eager-text.en.ts`: with the first script, for the first picture;
 * - `text.en.ts` under `workers/protocols/`: with the first scenario that runs the protocol;
 * - any other `text.en.ts`: with the deferred UI;
 * - a Chinese file: with its English one, where Chinese is chosen.
 */
import type { Language } from '../preferences/preferences.ts';
import { importWithRetry } from '../util/lazy-import.ts';
import { merged, type Texts } from './merged.ts';

const eagerFiles = import.meta.glob<Texts>('/src/**/eager-text.en.ts', { eager: true, import: 'texts' });
// Whole modules: `importWithRetry` returns a module at its second try.
const protocolFiles = import.meta.glob<{ readonly texts: Texts }>('/workers/protocols/**/text.en.ts');

const importChinese = () => importWithRetry(() => import('./eager-chinese.ts'));

export const eagerTexts: Texts = merged(Object.values(eagerFiles));

export async function importEagerTexts(language: Language): Promise<Texts> {
  return language === 'en' ? eagerTexts : (await importChinese()).eagerTexts;
}

export async function importNodeNames(language: Language): Promise<Texts> {
  return language === 'en' ? {} : (await importChinese()).nodeNames;
}

export async function importDeferredTexts(language: Language): Promise<Texts> {
  const load = language === 'en' ? () => import('./deferred-texts.ts') : () => import('./deferred-chinese.ts');
  return (await importWithRetry(load)).deferredTexts;
}

/** The folder of a file, with its final slash. */
function folderOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/') + 1);
}

/** The texts of these protocols and of their families; without a list, those of all protocols. */
export async function importProtocolTexts(language: Language, protocols?: readonly string[]): Promise<Texts> {
  const files = language === 'en' ? protocolFiles : (await importChinese()).protocolFiles;
  const own = Object.keys(files).filter((path) => protocols?.includes(path.split('/').at(-2) ?? '') ?? true);
  const wanted = Object.entries(files).filter(([path]) => own.some((file) => file.startsWith(folderOf(path))));
  const modules = await Promise.all(wanted.map(([, load]) => importWithRetry(load)));
  return merged(modules.map(({ texts }) => texts));
}
