/** Draws a state with an algorithm's `label`, `role`, `arrows` and `table`. An error in these must not stop a run. */
import type { TableColumn, ProcessView } from '../../../core/model/presentation/process-view.ts';
import { isObject, type Json } from '../../../core/util/json.ts';
import { textOf } from './changes.ts';
import type { Program } from './program.ts';
import type { Shown } from './runner.ts';
import { ownAppearance } from './appearance.ts';

/** As many kinds of arrows as the stage has styles of lines. */
const ARROW_KINDS_MAX = 3;
const COLUMNS_MAX = 12;
const LETTERS_MAX = 24;

const isList = (value: Json): value is readonly Json[] => Array.isArray(value);

function shorten(text: string): string {
  return text.length > LETTERS_MAX ? `${text.slice(0, LETTERS_MAX - 1)}…` : text;
}

/** @returns null if the value is malformed */
function readArrows(value: Json): ProcessView['arrows'] | null {
  if (!isObject(value) || Object.keys(value).length > ARROW_KINDS_MAX) return null;
  const arrows = [];
  for (const [name, targets] of Object.entries(value)) {
    const to = isList(targets) ? targets : targets === null ? [] : [targets];
    if (!to.every((node) => typeof node === 'string')) return null;
    arrows.push({ name, to: [...new Set(to)] });
  }
  return arrows;
}

/** @returns null if the value is malformed */
function readTable(value: Json): readonly TableColumn[] | null {
  const entries = isList(value) ? value.map((cell) => ['', cell] as const) : isObject(value) && Object.entries(value);
  if (!entries) return null;
  const columns = entries.map(([heading, cell]) => ({
    heading: shorten(heading),
    value: shorten(isList(cell) ? cell.map(textOf).join(' ') : textOf(cell ?? '')) || '–',
  }));
  return columns.length > COLUMNS_MAX ? [...columns.slice(0, COLUMNS_MAX - 1), { heading: '', value: '…' }] : columns;
}

/** If a function throws, or returns a value that cannot be drawn, the error is shown as the label. */
export function drawState(program: Program, state: Json): ProcessView {
  const errors: string[] = [];
  const show = <Value>(what: Shown, read: (value: Json) => Value | null): Value | null => {
    const result = program.has.has(what) ? program.runner.show(what, state) : { value: null };
    if ('value' in result && (result.value ?? null) === null) return null;
    const value = 'value' in result ? read(result.value) : null;
    const mistake = 'mistake' in result ? result.mistake : { kind: 'drawing' as const, what, line: 0, stack: '' };
    if (value === null) errors.push(program.errorOf(mistake, what).message);
    return value;
  };
  const label = show('label', textOf);
  // `state.leads && 'leader'` gives false for all other nodes.
  const role = show('role', (name) => (typeof name === 'string' ? name : ''));
  const [arrows, table] = [show('arrows', readArrows), show('table', readTable)];
  const text = errors[0] ?? label;
  const hasLook = role && (program.roles.has(role) || `own-${role}` in ownAppearance.roles!);
  return {
    glyph: 'disc',
    ...(role && { role: hasLook ? `own-${role}` : shorten(role) }),
    ...(text && { says: { key: 'own.label', args: { text: textOf(text) } } }),
    ...(arrows && { arrows }),
    ...(table?.length && { table }),
    numbers: {},
  };
}
