import { setPreference, usePreference } from '../../base/preferences/preferences.ts';

/** The built-in columns. All others are fields of the filter language. */
export const ownColumns = ['number', 'time', 'from', 'to', 'protocol', 'length', 'info'] as const;
export type OwnColumn = (typeof ownColumns)[number];

export const isOwn = (column: string): column is OwnColumn => ownColumns.some((own) => own === column);
export const fieldsOf = (columns: readonly string[]): readonly string[] => columns.filter((column) => !isOwn(column));

export function useColumns(): readonly string[] {
  return usePreference('columns') ?? ownColumns;
}

/**
 * Shows or hides a column. Built-in columns keep their order, and fields go before the summary, which is always shown.
 */
export function toggleColumn(columns: readonly string[], column: string): void {
  const wanted = columns.includes(column) ? columns.filter((other) => other !== column) : [...columns, column];
  const own = ownColumns.filter((one) => one !== 'info' && wanted.includes(one));
  setPreference('columns', [...own, ...fieldsOf(wanted), 'info']);
}
