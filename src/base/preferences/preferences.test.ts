import { afterEach, expect, test, vi } from 'vitest';
import { applyPreferences, followOtherTabs, preferences, setPreference } from './preferences.ts';

const start = preferences.getState();
afterEach(() => {
  vi.unstubAllGlobals();
  preferences.setState(start);
});

/** The root element, as far as it is touched. */
function root(): HTMLElement {
  const style: Pick<CSSStyleDeclaration, 'setProperty'> = { setProperty: () => {} };
  const element: Pick<HTMLElement, 'dataset' | 'style'> = { dataset: {}, style: style as CSSStyleDeclaration };
  return element as HTMLElement;
}

test('a chosen theme is on the document, the system’s is left to the system', () => {
  const element = root();
  const stop = applyPreferences(element);
  setPreference('theme', 'dark');
  expect(element.dataset['theme']).toBe('dark');
  setPreference('theme', 'system');
  expect(element.dataset['theme']).toBeUndefined();
  stop();
  setPreference('theme', 'light');
  expect(element.dataset['theme']).toBeUndefined();
});

/** A browser's storage that holds this. @returns what it holds later */
function stored(text: string): Map<string, string> {
  const kept = new Map([['netsplit.preferences', text]]);
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => kept.get(key) ?? null,
    setItem: (key: string, value: string) => kept.set(key, value),
  });
  return kept;
}

test.each([
  '',
  '{"state":{"theme":"da',
  '5',
  '{"state":null,"version":1}',
  '{"state":{"theme":"pink","language":7,"singleKeys":"no","drawers":null},"version":1}',
  '{"state":{"drawers":{"raft":["logs"]}},"version":1}',
])('stored preferences that make no sense are left out: %s', async (text) => {
  stored(text);
  await preferences.persist.rehydrate();
  expect(preferences.getState()).toEqual(start);
});

test('what makes sense beside what does not is kept', async () => {
  stored('{"state":{"theme":"dark","language":"xx","drawers":{"raft":"logs","routing":3}},"version":1}');
  await preferences.persist.rehydrate();
  expect(preferences.getState()).toEqual({ ...start, theme: 'dark', drawers: { raft: 'logs' } });
});

test('stored preferences hold from the start', async () => {
  stored('{"state":{"theme":"dark"},"version":1}');
  vi.resetModules();
  const { preferences: opened } = await import('./preferences.ts');
  expect(opened.getState().theme).toBe('dark');
});

test('a full storage does not keep a choice from holding', () => {
  vi.stubGlobal('localStorage', {
    setItem() {
      throw new DOMException('full', 'QuotaExceededError');
    },
  });
  setPreference('theme', 'dark');
  expect(preferences.getState().theme).toBe('dark');
});

test('two tabs keep each other’s choices', async () => {
  const tab = new EventTarget();
  vi.stubGlobal('window', tab);
  followOtherTabs();
  const kept = stored('{"state":{"theme":"dark"},"version":1}');
  tab.dispatchEvent(Object.assign(new Event('storage'), { key: 'netsplit.preferences' }));
  setPreference('singleKeys', false);
  expect(JSON.parse(kept.get('netsplit.preferences') ?? '')).toMatchObject({
    state: { theme: 'dark', singleKeys: false },
  });
});
