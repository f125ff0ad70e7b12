/** The sentences on the limit and on failures, for use outside the page. Apart from the folds, so that a run opens without them. */
import { translator, type InEachLanguage } from '../../../../core/model/presentation/language.ts';
import type { SystemLoad } from '../../../../core/model/presentation/system.ts';
import { maxBy } from '../../../../core/util/list.ts';
import { texts as en } from './text.en.ts';
import { texts as zh } from './text.zh.ts';

export function writeLoad({ key, args }: NonNullable<SystemLoad['warning']>): InEachLanguage {
  const write = (language: 'en' | 'zh') => translator<string>({ en, zh }, language)(key, args).replace(/<\/?b>/g, '');
  return { en: write('en'), zh: write('zh') };
}

/** The place at which most requests have failed, and their count; null without failures. */
export function describeFailures({ places }: SystemLoad) {
  const { name, kind, failed = 0 } = maxBy(places, (place) => place.failed) ?? {};
  return failed > 0
    ? { bottleneck: name!, cause: writeLoad({ key: `service.failed.${kind}`, args: { name: name!, failed } }) }
    : null;
}
