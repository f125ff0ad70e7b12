/** Reads the fields of a definitions file, in which any value may be of the wrong type. */
import { objectIn, type Json, type JsonObject } from '../../../../core/util/json.ts';
import { DEFAULT_VHOST } from './names.ts';

export const listOf = (value: Json | undefined): readonly JsonObject[] =>
  Array.isArray(value) ? value.map(objectIn) : [];
export const textOf = (value: Json | undefined): string | null => (typeof value === 'string' ? value : null);

export const nameOf = (entry: JsonObject): string => textOf(entry['name']) ?? '';
export const vhostOf = (entry: JsonObject): string => textOf(entry['vhost']) ?? DEFAULT_VHOST;
