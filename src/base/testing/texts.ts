import { importDeferredTexts, importEagerTexts, importProtocolTexts } from '../i18n/catalogue.ts';
import { merged, type Texts } from '../i18n/merged.ts';
import type { Language } from '../preferences/preferences.ts';

export async function importAllTexts(language: Language): Promise<Texts> {
  return merged(
    await Promise.all([importEagerTexts, importDeferredTexts, importProtocolTexts].map((load) => load(language))),
  );
}
