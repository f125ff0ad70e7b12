import type { Language } from '../../base/preferences/preferences.ts';

/** The URL of the guide, one of the pages built from `docs/`. */
export function guideAddress(language: Language): string {
  return `./help/guide${language === 'zh' ? '.zh-CN' : ''}.html`;
}
