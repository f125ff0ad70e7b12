import type { ReactNode } from 'react';
import { useText } from '../../base/i18n/text.ts';
import { IconButton } from '../../base/ui/IconButton.tsx';

export type Table = {
  /** The heading of the rows' names, and those of their cells. */
  readonly columns: readonly ReactNode[];
  readonly rows: readonly { readonly name: string; readonly cells: readonly ReactNode[] }[];
};

type Props = Table & { readonly caption?: ReactNode; readonly className?: string };

/** A table in which each row has a name, and then numbers. */
export function NumberTable({ caption, columns, rows, className = 'tbl wide' }: Props): ReactNode {
  const headings = columns.map((column, index) => (
    <th key={index} scope="col" className={index > 0 ? 'n' : undefined}>
      {column}
    </th>
  ));
  return (
    <table className={className}>
      {caption === undefined ? null : <caption>{caption}</caption>}
      <thead>{headings.length > 0 ? <tr>{headings}</tr> : null}</thead>
      <tbody>
        {rows.map(({ name, cells }, row) => (
          <tr key={row}>
            <th scope="row">{name}</th>
            {cells.map((cell, index) => (
              <td key={index} className="n">
                {cell}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

type ToggleProps = { readonly title: string; readonly asTable: boolean; readonly change: (asTable: boolean) => void };

/** The button that shows a figure as a table, and as a drawing again. */
export function TableToggle({ title, asTable, change }: ToggleProps): ReactNode {
  const text = useText();
  const name = text('charts.table', { title });
  return <IconButton icon="table" name={name} size={14} aria-pressed={asTable} onClick={() => change(!asTable)} />;
}
