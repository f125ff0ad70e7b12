/** The files that `npm run pin` writes. Paths are relative to the repository, where npm runs its scripts. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Json } from '../../core/util/json.ts';
import type { Pin } from './pin.ts';

const PINS = 'workers/dev/pins/scenarios';
export const CURRENT_REVISIONS = 'workers/protocols/revisions/current.json';
export const EARLIER_REVISIONS = 'workers/protocols/revisions/earlier.json';

export const pinFile = (id: string): string => path.join(PINS, `${id}.json`);

export function pinnedIds(): string[] {
  return readdirSync(PINS).map((file) => path.basename(file, '.json'));
}

export function readPin(id: string): Pin | undefined {
  return existsSync(pinFile(id)) ? JSON.parse(readFileSync(pinFile(id), 'utf8')) : undefined;
}

/** Writes one line for each value on the second level, so that a diff shows which metric or key has changed. */
export function writeJson(file: string, document: object): void {
  writeFileSync(file, `${indented(JSON.parse(JSON.stringify(document)), '')}\n`);
}

function indented(value: Json, indent: string): string {
  const isUnfolded = typeof value === 'object' && value !== null && !Array.isArray(value) && indent.length < 4;
  if (!isUnfolded || Object.keys(value).length === 0) return JSON.stringify(value);
  const lines = Object.entries(value).map(
    ([key, part]) => `${indent}  ${JSON.stringify(key)}: ${indented(part, `${indent}  `)}`,
  );
  return `{\n${lines.join(',\n')}\n${indent}}`;
}
