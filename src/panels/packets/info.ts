import type { Json } from '../../../workers/core/util/json.ts';
import { messageName, visibleMessageOf, appearanceOf } from '../../base/protocols/appearance.ts';

/** Characters of what a message says that have room in a line. */
const LENGTH = 90;

/**
 * What a message says, in a line: each field that says something, with its value; of a list, how many it has. Of one
 * that carries another, what that one says.
 */
export function describeMessage(message: Json, process: string): string {
  if (message === null || typeof message !== 'object' || Array.isArray(message)) return '';
  const held = appearanceOf(process)?.holds?.(message);
  if (held) {
    const said = describeMessage(held.message, held.process);
    const isNamed = visibleMessageOf(message, process).message === held.message;
    return isNamed ? said : `${messageName(held.message, held.process)} ${said}`;
  }
  const line = appearanceOf(process)?.line?.(message);
  if (line !== undefined) return line;
  const fields = Object.entries(message).filter(
    ([name, value]) => name !== 'kind' && value !== null && value !== false && value !== '',
  );
  const all = fields.map(([name, value]) => (value === true ? name : `${name} ${valueText(value)}`)).join(', ');
  return all.length > LENGTH ? `${all.slice(0, LENGTH - 1)}…` : all;
}

function valueText(value: Json): string {
  if (Array.isArray(value)) return String(value.length);
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
