import { setPreference, usePreference } from '../../base/preferences/preferences.ts';

/** Columns that have a name of their own; all others are fields of the filter language. */
export const ownColumns = ['number', 'time', 'from', 'to', 'protocol', 'length', 'info'] as const;
export type OwnColumn = (typeof ownColumns)[number];

export const isOwn = (column: string): column is OwnColumn => ownColumns.some((own) => own === column);
export const fieldsOf = (columns: readonly string[]): readonly string[] => columns.filter((column) => !isOwn(column));

export function useColumns(): readonly string[] {
  return usePreference('columns') ?? ownColumns;
}

/**
 * Shows a column, or hides it: those with a name stand in their order, fields before what a packet says, which is
 * always there.
 */
export function toggleColumn(columns: readonly string[], column: string): void {
  const wanted = columns.includes(column) ? columns.filter((other) => other !== column) : [...columns, column];
  const own = ownColumns.filter((one) => one !== 'info' && wanted.includes(one));
  setPreference('columns', [...own, ...fieldsOf(wanted), 'info']);
}
