/**
 * Looks into a document that has not been validated yet. The library needs this without `needs.ts`, which would bring
 * the sandbox into its users' bundles.
 */
import { isObject, type Json } from '../../core/util/json.ts';

/** The values at a path of keys. At a list, the path continues in each item. */
export function valuesAt(document: Json | undefined, ...path: readonly string[]): Json[] {
  if (Array.isArray(document)) return document.flatMap((item: Json) => valuesAt(item, ...path));
  const [key, ...rest] = path;
  if (key === undefined) return document === undefined ? [] : [document];
  return isObject(document) ? valuesAt(document[key], ...rest) : [];
}

/** Whether a short form is a test of Maelstrom. Its code is then a node, and no algorithm. */
export function runsMaelstrom(document: Json): boolean {
  return valuesAt(document, 'run').some((run) => run === 'maelstrom' || (isObject(run) && 'maelstrom' in run));
}

/** Whether a short form is a system whose parts define all its processes. */
export function isOfPartsAlone(document: Json): boolean {
  return isObject(document) && 'parts' in document && !('run' in document) && !('code' in document);
}
