import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { scenarioForDrawing } from '../../../workers/core/model/sheet.ts';
import { SECOND } from '../../../workers/core/model/time.ts';
import { currentLanguage } from '../../base/i18n/text.ts';

/** Ids of the user's own sheets. Each has its own URL, and is stored under its id. */
const SHEET = /^(sheet|my-system)-[a-z0-9]+$/;

export function isSheet(id: string): boolean {
  return SHEET.test(id);
}

/** A new, unique id for a sheet. */
export function newSheet(kind: 'sheet' | 'my-system' = 'sheet'): string {
  return `${kind}-${Date.now().toString(36)}`;
}

/**
 * An empty sheet. Until the user chooses an algorithm, the drawing runs the first one that works on any network. A
 * system starts without parts.
 */
export function blankSheet(id: string): Scenario {
  if (id.startsWith('my-system')) {
    const title = { en: 'My system', zh: '我的系统' };
    const { runs: _drawn, ...blank } = scenarioForDrawing(id, title);
    return { ...blank, horizon: 10 * SECOND, source: { document: { title: title[currentLanguage()], parts: {} } } };
  }
  return scenarioForDrawing(id, { en: 'My network', zh: '我的网络' });
}
