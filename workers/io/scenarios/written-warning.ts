/** A warning in English. Apart from the checks, so that the worker's first script has no sentences. */
import { filled } from '../text/input-error.ts';
import { texts as ofScenarios } from '../text/scenario-warnings/text.en.ts';
import { texts as english } from '../text/text.en.ts';
import { PREFIX, type Warning } from './warnings.ts';

/** A warning in the command line's JSON. */
export type WrittenWarning = { readonly code: string; readonly text: string };

export function writtenWarning({ key, args }: Warning): WrittenWarning {
  const sentences = { ...english, ...ofScenarios };
  if (!Object.hasOwn(sentences, key)) throw new Error(`There is no text ${key}`);
  return { code: key.slice(PREFIX.length), text: filled(sentences[key], args) };
}
