/** The commands of a replicated log, written for notes and panels. */
import { isObject, type Json } from '../../../core/util/json.ts';

/** A string as it is, any other value as JSON. */
export function valueText(value: Json | undefined): string {
  return typeof value === 'string' ? value : JSON.stringify(value ?? null);
}

/** A key-value store's commands are written as operations; everything else as JSON. */
export function dataText(data: Json): string {
  if (!isObject(data)) return valueText(data);
  if (data['kind'] === 'register') return `RegisterClient(${valueText(data['client'])})`;
  const operation = data['operation'];
  if (!isObject(operation)) return valueText(data);
  const key = valueText(operation['key']);
  if (operation['op'] === 'get') return `${key} ?`;
  const set = `${key} ← ${valueText(operation['value'])}`;
  return operation['op'] === 'cas' ? `${set} (${valueText(operation['expected'] ?? '∅')})` : set;
}

/**
 * A command in a panel. A compare-and-set is written as its client writes it, `x: 1 → 2`, because it may well set
 * nothing. Notes keep the form of `dataText`, which scripts read.
 */
export function dataLabel(data: Json): string {
  if (isObject(data) && data['kind'] === 'register') return `register ${valueText(data['client'])}`;
  const operation = isObject(data) ? data['operation'] : undefined;
  if (!isObject(operation) || operation['op'] !== 'cas') return dataText(data);
  const { key, expected, value } = operation;
  return `${valueText(key)}: ${valueText(expected ?? '∅')} → ${valueText(value)}`;
}
