import type { Json } from '../../../core/util/json.ts';
import { utf8Length } from '../../../wire/kinds/utf8.ts';

/** Length of a value's JSON in UTF-8. */
export function jsonSize(data: Json): number {
  return utf8Length(JSON.stringify(data));
}
