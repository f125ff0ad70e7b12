import { useStore } from 'zustand';
import { createJSONStorage, persist, type StateStorage } from 'zustand/middleware';
import { createStore } from 'zustand/vanilla';
import { embedding } from './embedding.ts';
import { tryStorage } from '../util/storage.ts';

export type Theme = 'light' | 'dark' | 'system';
export type Language = 'en' | 'zh';

/** The drawer's pages and tabs by id. `src/panels/shared/drawer-pages.ts` adds them by declaration merging. */
export interface DrawerPages {}
export type DrawerPageId = keyof DrawerPages;
export type DrawerPage = 'closed' | DrawerPageId;

/** The user's preferences for all runs: stored on this machine, never part of a run. */
export type Preferences = {
  readonly theme: Theme;
  readonly language: Language;
  /** Whether keys without ⌘ or Ctrl do something (WCAG 2.1.4: they can be turned off). */
  readonly singleKeys: boolean;
  /** The chosen columns of the packet list; null for the defaults. */
  readonly columns: readonly string[] | null;
  /** The drawer's last page, for each family of scenarios. */
  readonly drawers: { readonly [family: string]: DrawerPage };
  /** In px; null for the default height. */
  readonly drawerHeight: number | null;
  /** Whether the pseudocode is shown beside the stage; null: only if the stage has room to spare. */
  readonly pseudocode: boolean | null;
};

/** Chinese if the browser prefers it, otherwise English. */
function languageOfBrowser(): Language {
  return globalThis.navigator?.language?.startsWith('zh') ? 'zh' : 'en';
}

const KEY = 'netsplit.preferences';

/** If storage is refused or full, preferences last until the page closes. An embed follows its host instead. */
const storage: StateStorage = {
  getItem: (name) => tried(() => localStorage.getItem(name)),
  setItem: (name, value) => tried(() => localStorage.setItem(name, value)),
  removeItem: (name) => tried(() => localStorage.removeItem(name)),
};

function tried<Value>(use: () => Value): Value | null {
  return embedding ? null : tryStorage(use);
}

const themes: readonly unknown[] = ['light', 'dark', 'system'] satisfies Theme[];
const languages: readonly unknown[] = ['en', 'zh'] satisfies Language[];

/** Keeps only the valid fields of the stored preferences, which may be corrupt or from another version. */
function validPreferences(stored: unknown): Partial<Preferences> {
  if (typeof stored !== 'object' || stored === null) return {};
  const {
    theme,
    language,
    singleKeys,
    columns,
    drawers: left,
    drawerHeight,
    pseudocode,
  }: { readonly [Name in keyof Preferences]?: Preferences[Name] | null } = stored;
  return {
    ...(theme && themes.includes(theme) && { theme }),
    ...(language && languages.includes(language) && { language }),
    ...(typeof singleKeys === 'boolean' && { singleKeys }),
    ...(Array.isArray(columns) && { columns: columns.map(String) }),
    ...(typeof drawerHeight === 'number' && { drawerHeight }),
    ...((typeof pseudocode === 'boolean' || pseudocode === null) && { pseudocode }),
    ...(left && {
      drawers: Object.fromEntries(Object.entries(left).filter(([, drawer]) => typeof drawer === 'string')),
    }),
  };
}

export const preferences = createStore<Preferences>()(
  persist<Preferences>(
    () => ({
      theme: 'system',
      language: languageOfBrowser(),
      singleKeys: true,
      columns: null,
      drawers: {},
      drawerHeight: null,
      pseudocode: null,
    }),
    {
      name: KEY,
      version: 1,
      storage: createJSONStorage(() => storage),
      merge: (stored, current) => ({ ...current, ...validPreferences(stored) }),
    },
  ),
);

/** Adopts the preferences changed in another tab, so that tabs do not overwrite each other's choices. */
export function followOtherTabs(): void {
  window.addEventListener('storage', ({ key }) => {
    if (key === KEY) void preferences.persist.rehydrate();
  });
}

/** In a frame: takes the host page's theme and language, unless the frame's address names its own. */
export function followHost(hostTheme?: unknown, hostLanguage?: unknown): void {
  const [theme, tag] = [embedding?.theme ?? hostTheme, embedding?.language ?? hostLanguage];
  if (theme === 'light' || theme === 'dark') setPreference('theme', theme);
  if (typeof tag === 'string' && tag !== '') setPreference('language', /^zh\b/i.test(tag) ? 'zh' : 'en');
}

/** One of the preferences, in a React component. */
export function usePreference<Name extends keyof Preferences>(name: Name): Preferences[Name] {
  return useStore(preferences, (state) => state[name]);
}

export function setPreference<Name extends keyof Preferences>(name: Name, value: Preferences[Name]): void {
  preferences.setState({ [name]: value } as Pick<Preferences, Name>);
}

/** The storage key that `public/theme.js` reads before the first paint. */
const THEME_KEY = 'netsplit.theme';

/**
 * Keeps `data-theme` (absent for the system's theme) and the drawer's height on the root element in sync with the preferences.
 */
export function applyPreferences(root: HTMLElement): () => void {
  const apply = ({ theme, drawerHeight }: Preferences): void => {
    root.style.setProperty('--drawer-chosen', drawerHeight === null ? null : `${drawerHeight}px`);
    if (theme === 'system') delete root.dataset['theme'];
    else root.dataset['theme'] = theme;
    if (theme === 'system') storage.removeItem(THEME_KEY);
    else storage.setItem(THEME_KEY, theme);
  };
  apply(preferences.getState());
  // Writing even unchanged values makes the browser recompute the styles of the whole page.
  return preferences.subscribe((now, before) => {
    if (now.theme !== before.theme || now.drawerHeight !== before.drawerHeight) {
      apply(now);
    }
  });
}
