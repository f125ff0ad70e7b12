import type { Language } from '../../base/preferences/preferences.ts';

/** The guide among the pages that the build makes of `docs/`. */
export function guideAddress(language: Language): string {
  return `./help/guide${language === 'zh' ? '.zh-CN' : ''}.html`;
}
