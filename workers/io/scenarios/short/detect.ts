/** Distinguishes the short form of a scenario from other opened files. */
import { SHORT_KEYS } from './expand.ts';
import { withPlainPunctuation } from './punctuation.ts';

/** Node-link JSON has `nodes` and `links` too, and the full form has `version` and `topology`. */
export function isShortDocument(document: object): boolean {
  const has = (...keys: readonly string[]): boolean => keys.some((key) => key in document);
  return (
    !has('version', 'topology') &&
    (has('run', 'parts', 'code') || (has('regions', 'until', 'events') && has('nodes', 'regions') && !has('edges')))
  );
}

/** @param start the beginning of the file's text */
export function isShortText(fileName: string, start: string): boolean {
  const firstKey = /^(?:\s*(?:#.*|---)\r?\n)*\s*([\w$]+):(?:\s|$)/.exec(withPlainPunctuation(start))?.[1];
  return (
    /\.ya?ml$/i.test(fileName) ||
    SHORT_KEYS.includes(firstKey ?? '') ||
    /^(parts|services|components)[:：]/m.test(start)
  );
}

/** Whether a text is the name of a JavaScript or TypeScript file. */
export const isCodeFile = (name: string): boolean => /^[^\n;]*\.m?[jt]s$/i.test(name);
