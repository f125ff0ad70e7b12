import { useMemo, useSyncExternalStore } from 'react';
import { createStore } from 'zustand/vanilla';
import type { NoteArgs } from '../../../workers/core/model/event.ts';
import { preferences, type Language } from '../preferences/preferences.ts';
import type { RunFacts } from '../../../workers/service/contract.ts';
import { adoptAlgorithm, folderOfProtocol, loadAppearances } from '../protocols/appearance.ts';
import {
  eagerTexts,
  importDeferredTexts,
  importEagerTexts,
  importNodeNames,
  importProtocolTexts,
} from './catalogue.ts';
import type { RuntimeKey, TextKey } from './keys.ts';
import {
  listVariants,
  parseTemplate,
  pluralText,
  type TemplatePiece,
} from '../../../workers/core/model/presentation/template.ts';
import { merged, type Texts } from './merged.ts';
import { plainNames, slotText, type DisplayNames } from './names.ts';

/** Returns a key's text with its slots filled and its markup removed. */
export type Translate = (key: TextKey, args?: NoteArgs, names?: DisplayNames) => string;

/**
 * The texts that are loaded, and the current language. English is the fallback for a text that Chinese lacks.
 */
type Catalogue = {
  readonly language: Language;
  readonly en: Texts;
  readonly zh: Texts;
  readonly algorithm: { readonly [language in Language]: Texts };
};

const noTexts: Catalogue['algorithm'] = { en: {}, zh: {} };

/** Created when the module loads, so that code outside React can translate at once. */
const catalogue = createStore<Catalogue>(() => ({ language: 'en', en: eagerTexts, zh: {}, algorithm: noTexts }));

/**
 * Follows the preferred language without a reload, and sets the document's `lang`.
 * @returns a promise that resolves when the first language has loaded
 */
export async function followLanguage(root: Pick<HTMLElement, 'lang'>): Promise<void> {
  // Changing `lang` lays out the whole page again, so do it once, after the texts have loaded.
  onLanguage(() => {
    const tag = currentLanguage() === 'zh' ? 'zh-Hans' : 'en';
    if (root.lang !== tag) root.lang = tag;
  });
  preferences.subscribe(({ language }, before) => {
    // A separate task, since the browser lays out the page in the click's own task.
    if (language !== before.language) setTimeout(() => void setLanguage(language));
  });
  await setLanguage(preferences.getState().language);
}

/** English is bundled with the page, and Chinese loads on demand. */
export async function setLanguage(language: Language): Promise<void> {
  wanted = language;
  const chinese = language === 'zh' ? await Promise.all([...parts.values()].map((load) => load('zh'))) : [];
  // A second choice made while the first was loading wins.
  if (wanted === language) catalogue.setState(({ zh }) => ({ language, zh: merged([zh, ...chinese]) }));
}

let wanted: Language = 'en';

type Part = (language: Language) => Promise<Texts>;

/** The requested parts of the texts, by name, so that another language can load the same parts. */
const parts = new Map<string, Part>([
  ['eager', importEagerTexts],
  ['node names', importNodeNames],
]);

/**
 * For drawings outside React: calls back after each change of language, and when more texts have loaded.
 * @returns a function that unsubscribes
 */
export function onLanguage(changed: () => void): () => void {
  return catalogue.subscribe(changed);
}

/** Loads the texts and the appearance of these protocols, before their runs are shown; without a list, of all. */
export async function loadProtocols(protocols?: readonly string[]): Promise<void> {
  await addTexts(`protocols ${protocols?.join() ?? '*'}`, async (language) => {
    const folders = protocols?.map(folderOfProtocol);
    const [texts] = await Promise.all([importProtocolTexts(language, folders), loadAppearances(protocols)]);
    return texts;
  });
}

/**
 * Loads the texts and appearances of a run's protocols. An algorithm supplies its own texts; those of earlier drafts
 * stay, for undo. They shadow the page's texts with the same keys, so a run without an algorithm removes them.
 */
export async function loadProtocolsOfRun({ scenario, texts, roles }: RunFacts): Promise<void> {
  const { en, zh } = catalogue.getState().algorithm;
  const algorithm = texts ? { en: { ...en, ...texts.en }, zh: { ...zh, ...texts.zh } } : noTexts;
  if (algorithm !== catalogue.getState().algorithm) catalogue.setState({ algorithm });
  await loadProtocols(scenario.processes.map(({ protocol }) => protocol));
  adoptAlgorithm(scenario, roles);
}

let deferredLoad: Promise<void> | null = null;

/**
 * Loads the texts that the first picture does not need. A drawing outside React must await the promise; components
 * render again when the texts have loaded.
 */
export function loadDeferredTexts(): Promise<void> {
  deferredLoad ??= addTexts('deferred', importDeferredTexts);
  return deferredLoad;
}

let loadsUnderWay = 0;

async function addTexts(name: string, load: Part): Promise<void> {
  parts.set(name, load);
  loadsUnderWay += 1;
  const loading = Promise.all([load('en'), wanted === 'zh' ? load('zh') : {}]);
  const [english, chinese] = await loading.finally(() => (loadsUnderWay -= 1));
  catalogue.setState(({ en, zh }) => ({ en: { ...en, ...english }, zh: { ...zh, ...chinese } }));
}

export function currentLanguage(): Language {
  return catalogue.getState().language;
}

/** Whether an optional text of a protocol exists. */
export function hasText(key: string): key is RuntimeKey {
  return written([key]) !== undefined;
}

/** The first of these keys that has a text in the current language, or else in English. */
function written(keys: readonly string[]): string | undefined {
  const { language, en, zh, algorithm } = catalogue.getState();
  for (const texts of language === 'zh' ? [algorithm.zh, zh, en] : [algorithm.en, en]) {
    const key = keys.find((name) => Object.hasOwn(texts, name));
    if (key !== undefined) return texts[key];
  }
  return undefined;
}

/** A cache of parsed templates: one frame builds the names of a thousand nodes from a dozen of them. */
const parsed = new Map<string, readonly TemplatePiece[]>();
onLanguage(() => parsed.clear());

/**
 * The parsed template of a key.
 * @returns no pieces while the text may still be loading
 * @throws in development and in tests, when all texts are loaded and the key has none
 */
export function template(key: TextKey, args: NoteArgs = {}): readonly TemplatePiece[] {
  const names = listVariants(key, args);
  const [first = key] = names;
  const known = parsed.get(first);
  if (known) return known;
  const text = written(names);
  if (text === undefined) {
    void loadDeferredTexts();
    if (import.meta.env.DEV && loadsUnderWay === 0) throw new Error(`There is no text for the key "${key}"`);
    return [];
  }
  const pieces = parseTemplate(text);
  parsed.set(first, pieces);
  return pieces;
}

export const translate: Translate = (key, args = {}, names = plainNames) =>
  plain(template(key, args), args, names, false);

/** A protocol's optional text, or else the fallback. */
export function translateOr(key: string, fallback: string): string {
  return hasText(key) ? translate(key) : fallback;
}

function plain(pieces: readonly TemplatePiece[], args: NoteArgs, names: DisplayNames, insideNode: boolean): string {
  let text = '';
  let isAfterVariable = false;
  for (const piece of pieces) {
    // With markup, the style sheet makes the gap after a variable.
    if (isAfterVariable && (piece.kind !== 'text' || /^[\p{L}\p{N}\p{S}]/u.test(piece.text))) text += ' ';
    if (piece.kind === 'text') text += piece.text;
    else if (piece.kind === 'slot') text += slotText(piece.slot, args, names, insideNode);
    else if (piece.kind === 'plural') text += pluralText(piece, args);
    else text += plain(piece.pieces, args, names, piece.mark === 'n');
    isAfterVariable = piece.kind === 'mark' && piece.mark === 'v';
  }
  return text;
}

const translators: { readonly [language in Language]: Translate } = {
  en: translate,
  zh: (...all) => translate(...all),
};

/**
 * `translate` for components: they are drawn again when the language changes. Each language has a function of its own,
 * so a memo or an effect that depends on the function runs again too.
 */
export function useText(): Translate {
  return translators[useSyncExternalStore(onLanguage, catalogue.getState).language];
}

/** The current language code, for components that format dates or choose between texts of their own. */
export function useLanguage(): Language {
  return useSyncExternalStore(onLanguage, currentLanguage);
}

/** `useMemo` for a value that holds translated text. Pass `make` through `useCallback` to declare its dependencies. */
export function useTranslated<Value>(make: () => Value): Value {
  const texts = useSyncExternalStore(onLanguage, catalogue.getState);
  return useMemo(() => ({ texts, value: make() }), [make, texts]).value;
}
