/** The sentence on a cause or limit, for use outside the page. Apart from the folds, so that a run opens without it. */
import { translator, type InEachLanguage } from '../../../../core/model/presentation/language.ts';
import type { SystemLoad } from '../../../../core/model/presentation/system.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';

export function writeBottleneck({ key, args }: NonNullable<SystemLoad['warning']>): InEachLanguage {
  const write = (language: 'en' | 'zh') => translator<string>({ en, zh }, language)(key, args).replace(/<\/?b>/g, '');
  return { en: write('en'), zh: write('zh') };
}
