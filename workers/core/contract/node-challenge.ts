import type { InEachLanguage } from '../model/presentation/language.ts';
import type { JsonObject } from '../util/json.ts';

/**
 * A coding exercise in which the user writes a node's program. `title`, `run` and `code` become the keys of the same
 * names in a short-form scenario; `code` is the starter code.
 */
export type NodeChallenge = {
  readonly name: string;
  readonly title: InEachLanguage;
  readonly run: JsonObject;
  readonly code: string;
};
