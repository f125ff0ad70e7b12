import type { InEachLanguage } from '../model/presentation/language.ts';
import type { JsonObject } from '../util/json.ts';

/** A test for a node's program. `title`, `run` and `code` are keys of the short form; the code is a starting point. */
export type NodeChallenge = {
  readonly name: string;
  readonly title: InEachLanguage;
  readonly run: JsonObject;
  readonly code: string;
};
