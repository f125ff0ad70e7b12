import { applyPatch, createPatch, type Patch } from 'rfc6902';
import type { JsonObject } from '../../core/util/json.ts';

/** The JSON Patch that makes the earlier definition of the later one, with the keys of every part in their order. */
export function patchBack(later: JsonObject, earlier: JsonObject): Patch {
  return Object.keys({ ...later, ...earlier }).flatMap((key): Patch => {
    const [from, to] = [{ [key]: later[key] }, { [key]: earlier[key] }];
    if (JSON.stringify(from) === JSON.stringify(to)) return [];
    if (earlier[key] === undefined) return [{ op: 'remove', path: `/${key}` }];
    const whole: Patch = [{ op: 'add', path: `/${key}`, value: earlier[key] }];
    const fine = createPatch(from, to);
    const patched = JSON.parse(JSON.stringify(from));
    applyPatch(patched, fine);
    const isExact = JSON.stringify(patched) === JSON.stringify(to);
    return isExact && JSON.stringify(fine).length < JSON.stringify(whole).length ? fine : whole;
  });
}
