import type { Json } from '../../../workers/core/util/json.ts';
import type { Range } from '../../../workers/core/model/setting.ts';
import { writeDuration } from '../../../workers/core/model/time.ts';
import type { Traced } from '../../../workers/core/model/trace.ts';
import { readQuantityOrZero } from '../../../workers/core/model/quantity.ts';
import { readSettingNumber, splitList, type TypedRange } from '../../../workers/core/model/units.ts';

/** Formats a setting's value for its input field, in a form that `parseFieldValue` parses back. */
export function showValue(range: Range, value: Json): string {
  if (!Array.isArray(value)) return showOne(range, value);
  if (range.type === 'trace') return showTrace(value as readonly Traced[]);
  return value.map((item: Json) => showOne(range, item)).join(', ');
}

/**
 * Formats a request trace for an input field: a list of arrival times, or CSV if a request has a key or a work time.
 */
function showTrace(trace: readonly Traced[]): string {
  if (trace.every((request) => typeof request === 'number')) return trace.map(writeDuration).join(', ');
  const rows = trace.map((request) =>
    typeof request === 'number'
      ? [writeDuration(request), '', '']
      : [writeDuration(request.time), request.key ?? '', request.work === undefined ? '' : writeDuration(request.work)],
  );
  return [['time', 'key', 'work'], ...rows].map((row) => row.map(quoted).join(',')).join('\n');
}

/** Quotes a CSV field if necessary (RFC 4180). */
function quoted(field: string): string {
  return /[",;\n\t#]|^\s|\s$/.test(field) ? `"${field.replaceAll('"', '""')}"` : field;
}

function showOne({ type }: Range, value: Json): string {
  if (type === 'duration' && typeof value === 'number') return writeDuration(value);
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
}

/**
 * Parses a field's text. Text that does not fit the type is passed on, so that the simulator reports what it expected.
 */
export function parseFieldValue(range: TypedRange, typed: string): Json {
  if (range.list && typed.trim() === '') return [];
  return range.list ? splitList(range, typed).map((item) => readOne(range, item)) : readOne(range, typed.trim());
}

function readOne(range: TypedRange, typed: string): Json {
  switch (range.type) {
    case 'integer':
    case 'number':
      return readSettingNumber(range, typed) ?? typed;
    case 'boolean':
      return typed === 'true' ? true : typed === 'false' ? false : typed;
    case 'duration':
      // A bare number would be nanoseconds, which nobody means.
      return readQuantityOrZero(typed, 'duration') ?? typed;
    case 'text':
    case 'node':
    case 'trace':
      return typed;
  }
}
