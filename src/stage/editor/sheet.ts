import type { Scenario } from '../../../workers/core/model/scenario.ts';
import { sheetOf } from '../../../workers/core/model/sheet.ts';

/** Ids of sheets on which somebody draws: each has an address of its own, and is kept under it. */
const SHEET = /^sheet-[a-z0-9]+$/;

export function isSheet(id: string): boolean {
  return SHEET.test(id);
}

/** An address that no sheet had before. */
export function newSheet(): string {
  return `sheet-${Date.now().toString(36)}`;
}

/**
 * A sheet with nothing on it. The first algorithm that can run on any network runs on whatever is drawn, until another
 * one is chosen.
 */
export function blankSheet(id: string): Scenario {
  return sheetOf(id, { en: 'My network', zh: '我的网络' });
}
