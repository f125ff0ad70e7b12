import { useSyncExternalStore } from 'react';
import { createStore } from 'zustand/vanilla';
import type { NoteArgs } from '../../../workers/core/model/event.ts';
import { preferences, type Language } from '../preferences/preferences.ts';
import { loadAppearances } from '../protocols/appearance.ts';
import { english, loadChinese, importRemainingTexts, importProtocolTexts, importDeferredUiTexts } from './catalogue.ts';
import { parseTemplate, type Piece } from './markup.ts';
import type { Texts } from './merged.ts';
import { plainNames, pluralText, slotText, type Names } from './names.ts';

/** A template with its slots filled, marks taken out. */
export type Translate = (key: string, args?: NoteArgs, names?: Names) => string;

/**
 * The texts that are there, and the language that is read. English comes with the page, and stands where another
 * language has no text.
 */
type Catalogue = { readonly language: Language; readonly en: Texts; readonly zh: Texts | null };

/** The one of the page; made at once, so that code outside React can use it from the first line on. */
const catalogue = createStore<Catalogue>(() => ({ language: 'en', en: english, zh: null }));

/**
 * Keeps the texts in the preferred language, without a reload, and has the document say in which they are.
 * @returns when the first language is there.
 */
export async function followLanguage(root: Pick<HTMLElement, 'lang'>): Promise<void> {
  // Another language has the whole page laid out anew: once, when its texts have come.
  onLanguage(() => {
    const tag = currentLanguage() === 'zh' ? 'zh-Hans' : 'en';
    if (root.lang !== tag) root.lang = tag;
  });
  preferences.subscribe(({ language }, before) => {
    // Apart from the click, after which the browser lays the page out in the same task.
    if (language !== before.language) setTimeout(() => void setLanguage(language));
  });
  await setLanguage(preferences.getState().language);
}

/** English comes with the page, Chinese when it is wanted. */
export async function setLanguage(language: Language): Promise<void> {
  wanted = language;
  const zh = catalogue.getState().zh ?? (language === 'zh' ? await loadChinese() : null);
  // A second choice made while the first was loading wins.
  if (wanted === language) catalogue.setState({ language, zh });
}

let wanted: Language = 'en';

/**
 * For drawings outside React: called after every change of the language, and when more texts have come.
 * @returns unsubscribes.
 */
export function onLanguage(changed: () => void): () => void {
  return catalogue.subscribe(changed);
}

/** Brings what these protocols say and how they look, before anything of their runs is shown. */
export async function loadProtocols(protocols: readonly string[]): Promise<void> {
  const [texts] = await Promise.all([importProtocolTexts(protocols), loadAppearances(protocols)]);
  addEnglish(texts);
}

function addEnglish(texts: Texts): void {
  catalogue.setState(({ en }) => ({ en: { ...en, ...texts } }));
}

/** Brings what is said around the first picture. */
export async function loadDeferredUiTexts(): Promise<void> {
  addEnglish(await importDeferredUiTexts());
}

let problems: Promise<void> | null = null;

/**
 * Brings the texts that the first screen does without. A drawing outside React waits for them; what React draws is
 * drawn again when they have come.
 */
export function loadRemainingTexts(): Promise<void> {
  problems ??= importRemainingTexts().then(addEnglish);
  return problems;
}

export function currentLanguage(): Language {
  return catalogue.getState().language;
}

export function hasText(key: string): boolean {
  return written([key]) !== undefined;
}

/** The first of these keys that has a text in the language that is read, else in English. */
function written(keys: readonly string[]): string | undefined {
  const { language, en, zh } = catalogue.getState();
  for (const texts of language === 'zh' && zh ? [zh, en] : [en]) {
    const key = keys.find((name) => Object.hasOwn(texts, name));
    if (key !== undefined) return texts[key];
  }
  return undefined;
}

/** Parsed templates as the texts are now: the names of a thousand nodes are made of a dozen of them in one picture. */
const parsed = new Map<string, readonly Piece[]>();
onLanguage(() => parsed.clear());

/**
 * The parsed template of a key. With an argument `count` the plural form `key_one` or `key_other` serves, and with an
 * argument `form` the text `key_FORM`, where there is one.
 */
export function template(key: string, args: NoteArgs = {}): readonly Piece[] {
  const { count, form } = args;
  const plurals = typeof count !== 'number' ? [''] : count === 1 ? ['_one', '_other', ''] : ['_other', ''];
  const names = (typeof form === 'string' ? [`${key}_${form}`, key] : [key]).flatMap((name) =>
    plurals.map((plural) => name + plural),
  );
  const [first = key] = names;
  const known = parsed.get(first);
  if (known) return known;
  const text = written(names);
  // What is not there yet is looked for again: it may be on its way.
  if (text === undefined) {
    void loadRemainingTexts();
    return [];
  }
  const pieces = parseTemplate(text);
  parsed.set(first, pieces);
  return pieces;
}

export const translate: Translate = (key, args = {}, names = plainNames) =>
  plain(template(key, args), args, names, false);

/** A template that stands with what it is about, as plain text. */
export function plainOf(text: string, args: NoteArgs, names: Names): string {
  return plain(parseTemplate(text), args, names, false);
}

function plain(pieces: readonly Piece[], args: NoteArgs, names: Names, insideNode: boolean): string {
  let text = '';
  for (const piece of pieces) {
    if (piece.kind === 'text') text += piece.text;
    else if (piece.kind === 'slot') text += slotText(piece.slot, args, names, insideNode);
    else if (piece.kind === 'plural') text += pluralText(piece, args);
    else text += plain(piece.pieces, args, names, piece.mark === 'n');
  }
  return text;
}

/** `translate` for components: they are drawn again when the language changes. */
export function useText(): Translate {
  useSyncExternalStore(onLanguage, catalogue.getState);
  return translate;
}

/** The language in words of the browser, for components that format dates or choose between texts of their own. */
export function useLanguage(): Language {
  return useSyncExternalStore(onLanguage, currentLanguage);
}
